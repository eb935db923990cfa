/** The node and Pod shapes that the scheduling close-ups (steps 13 to 15) share. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import { Box } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';

export const MACHINE_HEIGHT = 42;

interface MachineProps {
  readonly name: string;
  readonly width: number;
  readonly tone?: Tone;
  /** A word or a small shape below the name. Without one, the machine shows its drive bays. */
  readonly children?: ComponentChildren;
}

/** Draws a node as the front of a server, centered on the origin. */
export function Machine({ name, width, tone = 'quiet', children }: MachineProps): ComponentChildren {
  const hasLight = width > widthOf(name) + 34;
  return (
    <g data-tone={tone}>
      <At spot={[-2, 2]}>
        <Box width={width} height={MACHINE_HEIGHT} radius={7} fill="var(--shadow)" />
      </At>
      <Box
        width={width}
        height={MACHINE_HEIGHT}
        radius={7}
        fill={tone === 'quiet' ? 'var(--card)' : 'var(--tint)'}
        stroke="var(--solid)"
      />
      {hasLight && (
        <circle
          data-tone={tone === 'quiet' ? 'good' : tone}
          cx={Math.round(width / 2 - 9)}
          cy="-10"
          r="2.5"
          fill="var(--solid)"
        />
      )}
      <Text y={-9} color="var(--accent)" width={width} isBold>
        {name}
      </Text>
      <At spot={[0, 9]}>
        {typeof children === 'string' ? (
          <Text width={width}>{children}</Text>
        ) : (
          (children ?? <Line d="M-18 0h7M-4 0h7M10 0h7" color="var(--mid)" width={5} />)
        )}
      </At>
    </g>
  );
}

/** The scheduler's copy of a Pod. The origin is the middle of its bottom edge. */
export const PodCopy = (): ComponentChildren => (
  <Document bars={['kubectl', 'kubectl', 'kubectl', 'server', 'server', 'server', 'server']} isCopy />
);
