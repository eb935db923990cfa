/**
 * Draws a Pod on a node. The sandbox is a tray, and each container is a ball (process) in a glass (cgroup),
 * on its writable layer.
 */
import type { ComponentChildren } from 'preact';
import { ease, pop } from '../../clock/motion.ts';
import { Block, Fade, Line } from '../../shapes/block.tsx';
import { Layers } from '../../shapes/layer.tsx';
import { memo } from '../../shapes/memo.tsx';
import { Cord } from '../../shapes/node-parts.tsx';
import { type Footprint, LEFT, lidOf, RIGHT, rimOf, wallOf } from '../../shapes/outline.ts';
import { Cgroup, Process } from '../../shapes/process.tsx';
import { facing, onFront, type Point, pathThrough, shifted } from '../../shapes/projection.ts';
import { footprintOf, TrayHalf } from '../../shapes/tray.tsx';
import {
  cableTo,
  type FloorArea,
  imageAt,
  layOutProcesses,
  middleOf,
  type ProcessSpot,
} from '../floor-plan.ts';
import type { ContainerState, SandboxState, SmallPod } from '../state.ts';
import { pathAlong, wayThrough } from '../way.ts';

const Cable = memo<{ area: FloorArea; share: number }>(({ area, share }) => {
  const way = wayThrough(cableTo(area), 16);
  return (
    <g data-tone="runtime">
      <Cord d={pathAlong(way, share)} />
      {share >= 1 && <Block at={shifted(way.at(1), -7, -1, -5)} size={[14, 6, 10]} radius={2} />}
      <g data-tone="quiet">
        <Block at={shifted(way.at(0), -8, -4, -4)} size={[16, 9, 9]} radius={2} />
      </g>
    </g>
  );
});

/** The walls that stand for a container's Linux namespaces. The front ones are low, so that the process shows. */
const Walls = memo<{ at: Point; side: number; grown: number; isFront?: boolean }>(
  ({ at, side, grown, isFront }) => {
    const footprint: Footprint = [side, side, 3];
    const height = side * (isFront ? 0.2 : 0.62) * ease(grown);
    const [from, to] = isFront ? [RIGHT, LEFT] : [LEFT, RIGHT + 4];
    return (
      <Fade to={grown}>
        <g data-tone="kubectl" transform={facing(shifted(at, -side / 2, -side / 2))}>
          <path d={wallOf(footprint, height, from, to)} fill="var(--body-front)" fill-opacity=".55" />
          <Line d={rimOf(footprint, height, from, to)} color="var(--solid)" width={1.6} />
        </g>
      </Fade>
    );
  },
);

/** Draws runc, the program that sets up a container and then exits. */
export const Runc = memo<object>(() => (
  <g data-tone="quiet">
    <Block at={[-13, -13, 0]} size={[26, 26, 24]} radius={5} />
    <Line
      transform={onFront([0, 13, 12])}
      d="M-7 6 1-2M6.5-3.5a4 4 0 1 1-4-4"
      color="var(--deep)"
      width={2.6}
    />
  </g>
));

const Container = memo<{ spot: ProcessSpot; state: ContainerState }>(({ spot: { at, radius }, state }) => {
  const { isMain, files, cgroup, walls, size, tone, mark } = state;
  if (state.isMissing) return <Missing d={`M0 0a${radius} ${radius} 0 1 0-.1 0`} transform={facing(at)} />;
  const glass = radius * 1.25;
  const image = imageAt(0);
  // A beam from the image to the container shows that the layers stay in the node's store, and aren't copied.
  const view = [
    shifted(image, 20, 22),
    shifted(at, glass, -glass, 5),
    shifted(at, -glass, -glass, 5),
    shifted(image, -20, 22),
  ];
  return (
    <>
      <Fade to={files}>
        {isMain && <path data-tone="runtime" d={pathThrough(view)} fill="var(--solid)" fill-opacity=".3" />}
        <g transform={facing([0, 0, 20 * (1 - ease(files))])}>
          <Layers at={at} width={2 * glass + 6} />
        </g>
      </Fade>
      <Walls at={at} side={2 * glass + 12} grown={walls} />
      <Cgroup at={shifted(at, 0, 0, 6)} radius={glass} grown={cgroup}>
        {size > 0 && (
          <g transform={facing([0, 0, 0], size)}>
            <Process tone={tone} radius={radius} mark={mark} />
          </g>
        )}
      </Cgroup>
      <Walls at={at} side={2 * glass + 12} grown={walls} isFront />
    </>
  );
});

