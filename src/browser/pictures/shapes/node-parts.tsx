/** Shapes for the parts of a node, shared by the title page's animation and the steps' pictures. */
import type { ComponentChildren } from 'preact';
import { Block, Drum, Line, repeatPath, Shadow } from './block.tsx';
import { memo } from './memo.tsx';
import { onFront, onGround, type Point, rounded, shifted } from './projection.ts';

export const KEY_SIGN =
  'M-3.8-4a4 4 0 1 0 3.9 5H2.5V3.5h2V1h1.5V4.5h2V-1H.1A4 4 0 0 0-3.8-4m0 2a2 2 0 1 1-.1 0';
const FOLDER_SIGN = 'M-6-5h5l2 2h5v8H-6Z';

/**
 * Draws containerd as a box with a turning gear. Unlike a `Watcher`, it has no eye, because it doesn't watch
 * the API server.
 */
export const RuntimeBox = memo<{ at: Point; turns: number }>(({ at, turns }) => (
  <>
    <Shadow at={at} of={[56, 50, 8]} length={12} />
    <Block at={at} size={[56, 50, 36]} radius={7} />
    <Line
      transform={onFront(shifted(at, 11, 50, 25))}
      d={repeatPath(5, (slit) => `M${rounded(slit * 8.4)} 0v15`)}
      color="var(--body-left)"
      width={4}
    />
    <g
      transform={`${onGround(shifted(at, 28, 25, 36))} rotate(${rounded(turns * 240)})`}
      fill="none"
      stroke="var(--body-left)"
      stroke-width="7"
    >
      <circle r="14" stroke-dasharray="5.5 5.5" />
      <circle r="9" />
    </g>
  </>
));

/** Draws a volume as a drum at the origin, with a key icon for a ServiceAccount token, or else a folder. */
export const VolumeDrum = ({ isToken }: { isToken: boolean | undefined }): ComponentChildren => (
  <>
    <Drum at={[0, 0, 0]} radius={11} height={9} />
    <path
      transform={onGround([0, 0, 9])}
      d={isToken ? KEY_SIGN : FOLDER_SIGN}
      fill="var(--deep)"
      fill-rule="evenodd"
    />
  </>
);

/** The cable of a veth pair, along the path `d`. */
export const Cord = ({ d }: { d: string }): ComponentChildren => (
  <>
    <Line d={d} color="var(--accent)" width={5} />
    <Line d={d} color="var(--paper)" width={1.6} dashes=".1 7" />
  </>
);
