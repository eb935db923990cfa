/** Root's capabilities, drawn as keys. */

import { Line, repeated } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { slot } from '../../kit/place.tsx';
import { ALL_CAPABILITIES } from './differences.ts';

const KEYS_PER_ROW = 14;
const KEYS_IN_BUNCH = 6;

const keyAt = (x: number, y: number): string => `M${rounded(x)} ${y}a2.3 2.3 0 1 0-.1 0v7h3m-3-3h2`;

/** One key for each capability. The ones that the process has given up are pale. Its top left corner is the origin. */
export const KeyBoard = memo<{ kept: number; width: number }>(({ kept, width }) => {
  const key = (index: number): string =>
    keyAt(slot(index % KEYS_PER_ROW, KEYS_PER_ROW, 0, width), 5 + 16 * Math.floor(index / KEYS_PER_ROW));
  return (
    <g data-tone="runtime">
      <Line d={repeated(kept, key)} color="var(--accent)" width={1.6} />
      <Line
        d={repeated(ALL_CAPABILITIES - kept, (index) => key(kept + index))}
        color="var(--tint)"
        width={1.2}
      />
    </g>
  );
});

/** The keys that the process carries, which get fewer with its capabilities. They hang in a row below the origin. */
export const KeyBunch = memo<{ kept: number }>(({ kept }) => {
  const count = Math.max(Math.sign(kept), Math.round((KEYS_IN_BUNCH * kept) / ALL_CAPABILITIES));
  const d = repeated(count, (index) => keyAt(9 * (index - (count - 1) / 2), 0));
  return (
    <g data-tone="runtime" transform="scale(1.4)">
      <Line d={d} color="var(--card)" width={5} />
      <Line d={d} color="var(--accent)" width={1.6} />
    </g>
  );
});
