/** The busy day's drawing: each Pod travels along its row through two checks, and leaves their answers behind. */
import type { ComponentChildren } from 'preact';
import { arrival, between, eased, mix } from '../../../clock/motion.ts';
import { Process } from '../../../shapes/process.tsx';
import { HEIGHT, WIDE } from '../../close-up.ts';
import { Openable, OpenHint } from '../../kit/openable.tsx';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail, Sheet, Station } from '../../kit/things.tsx';
import { changeLabel, changeWords } from './changes.ts';
import { type Check, type Day, isRefusal, type PodRow, type RowContainer, titleOf } from './day.ts';

const HEADER = 36;
const ROW = 37.5;

interface Column {
  readonly title: string;
  readonly tone: 'reader' | 'server';
  /** What a row says if the check let the Pod pass as it was. */
  readonly idle: string;
  readonly left: number;
  readonly width: number;
}

/** A column in which nothing happens leaves its room to the other. */
function columnsOf({ phase, rows }: Day, isWide: boolean): [Column, Column] {
  const isMutating = phase === 'mutating';
  const left = isWide ? (isMutating ? 160 : 208) : 122;
  const room = (isWide ? 456 : 332) - left;
  const isUsed = rows.some(({ checks }) => linesOf(checks[isMutating ? 1 : 0]).length > 0);
  const minor = isUsed ? room / 2 : isMutating && !isWide ? 46 : 84;
  const width = isMutating ? room - minor : minor;
  const [first, second] = [
    { left, width: width - 3 },
    { left: left + width, width: room - width - 3 },
  ];
  return isMutating
    ? [
        { ...first, title: 'your webhook', tone: 'reader', idle: 'unchanged' },
        { ...second, title: minor < 84 ? 'again' : 'second call', tone: 'reader', idle: '–' },
      ]
    : [
        { ...first, title: 'PodSecurity', tone: 'server', idle: '–' },
        { ...second, title: 'your policy', tone: 'reader', idle: 'allowed' },
      ];
}

const linesOf = ({ result, reason, changes }: Check): string[] =>
  reason === undefined ? changes.map(changeLabel) : [result === 'failed' ? `Error: ${reason}` : reason];

export function DayDrawing({
  day,
  time,
  width,
}: {
  day: Day;
  time: number;
  width: number;
}): ComponentChildren {
  const columns = columnsOf(day, width === WIDE);
  // If the reader adds Pods, the rows shrink to fit.
  const scale = Math.min(1, HEIGHT / (HEADER + day.rows.length * ROW + 4));
  return (
    <At spot={[(width * (1 - scale)) / 2, 0]} scale={scale}>
      <OpenHint>
        <Text x={10} y={19} anchor="start">
          {width === WIDE ? 'Click a Pod ↓' : 'Tap a Pod ↓'}
        </Text>
      </OpenHint>
      {columns.map(({ title, tone, left, width }, column) => (
        <At key={title} spot={[left + width / 2, 19]}>
          <Station
            title={title}
            tone={tone}
            width={width}
            height={26}
            isBusy={Math.ceil(time) === column + 1}
          />
        </At>
      ))}
      {width === WIDE && (
        <Text x={495} y={19}>
          containers
        </Text>
      )}
      {day.rows.map((row, index) => {
        const delay = (0.4 * index) / day.rows.length;
        const shareOf = (stop: number): number => eased(arrival(time, stop), delay, delay + 0.6);
        return (
          <At key={index} spot={[0, HEADER + (index + 0.5) * ROW]}>
            <Openable subject={row.pod} label={summaryOf(row)} isFirst={index === 0}>
              <Row row={row} columns={columns} width={width} shareOf={shareOf} />
            </Openable>
          </At>
        );
      })}
    </At>
  );
}

function summaryOf(row: PodRow): string {
  const answers = row.checks.flatMap(({ changes, reason }) => reason ?? changes.map(changeWords));
  return `${titleOf(row)}: ${[...answers, row.note, row.isStored ? 'stored' : 'rejected'].filter(Boolean).join('; ')}`;
}

interface RowProps {
  readonly row: PodRow;
  readonly columns: readonly [Column, Column];
  readonly width: number;
  /** How far this row's move to a stop has come. */
  shareOf(stop: number): number;
}

