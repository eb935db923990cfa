/**
 * Draws the Pod's YAML in step 7: a minimap of all lines, next to the lines that the current stop is about.
 */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import { arrival, eased } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { Box, Sheet } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { type ExcerptLine, selectExcerpt } from './excerpt.ts';
import { linesAt, type TrackedLine } from './line-history.ts';

/**
 * The fraction of a stop's animation in which the Pod moves to the next plugin. New lines appear afterward.
 */
export const ARRIVAL_FRACTION = 0.4;

const HEADER = 28;
const PITCH = 19;
const BARS_WIDTH = 58;
/** How many lines fit in the minimap at normal spacing. A longer Pod is squeezed to fit. */
const LINES_THAT_FIT = 64;

interface Props {
  readonly name: string;
  readonly lines: readonly TrackedLine[];
  readonly time: number;
  readonly width: number;
  readonly height: number;
  /** The rejection message (`reason`), and the height that it covers at the sheet's bottom (`covered`). */
  readonly reason: string;
  readonly covered: number;
  readonly hasBars: boolean;
  authorOf(line: TrackedLine): string;
}

/** Draws the sheet, with its top left corner at the origin. */
export function PodSheet(props: Props): ComponentChildren {
  const { name, lines, time, width, height, reason, covered, hasBars, authorOf } = props;
  const stop = Math.floor(time + 1 - ARRIVAL_FRACTION);
  const written = eased(arrival(time, stop), ARRIVAL_FRACTION, 0.8);
  const rows = selectExcerpt(lines, stop, Math.floor((height - covered - HEADER - 4) / PITCH), reason);
  const newCount = lines.filter(({ added }) => added === stop).length;
  const shownCount = rows.filter(({ line }) => line.added === stop).length;
  const left = hasBars ? BARS_WIDTH + 18 : 6;
  const authorAt = (row: ExcerptLine | undefined): string | undefined =>
    row?.isFocus ? (row.line.removed === stop ? 'deleted' : authorOf(row.line)) : undefined;
  // An author is named once, on the first of their lines that leaves room for it.
  const labeled = new Set<string>();
  return (
    <>
      <Sheet width={width} height={height} />
      <Text x={10} y={15} anchor="start" color="var(--ink)" width={width - 180} isBold>
        {`Pod ${name}, ${formatCount(linesAt(lines, stop).length, 'line')}`}
      </Text>
      {stop > 0 && shownCount < newCount && !reason && (
        <Text x={width - 18} y={15} anchor="end">
          {`${shownCount} of ${newCount} new lines shown`}
        </Text>
      )}
      {hasBars && (
        <At spot={[10, HEADER + 2]}>
          <Minimap lines={linesAt(lines, stop)} height={Math.max(0, height - covered - HEADER - 10)} />
        </At>
      )}
      {rows.map((row, index) => {
        const author = authorAt(row);
        const room = width - left - 8;
        const fits = author && widthOf(row.line.text, { isCode: true }) + widthOf(author) < room - 14;
        const isLast = !rows.slice(index + 1).some((later) => authorAt(later) === author);
        const label = author && !labeled.has(author) && (fits || isLast) ? author : undefined;
        if (label) labeled.add(label);
        return (
          <At key={index} spot={[left, HEADER + (index + 0.5) * PITCH]}>
            <ExcerptRow
              row={row}
              label={label}
              width={room}
              written={written}
              isDeleted={author === 'deleted'}
            />
          </At>
        );
      })}
    </>
  );
}

interface RowProps {
  readonly row: ExcerptLine;
  readonly label: string | undefined;
  readonly width: number;
  /** The progress of a new line's fade-in, from 0 to 1. */
  readonly written: number;
  readonly isDeleted: boolean;
}

function ExcerptRow({ row, label, width, written, isDeleted }: RowProps): ComponentChildren {
  const tone = isDeleted ? 'bad' : row.line.tone;
  const textWidth = width - 6 - (label ? widthOf(label) + 10 : 0);
  return (
    <At opacity={row.isFocus ? written : 1}>
      {row.isFocus && (
        <At spot={[width / 2, 0]}>
          <Box tone={tone} width={width} height={PITCH} radius={0} fill="var(--wash)" />
        </At>
      )}
      <Text x={4} anchor="start" tone={row.isFocus ? tone : undefined} width={textWidth} isCode>
        {row.skips ? `${row.line.text} …` : row.line.text}
      </Text>
      {label && (
        <Text x={width - 4} anchor="end" tone={tone} isBold>
          {label}
        </Text>
      )}
    </At>
  );
}

function Minimap({ lines, height }: { lines: readonly TrackedLine[]; height: number }): ComponentChildren {
  const pitch = height / Math.max(LINES_THAT_FIT, lines.length);
  const letter = BARS_WIDTH / 40;
  return [...new Set(lines.map(({ tone }) => tone))].map((tone) => {
    const bars = lines.map(({ text, tone: lineTone }, row) => {
      const indent = text.length - text.trimStart().length;
      const length = Math.min(text.length, 40) - indent;
      return lineTone === tone
        ? `M${rounded(indent * letter)} ${rounded((row + 0.5) * pitch)}h${rounded(length * letter)}`
        : '';
    });
    return (
      <g key={tone} data-tone={tone}>
        <Line d={bars.join('')} color="var(--solid)" width={rounded(pitch * 0.62)} />
      </g>
    );
  });
}
