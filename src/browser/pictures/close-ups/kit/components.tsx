/** The shapes that represent Kubernetes components throughout the book. Each has its base at the origin. */
import type { ComponentChildren } from 'preact';
import { Line, Shadow } from '../../shapes/block.tsx';
import { DISKS_HEIGHT, SERVER_HEIGHT, SERVER_RADIUS, ServerTower } from '../../shapes/buildings.tsx';
import { RISE } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { Tower } from './basic-shapes.tsx';
import { At } from './place.tsx';

export { Disks } from '../../shapes/buildings.tsx';

const SERVER_SCALE = 0.68;

/** The height of each shape's roof center above the origin, in SVG units. */
export const SERVER_ROOF = SERVER_HEIGHT * RISE * SERVER_SCALE;
export const DISKS_ROOF = DISKS_HEIGHT * RISE;

/** Draws the API server as a round tower. It's 94 units wide, with its door on the left. */
export const ApiServer = ({ isStopped }: { isStopped?: boolean }): ComponentChildren => (
  <At scale={SERVER_SCALE}>
    <Shadow
      at={[-SERVER_RADIUS, -SERVER_RADIUS, 0]}
      of={[2 * SERVER_RADIUS, 2 * SERVER_RADIUS, SERVER_RADIUS]}
      length={14}
    />
    <ServerTower tone={isStopped ? 'quiet' : 'server'} />
  </At>
);

/**
 * Draws kube-proxy as a `Tower`, like all components that watch the API server. A signpost distinguishes it
 * from the kubelet.
 */
export const KubeProxy = ({ awake = 0 }: { awake?: number }): ComponentChildren => (
  <>
    <Tower tone="runtime" awake={awake} />
    <g data-tone="runtime">
      <Line d="M0-69V-112" color="var(--body-left)" width={5} />
      <path
        d="M-6-113H22l9 8-9 8H-6ZM6-94H-22l-9 8 9 8H6Z"
        fill="var(--card)"
        stroke="var(--body-left)"
        stroke-width="2.5"
        stroke-linejoin="round"
      />
    </g>
  </>
);

/**
 * The colors of the lines on a Pod's document icon after admission: fields from kubectl, then from the API
 * server.
 */
export const POD_BARS: readonly Tone[] = ['kubectl', 'kubectl', 'kubectl', 'server', 'server', 'server'];