/** Draws a dashed red outline for a sandbox, container or volume that couldn't be created. */
export function Missing({ d, transform }: { d: string; transform: string }): ComponentChildren {
  return (
    <g data-tone="bad">
      <Line d={d} transform={transform} color="var(--solid)" width={2} dashes="4 5" />
    </g>
  );
}

export const Sandbox = memo<{ area: FloorArea; state: SandboxState }>(({ area, state }) => {
  if (state.isMissing) return <Missing d={lidOf(footprintOf(area), 0)} transform={facing(area.at)} />;
  const spots = layOutProcesses(area, state.containers);
  const farthestFirst = spots.containers
    .map((spot, index) => ({ spot, index }))
    .sort((a, b) => b.spot.at[0] - a.spot.at[0]);
  return (
    <>
      <TrayHalf area={area} grown={state.tray} />
      {farthestFirst.map(({ spot, index }) => (
        <Container key={index} spot={spot} state={state.containers[index] as ContainerState} />
      ))}
      {state.pause > 0 && (
        <g transform={facing(spots.pause.at, pop(state.pause))}>
          <Process tone="quiet" radius={spots.pause.radius} mark="asleep" />
        </g>
      )}
      <TrayHalf area={area} grown={state.tray} isFront />
      {state.cable > 0 && <Cable area={area} share={state.cable} />}
    </>
  );
});

/** The minimum width at which a Pod gets a tray. A smaller Pod is only a ball. */
const SMALLEST_TRAY = 30;

/** Draws a Pod without detail, as one ball in a small tray. */
export const Pod = memo<{ place: FloorArea; pod: SmallPod }>(({ place, pod }) => {
  const side = place.width;
  const area: FloorArea = {
    at: shifted(place.at, side * 0.07, side * 0.07),
    width: side * 0.86,
    depth: side * 0.86,
  };
  const hasTray = side >= SMALLEST_TRAY;
  if (hasTray && pod.lacks)
    return (
      <g data-pod={pod.id}>
        {pod.lacks === 'sandbox' ? (
          <Missing d={lidOf(footprintOf(area), 0)} transform={facing(area.at)} />
        ) : (
          <>
            <TrayHalf area={area} grown={pod.tray} />
            <TrayHalf area={area} grown={pod.tray} isFront />
            <Missing d={`M0 0a${side / 4} ${side / 4} 0 1 0-.1 0`} transform={facing(middleOf(place))} />
          </>
        )}
      </g>
    );
  return (
    <g data-pod={pod.id}>
      {hasTray && <TrayHalf area={area} grown={pod.tray} />}
      {hasTray && <TrayHalf area={area} grown={pod.tray} isFront />}
      {pod.size > 0 && (
        <g transform={facing(shifted(middleOf(place), 0, 0, -side * 0.06), pod.size)}>
          {hasTray ? (
            <Process
              tone={pod.tone}
              radius={side * 0.33}
              mark={pod.mark}
              letter={pod.letter}
              isPale={pod.isOld}
            />
          ) : (
            <circle
              data-tone={pod.tone}
              cy={-Math.round(side * 0.3)}
              r={Math.ceil(side * 0.33)}
              fill={pod.isOld || pod.tone === 'runtime' ? 'var(--body-top)' : 'var(--pen)'}
              stroke="var(--deep)"
              stroke-width=".8"
            />
          )}
        </g>
      )}
    </g>
  );
});
