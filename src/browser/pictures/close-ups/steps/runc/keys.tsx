/** Draws a process's Linux capabilities as keys. */

import { Line, repeatPath } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { Box } from '../../kit/basic-shapes.tsx';
import { slot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { ALL_CAPABILITIES } from './differences.ts';

const KEYS_PER_ROW = 14;

const keyAt = (x: number, y: number): string => `M${rounded(x)} ${y}a2.3 2.3 0 1 0-.1 0v7h3m-3-3h2`;

/**
 * Draws a grid with one key per capability, in which dropped ones are pale. The origin is its top left
 * corner.
 */
export const CapabilityGrid = memo<{ kept: number; width: number }>(({ kept, width }) => {
  const key = (index: number): string =>
    keyAt(slot(index % KEYS_PER_ROW, KEYS_PER_ROW, 0, width), 5 + 16 * Math.floor(index / KEYS_PER_ROW));
  return (
    <g data-tone="runtime">
      <Line d={repeatPath(kept, key)} color="var(--accent)" width={1.6} />
      <Line
        d={repeatPath(ALL_CAPABILITIES - kept, (index) => key(kept + index))}
        color="var(--tint)"
        width={1.2}
      />
    </g>
  );
});

/** Draws a tag with the number of capabilities that the process still has, centered on the origin. */
export const CapabilityCount = memo<{ kept: number }>(({ kept }) => (
  <g data-tone="runtime">
    <Box width={42} height={20} fill="var(--card)" stroke="var(--solid)" />
    <Line d={keyAt(-11, -1)} color="var(--accent)" width={1.6} />
    <Text x={6} tone="runtime" isBold>
      {String(kept)}
    </Text>
  </g>
));
