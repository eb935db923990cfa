/** Step 7's drawing: the stations, the rail with the Pod, and what each station has written. */
import type { ComponentChildren } from 'preact';
import { arrival, clamp, during, mix, track } from '../../../clock/motion.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { At, slot, Wire } from '../../kit/place.tsx';
import { LINE_HEIGHT, Text } from '../../kit/text.tsx';
import { Box, PassOrFail, Stamp, Station, Tag } from '../../kit/things.tsx';
import { type Facts, FIRST_MUTATOR_STOP } from './facts.ts';
import { type GrowingLine, linesAt } from './growing-lines.ts';
import { ARRIVED, Bars, countOf, HEADER, PodSheet, rowsAt, SHEET_WIDTH } from './pod-sheet.tsx';
import { againOf, hasStopped, isOnlyWebhook, toneOf } from './stops.tsx';

const RAIL = 72;
/** The sheet has this much room for its lines. The scale only changes for a Pod with more than 72. */
const ROOM = 180;
const LINES_THAT_FIT = 72;
/** At the end, the lines also get the excerpt's room. */
const EXCERPT = 42;

export function Drawing({ facts, time, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { mutators, lines, hasSecondRound, rejection } = facts;
  const exit = width - SHEET_WIDTH / 2 - 6;
  const isWide = width === WIDE;
  const [left, right] = isWide ? [10, width - SHEET_WIDTH + 4] : [2, width - 2];
  const count = mutators.length + 1;
  const xOf = (stop: number): number => slot(stop - 1, count, left, right);
  const stationStops = Array.from({ length: count }, (_, index) => index + 1);
  const again = xOf(FIRST_MUTATOR_STOP + againOf(facts));
  const way = [width / 2, ...stationStops.map(xOf), ...(hasSecondRound ? [again] : []), exit];
  const x = track(time, way, 0, ARRIVED);
  const far = during(arrival(time, 1), 0, ARRIVED);
  const most = Math.max(LINES_THAT_FIT, ...way.map((_, stop) => linesAt(lines, stop).length));
  const pitch = (ROOM + EXCERPT * during(progress('Done'), 0, 1)) / most;
  const stop = Math.floor(time + 1 - ARRIVED);
  const refused = mutators.findIndex(hasStopped);
  const end = hasSecondRound ? count + 1 : FIRST_MUTATOR_STOP + refused;
  const sheetX = clamp(x, mix(width / 2, SHEET_WIDTH / 2 + 6, far), exit);

  return (
    <>
      <At opacity={far}>
        <Wire
          way={[
            [8, RAIL],
            [width - 8, RAIL],
          ]}
          tone="server"
          isPale
          hasArrow
        />
        {stationStops.map((own) => {
          const mutator = mutators[own - FIRST_MUTATOR_STOP];
          const isRefusing = mutator && hasStopped(mutator) && arrival(time, own) > ARRIVED;
          return (
            <At key={own} spot={[xOf(own), 33]}>
              <Station
                title={!mutator ? 'defaults' : isOnlyWebhook(mutator, facts) ? 'webhook' : mutator.name}
                tone={isRefusing ? 'bad' : mutator ? toneOf(mutator) : 'quiet'}
                width={(right - left) / count - (isWide ? 6 : 2)}
                height={54}
                isBusy={stop > 0 && Math.abs(x - xOf(own)) < 1 && progress('Done') === 0}
                isOff={mutator?.outcome === 'off'}
              />
              <At spot={[0, RAIL - 23]} opacity={during(arrival(time, own + 1), 0, ARRIVED)}>
                <Trace lines={lines} stop={own} pitch={pitch} />
              </At>
            </At>
          );
        })}
        <At spot={isWide ? [exit, 33] : [width - 16, RAIL]}>
          <PassOrFail isGood shown={during(progress('Done'), ARRIVED, 1)} />
        </At>
        <Wire
          way={[
            [xOf(count), RAIL],
            [again, RAIL],
          ]}
          tone="reader"
          width={4}
          drawn={during(progress('Round 2'), 0, ARRIVED)}
          hasArrow
        />
        <At spot={[(again + xOf(count)) / 2, RAIL]} opacity={during(progress('Round 2'), 0.7, 1)}>
          <Tag tone="reader">{`again: ${growthAt(lines, count + 1)}`}</Tag>
        </At>
        <Wire
          way={[
            [x, RAIL],
            [sheetX, RAIL + 12],
          ]}
          tone="quiet"
          width={3}
        />
        <circle cx={x} cy={RAIL} r="5" fill="var(--card)" stroke="var(--ink)" stroke-width="3" />
      </At>
      <At spot={[sheetX, 24 + far * (RAIL - 14)]}>
        <PodSheet rows={rowsAt(lines, time)} pitch={pitch} nearness={1 - far} />
        <At spot={[0, 90]}>
          {rejection !== undefined && (
            <Stamp tone="bad" shown={during(arrival(time, end), 0.7, 1)}>
              rejected
            </Stamp>
          )}
        </At>
      </At>
      <At spot={[width / 2, HEIGHT - 26]} opacity={stop > 0 ? during(arrival(time, stop), 0.7, 1) : 0}>
        {rejection !== undefined && stop === end ? (
          <Tag tone="bad" width={width - 16}>
            {rejection.replace(/.*denied the request/, 'denied the request')}
          </Tag>
        ) : (
          <Excerpt lines={lines} stop={stop} width={width - 20} />
        )}
      </At>
    </>
  );
}

/** How many lines the Pod gained or lost at a stop, with a sign. */
function growthAt(lines: readonly GrowingLine[], stop: number): string {
  const growth = linesAt(lines, stop).length - linesAt(lines, stop - 1).length;
  return `${growth < 0 ? '−' : '+'}${Math.abs(growth)}`;
}

interface TraceProps {
  readonly lines: readonly GrowingLine[];
  readonly stop: number;
  readonly pitch: number;
}

/** The Pod as it left a station, with that station's lines in color. It stays, so that the last frame tells it all. */
function Trace({ lines, stop, pitch }: TraceProps): ComponentChildren {
  const rows = rowsAt(lines, stop);
  const height = HEADER + 6 + countOf(rows) * pitch;
  return (
    <>
      <At spot={[0, height / 2]} opacity={0.6}>
        <Box width={50} height={height} radius={3} fill="var(--card)" />
      </At>
      <Text y={14} color="var(--ink)" size={15} isBold>
        {growthAt(lines, stop)}
      </Text>
      <At spot={[-20, HEADER]}>
        <Bars rows={rows} pitch={pitch} letter={1} only={stop} />
      </At>
    </>
  );
}

/** Two of the lines that a stop wrote or deleted, large enough to read. A line with a value says more than a heading. */
function Excerpt({ lines, stop, width }: Omit<TraceProps, 'pitch'> & { width: number }): ComponentChildren {
  const changed = lines.filter(
    ({ added, removed, text }) => (added === stop || removed === stop) && !text.endsWith(':'),
  );
  const isNew = (line: GrowingLine, index: number, all: GrowingLine[]): boolean =>
    all.findIndex(({ text }) => text === line.text) === index;
  const rank = ({ tokenOf, tone }: GrowingLine): number => (tone === 'reader' ? 0 : tokenOf ? 1 : 2);
  const shown = changed
    .toSorted((a, b) => rank(a) - rank(b))
    .filter(isNew)
    .slice(0, 2);
  if (shown.length === 0) return null;
  return (
    <>
      <Box width={width} height={EXCERPT} fill="var(--card)" />
      {shown.map(({ text, tone, added }, row) => (
        <Text
          key={row}
          x={10 - width / 2}
          y={(row - (shown.length - 1) / 2) * LINE_HEIGHT}
          anchor="start"
          tone={added === stop ? tone : 'bad'}
          width={width - 16}
          isCode
        >
          {`${added === stop ? '+' : '−'} ${text.replace(/^[ -]*/, '')}`}
        </Text>
      ))}
    </>
  );
}
