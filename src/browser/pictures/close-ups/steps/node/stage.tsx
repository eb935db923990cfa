/**
 * Draws the node that steps 16 to 22 share. Parts from earlier steps are pale, and missing ones are outlined.
 */
import type { ComponentChildren } from 'preact';
import { between, ease } from '../../../clock/motion.ts';
import { Block, Fade, Shadow } from '../../../shapes/block.tsx';
import { Layers } from '../../../shapes/layer.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { Cord, RuntimeBox, VolumeDrum } from '../../../shapes/node-parts.tsx';
import { type Footprint, rimOf, silhouetteOf } from '../../../shapes/outline.ts';
import { facing, pathThrough, shifted } from '../../../shapes/projection.ts';
import { TrayHalf } from '../../../shapes/tray.tsx';
import { Watcher } from '../../../shapes/watcher.tsx';
import { pathAlong } from '../../../world/way.ts';
import { At } from '../../kit/place.tsx';
import { type Backdrop, isTokenVolume } from './backdrop.ts';
import {
  CABLE,
  CONTAINERD,
  IMAGE,
  IMAGE_SIDE,
  KUBELET,
  type NodeCamera,
  squareAround,
  trayAt,
  volumeAt,
} from './floor-plan.ts';
import { type Bounds, SoftEdges } from './soft-edges.tsx';

const WIDTH = 300;
const DEPTH = 272;

interface NodeStageProps {
  readonly camera: NodeCamera;
  /** If the floor doesn't fit into the drawing, it fades out toward these edges. */
  readonly bounds?: Bounds | undefined;
  /** Parts that fade out with the floor. */
  readonly scenery?: ComponentChildren;
  readonly children: ComponentChildren;
}

/** Draws the node's floor, with its children on it. List them from the back to the front. */
export const NodeStage = ({ camera, bounds, scenery, children }: NodeStageProps): ComponentChildren => (
  <>
    <At spot={camera.origin} scale={camera.zoom}>
      <NodeFloor />
      {scenery}
    </At>
    {bounds && <SoftEdges bounds={bounds} />}
    <At spot={camera.origin} scale={camera.zoom}>
      {children}
    </At>
  </>
);

const NodeFloor = memo<object>(() => (
  <g data-tone="land">
    <Shadow at={[0, 0, -10]} of={[WIDTH, DEPTH, 10]} length={10} />
    <Block material="base" at={[0, 0, -10]} size={[WIDTH, DEPTH, 10]} radius={6} />
    <Block material="base" at={[WIDTH - 7, 0, 0]} size={[7, DEPTH, 20]} radius={3} />
    <Block material="base" at={[0, 0, 0]} size={[WIDTH - 4, 7, 20]} radius={3} />
  </g>
));

export const Pale = ({ children }: { children: ComponentChildren }): ComponentChildren => (
  <g class="built-earlier">{children}</g>
);

/** The outline of a missing part. It's red and dashed if the part has failed. */
export const Outline = ({ d, isFailed }: { d: string; isFailed?: boolean | undefined }): ComponentChildren =>
  isFailed ? (
    <path
      data-tone="bad"
      d={d}
      fill="var(--card)"
      stroke="var(--solid)"
      stroke-width="1.8"
      stroke-dasharray="5 3"
    />
  ) : (
    <g data-tone="runtime">
      <path d={d} fill="var(--card)" fill-opacity=".7" />
      <path d={d} class="upcoming" />
    </g>
  );

export const blockOutline = (footprint: Footprint, height: number): string =>
  silhouetteOf(footprint, height) + rimOf(footprint, height);

interface BuildProgress {
  /** How far the part has replaced its outline, from 0 to 1. */
  readonly built: number;
  readonly isFailed?: boolean | undefined;
}

/** Draws a placeholder outline, into which the children sink and fade in as `built` goes from 0 to 1. */
export const OutlinedPart = ({
  outline,
  built,
  isFailed,
  children,
}: BuildProgress & { outline: string; children: ComponentChildren }): ComponentChildren => (
  <>
    {built < 1 && <Outline d={outline} isFailed={isFailed} />}
    <At spot={[0, -16 * (1 - ease(built))]} opacity={built}>
      {children}
    </At>
  </>
);

export const Kubelet = memo<{ awake?: number; isStopped?: boolean | undefined }>(
  ({ awake = 0, isStopped }) => (
    <g data-tone="kubelet">
      <Watcher at={KUBELET} tone="kubelet" awake={awake} isStopped={isStopped} />
    </g>
  ),
);

export const Runtime = ({ turns = 0 }: { turns?: number }): ComponentChildren => (
  <g data-tone="runtime">
    <RuntimeBox at={CONTAINERD} turns={turns} />
  </g>
);

export const StoredImage = memo<BuildProgress>((progress) => (
  <OutlinedPart {...progress} outline={blockOutline(squareAround(IMAGE, IMAGE_SIDE), 32)}>
    <Layers at={IMAGE} count={5} width={IMAGE_SIDE} />
  </OutlinedPart>
));

export const Volume = memo<BuildProgress & { name: string; index: number }>(
  ({ name, index, ...progress }) => (
    <OutlinedPart {...progress} outline={blockOutline(squareAround(volumeAt(index), 33, 17), 13)}>
      <g data-tone="kubelet" transform={facing(volumeAt(index), 1.5)}>
        <VolumeDrum isToken={isTokenVolume(name)} />
      </g>
    </OutlinedPart>
  ),
);

/**
 * Draws the sandbox's Linux namespaces as nested trays. `grown` is each one's progress, from the bottom up.
 */
export const Trays = memo<{ grown: readonly number[]; isFailed?: boolean | undefined }>(
  ({ grown, isFailed }) => {
    const { at, width, depth } = trayAt(0);
    const halves = (isFront: boolean): ComponentChildren[] =>
      grown.map((share, level) => (
        <TrayHalf key={level} area={trayAt(level)} grown={share} isFront={isFront} />
      ));
    return (
      <>
        {(grown[0] ?? 1) < 1 && <Outline d={blockOutline([width, depth, 12, at], 15)} isFailed={isFailed} />}
        {halves(false)}
        {halves(true).reverse()}
      </>
    );
  },
);

/**
 * Draws the veth pair as a cable. From 0 to 1, `laid` extends it, and `unplugged` pulls it out of the node.
 */
export const VethPair = memo<{ laid: number; unplugged?: number }>(({ laid, unplugged = 0 }) => {
  const start = shifted(CABLE.at(0), 34 * unplugged, 10 * unplugged);
  return (
    <g data-tone="runtime">
      {laid < 1 ? (
        <path class="upcoming" d={pathAlong(CABLE)} />
      ) : (
        <Block at={shifted(CABLE.at(1), -9, -3, -6)} size={[18, 9, 12]} radius={2} />
      )}
      <Fade to={between(laid, 0, 0.1)}>
        <Cord d={pathThrough(CABLE.upTo(0.955 * laid).with(0, start))} />
        <g data-tone={unplugged > 0.5 ? 'bad' : 'quiet'}>
          <Block at={shifted(CABLE.at(0), -10, -9, -4)} size={[12, 18, 12]} radius={2} />
        </g>
      </Fade>
    </g>
  );
});

/** Draws the Pod's finished sandbox, or only its outline if it has stopped. */
export const BuiltSandbox = memo<{ backdrop: Backdrop; isStopped?: boolean }>(
  ({ backdrop: { trays }, isStopped }) =>
    isStopped ? (
      <Trays grown={[0]} />
    ) : (
      <Pale>
        <Trays grown={Array(trays).fill(1)} />
      </Pale>
    ),
);
