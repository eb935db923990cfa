/** Draws each word of a command line as a chip: a small, rounded label. */
import type { ComponentChildren } from 'preact';
import type { Tone } from '../../../shapes/tone.ts';
import { Box } from '../../kit/basic-shapes.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text, truncateToWidth, widthOf } from '../../kit/text.tsx';
import type { Words } from './facts.ts';

const PADDING = 12;
const GAP = 4;
const ROW_PITCH = 28;
const MAX_ROWS = 2;
const face = { isCode: true };

export interface PlacedChip {
  readonly word: string;
  readonly width: number;
  /** The chip's position, relative to the center of the rows. */
  readonly offset: Spot;
}

const lengthOf = (row: Words): number =>
  row.reduce((sum, word) => sum + widthOf(word, face) + PADDING + GAP, -GAP);

/** Wraps words into centered rows of chips, at most `room` wide. Truncates any overflow with "…". */
export function layOutChips(words: Words, room: number): PlacedChip[] {
  const rows: string[][] = [[]];
  for (const [index, whole] of words.entries()) {
    const word = truncateToWidth(whole.replace(/\s+/g, ' '), room - PADDING, face);
    const row = rows.at(-1) ?? [];
    if (lengthOf([...row, word]) <= room + 1) row.push(word);
    else if (rows.length < MAX_ROWS) rows.push([word]);
    else {
      const rest = `${row.pop()} ${words.slice(index).join(' ')}`;
      row.push(truncateToWidth(rest, room - lengthOf(row) - GAP - PADDING, face));
      break;
    }
  }
  return rows.flatMap((row, line) =>
    row.map((word, index): PlacedChip => {
      const width = lengthOf([word]);
      const x = lengthOf(row.slice(0, index + 1)) - (width + lengthOf(row)) / 2;
      return { word, width, offset: [x, (line - (rows.length - 1) / 2) * ROW_PITCH] };
    }),
  );
}

interface ChipProps {
  readonly chip: PlacedChip;
  readonly tone: Tone;
  /** Draws the pale imprint that's left after the chip has moved away. */
  readonly isTrace?: boolean;
}

export function Chip({ chip: { word, width }, tone, isTrace }: ChipProps): ComponentChildren {
  const isAmber = tone === 'reader';
  return (
    <g data-tone={tone}>
      {!isTrace && (
        <At spot={[0, 3]}>
          <Box width={width} height={23} radius={6} fill={isAmber ? 'var(--body-left)' : 'var(--deep)'} />
        </At>
      )}
      <Box
        width={width}
        height={23}
        radius={6}
        fill={isTrace ? 'var(--wash)' : isAmber ? 'var(--body-front)' : 'var(--body-left)'}
      />
      <Text color={isTrace ? 'var(--accent)' : isAmber ? 'var(--deep)' : '#fff'} isCode>
        {word}
      </Text>
    </g>
  );
}
