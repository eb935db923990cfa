/** Draws a sheet with the Pod's fields that the admission checks (gates) read, and their values. */
import type { ComponentChildren } from 'preact';
import { Box, Sheet } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { type Facts, type Gate, isClosed } from './facts.ts';
import { toneOf } from './stops.tsx';

export const SHEET = { width: 160, height: 126 };
export const PART_HEIGHT = 46;
export const topOf = (index: number): number => 26 + index * (PART_HEIGHT + 3);

interface Props {
  readonly facts: Facts;
  /** The gate that has just read the Pod. */
  readonly gate: Gate | undefined;
}

export const PodParts = ({ facts: { pod, parts }, gate }: Props): ComponentChildren => (
  <>
    <Sheet width={SHEET.width} height={topOf(parts.length) + 2} />
    <Text x={9} y={14} anchor="start" color="var(--ink)" width={SHEET.width - 24} isBold>
      {`Pod ${pod}`}
    </Text>
    {parts.map(({ name, content }, index) => {
      const readPart = gate?.reads?.find((part) => part.name === name);
      const tone = gate && (isClosed(gate) && gate.blames.includes(name) ? 'bad' : toneOf(gate));
      return (
        <At key={name} spot={[0, topOf(index)]}>
          <At spot={[SHEET.width / 2, PART_HEIGHT / 2]} opacity={readPart ? 1 : 0}>
            <Box tone={tone} width={SHEET.width - 6} height={PART_HEIGHT} radius={5} />
          </At>
          <Text x={9} y={13} anchor="start" tone="kubectl" width={SHEET.width - 14} isCode>
            {name}
          </Text>
          <Text x={17} y={32} anchor="start" tone={readPart && tone} width={SHEET.width - 22}>
            {readPart?.content ?? content}
          </Text>
          {!readPart && gate?.kind === 'policy' && !isClosed(gate) && (
            <Text x={-8} y={PART_HEIGHT / 2} anchor="end" color="var(--ink)" isBold>
              not read
            </Text>
          )}
        </At>
      );
    })}
  </>
);