function Row({ row, columns: [first, second], width, shareOf }: RowProps): ComponentChildren {
  const { checks, containers, isStored, note } = row;
  const end = second.left + second.width;
  const x = mix(mix(first.left, second.left, shareOf(1)), end + 4, shareOf(2));
  const passed = Math.round(shareOf(1)) + Math.round(shareOf(2));
  const indent = containers[0].some(({ isPrivileged }) => isPrivileged) ? 68 : 0;
  return (
    <>
      <At spot={[width / 2, 0]}>
        <Box width={width - 8} height={ROW - 2.5} radius={7} fill="var(--card)" />
      </At>
      <Text x={10} y={-8} anchor="start" color="var(--ink)" width={first.left - 4} isBold>
        {titleOf(row)}
      </Text>
      <Text x={10} y={8} anchor="start" tone="bad">
        {indent ? 'privileged' : ''}
      </Text>
      <Text x={10 + indent} y={8} anchor="start" width={first.left - 12 - indent} isCode>
        {containers[0].map(({ image }) => image).join(', ')}
      </Text>
      <CheckCell check={checks[0]} column={first} lines={note ? 1 : 2} shown={shareOf(1)} />
      <CheckCell check={checks[1]} column={second} lines={note ? 1 : 2} shown={shareOf(2)} />
      {note && (
        <At spot={[first.left + 5, 9]} opacity={shareOf(3)}>
          <Text anchor="start" tone={isStored ? 'reader' : 'bad'} width={end - first.left - 5}>
            {isStored ? `Warning: ${note}` : note}
          </Text>
        </At>
      )}
      <At spot={[x + 2, -13]} opacity={width === WIDE ? 1 : 1 - between(shareOf(2), 0.3, 0.8)}>
        <SmallPod containers={containers[passed] ?? []} sent={containers[0]} />
      </At>
      <At spot={[width - 17, 0]} scale={0.8}>
        <PassOrFail isGood={isStored} shown={shareOf(3)} />
      </At>
    </>
  );
}

function CheckCell(props: { check: Check; column: Column; lines: number; shown: number }): ComponentChildren {
  const { check, column, lines, shown } = props;
  const all = linesOf(check);
  const tone = all.length === 0 ? undefined : isRefusal(check) ? 'bad' : 'reader';
  const texts = tone ? all.slice(0, lines) : [check.result === 'allowed' ? column.idle : ''];
  const more = all.length - texts.length;
  const yOf = (line: number): number => 15 * (line - (texts.length - 1) / 2);
  return (
    <At spot={[column.left, lines === 1 ? -8 : 0]}>
      <At spot={[(column.width * shown) / 2, 0]} opacity={tone ? 1 : 0}>
        <Box tone={tone} width={column.width * shown} height={16 * lines} radius={5} />
      </At>
      <At opacity={between(shown, 0.7, 1)}>
        {texts.map((text, line) => (
          <Text
            key={line}
            x={5}
            y={yOf(line)}
            anchor="start"
            tone={tone}
            width={column.width - (more > 0 ? 26 : 6)}
            lines={lines / texts.length}
          >
            {text}
          </Text>
        ))}
        {more > 0 && <Text x={column.width - 4} anchor="end" tone={tone} isBold>{`+${more}`}</Text>}
      </At>
    </At>
  );
}

/** A ball for each container: amber if the webhook added it, red if it's privileged, and small for an init container. */
function SmallPod({ containers, sent }: Record<'containers' | 'sent', RowContainer[]>): ComponentChildren {
  const pitch = Math.min(13, 30 / Math.max(1, containers.length - 1));
  return (
    <>
      <Sheet width={50} height={25} />
      {containers.map(({ name, isInit, isPrivileged }, index) => {
        const isSent =
          sent.some((each) => each.name === name) &&
          containers.findIndex((each) => each.name === name) === index;
        return (
          <At key={index} spot={[10 + index * pitch, 21]}>
            <Process tone={isPrivileged ? 'bad' : isSent ? 'runtime' : 'reader'} radius={isInit ? 4.5 : 6} />
          </At>
        );
      })}
    </>
  );
}
