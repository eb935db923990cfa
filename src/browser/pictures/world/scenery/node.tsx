/**
 * Draws a node as a machine whose case lifts off when it gets a Pod. In a large cluster, nodes are tiles that
 * share a plot of ground.
 */
import type { ComponentChildren } from 'preact';
import { ease, mix } from '../../clock/motion.ts';
import { Block, Fade, Line, repeatPath, Shadow } from '../../shapes/block.tsx';
import { Cordon } from '../../shapes/cordon.tsx';
import { Layers } from '../../shapes/layer.tsx';
import { memo } from '../../shapes/memo.tsx';
import { RuntimeBox, VolumeDrum } from '../../shapes/node-parts.tsx';
import { lidOf } from '../../shapes/outline.ts';
import { facing, onFront, onGround, onLeft, pathThrough, shifted } from '../../shapes/projection.ts';
import { Watcher } from '../../shapes/watcher.tsx';
import {
  CONTAINERD,
  type FloorArea,
  floorOf,
  imageAt,
  placeOf,
  sandboxArea,
  volumeAt,
} from '../floor-plan.ts';
import { FLOOR, NODE_SIZE, type Plot } from '../layout.ts';
import type { NodeState } from '../state.ts';
import { Missing, Pod, Sandbox } from './sandbox.tsx';

export const CASE_HEIGHT = 46;
const KUBELET = [20, 18, 0] as const;
const CLOSED: NodeState = { open: 0, pods: [], places: 0 };

interface PlotProps {
  readonly plot: Plot;
  /** The state of each node in `plot.nodes`, in the same order. */
  readonly states: readonly (NodeState | undefined)[];
  readonly awake: number;
  readonly hasKubelet?: boolean;
  /** Whether the kubelet is stopped on a machine that's still up. */
  readonly isKubeletStopped?: boolean;
}

export const NodePlot = memo<PlotProps>(({ plot, states, awake, hasKubelet = true, isKubeletStopped }) => {
  const { width, depth, nodes } = plot;
  const state = states[0] ?? CLOSED;
  const isGroup = nodes.length > 1;
  const open = isGroup ? 1 : ease(state.open);
  const isStopped = states.every((each) => each?.isDown);
  const kubelet = { at: KUBELET, tone: 'kubelet', awake, isStopped: isStopped || isKubeletStopped } as const;
  return (
    <g
      data-tone={isStopped ? 'bad' : 'quiet'}
      transform={facing(plot.at)}
      data-node={isGroup ? undefined : nodes[0]}
    >
      <Shadow at={[0, 0, -FLOOR]} of={[width, depth, 10]} length={mix(24, 10, open)} />
      <Block material="base" at={[0, 0, -FLOOR]} size={[width, depth, FLOOR]} radius={8} />
      {open > 0 && !isGroup && <Inside state={state} wall={mix(CASE_HEIGHT, 30, open)} />}
      {open > 0 && hasKubelet && <Watcher {...kubelet} />}
      {open > 0 && !isGroup && <Workload plot={plot} node={nodes[0] ?? ''} state={state} />}
      {isGroup &&
        farthestFirst(nodes, (node) => floorOf(plot, node)).map((node) => (
          <Tile key={node} plot={plot} node={node} state={states[nodes.indexOf(node)] ?? CLOSED} />
        ))}
      <Fade to={1 - open}>
        <g transform={facing([0, 0, open * 70])}>
          <Case width={width} depth={depth} isOn={!isStopped} />
        </g>
        {hasKubelet && <Watcher {...kubelet} above={CASE_HEIGHT} />}
      </Fade>
      {state.isCordoned && !isGroup && <Cordon at={[-4, -4, -FLOOR]} width={width + 8} depth={depth + 8} />}
    </g>
  );
});

function farthestFirst<Item>(items: readonly Item[], areaOf: (item: Item) => FloorArea): Item[] {
  const nearness = (item: Item): number => areaOf(item).at[1] - areaOf(item).at[0];
  return items.toSorted((a, b) => nearness(a) - nearness(b));
}

const Case = memo<{ width: number; depth: number; isOn: boolean }>(({ width, depth, isOn }) => {
  const isFull = width === NODE_SIZE[0];
  return (
    <>
      <Block material="base" at={[0, 0, 0]} size={[width, depth, CASE_HEIGHT]} radius={8} />
      <g transform={onFront([16, depth, CASE_HEIGHT - 23])}>
        <path
          d={`M0 0h${isFull ? 175 : 40}`}
          stroke="var(--base-left)"
          stroke-width="28"
          stroke-dasharray="40 5"
        />
        <path
          d={`M5 7h${isFull ? 170 : 35}`}
          stroke="var(--base-front)"
          stroke-width="3"
          stroke-dasharray="22 23"
        />
        <circle data-tone={isOn ? 'good' : 'bad'} cx={width - 44} r="5" fill="var(--solid)" />
      </g>
      <path
        transform={onLeft([0, depth - 20, CASE_HEIGHT - 24])}
        d={`M0 0h${-depth * 0.46}`}
        stroke="var(--base-front)"
        stroke-width="26"
        stroke-dasharray="4 6"
      />
      {isFull && (
        <g transform={onGround([0, 0, CASE_HEIGHT])}>
          <Line
            d={repeatPath(6, (slit) => `M114 ${26 + slit * 9.5}h108`)}
            color="var(--base-front)"
            width={3.5}
          />
          {[70, 170].map((u) => (
            <g key={u} transform={`translate(${u} 146)`}>
              <circle r="38" fill="var(--base-front)" />
              <path d={repeatPath(7, blade)} fill="var(--base-top)" />
              <circle r="8" fill="var(--base-left)" />
            </g>
          ))}
        </g>
      )}
    </>
  );
});

function blade(index: number): string {
  const at = (radius: number, angle: number): string =>
    [Math.cos, Math.sin].map((of) => Math.round(radius * of(angle + (index * 2 * Math.PI) / 7))).join(' ');
  return `M0 0Q${at(23, -0.27)} ${at(33, 0.24)}Q${at(34, 0.7)} ${at(32, 0.96)}Q${at(21, 0.5)} 0 0`;
}

/** Draws an open node's back walls, its main image, and containerd. */
function Inside({ state, wall }: { state: NodeState; wall: number }): ComponentChildren {
  const [width, depth] = NODE_SIZE;

  const image = state.images?.[0];
  return (
    <>
      <Block material="base" at={[width - 7, 0, 0]} size={[7, depth, wall]} radius={3} />
      <Block material="base" at={[0, 0, 0]} size={[width - 4, 7, wall]} radius={3} />
      <g data-tone={state.isRuntimeDown ? 'quiet' : 'runtime'}>
        <rect
          transform={onGround(imageAt(0))}
          x="-26"
          y="-26"
          width="52"
          height="52"
          rx="7"
          fill="none"
          stroke="var(--mid)"
          stroke-width="1.3"
          stroke-dasharray="4 4"
        />
        {image && <Layers at={imageAt(0)} count={image.layers} tone={image.tone} />}
        <RuntimeBox at={CONTAINERD} turns={state.turns ?? 0} />
      </g>
      <g data-tone={state.isDown ? 'quiet' : 'kubelet'}>
        <Line
          d={pathThrough([
            [78, 56, 12],
            [108, 56, 12],
          ])}
          color="var(--solid)"
          width={5}
        />
      </g>
    </>
  );
}

/** Draws a node's other images, its volumes and its Pods. */
function Workload({ plot, node, state }: { plot: Plot; node: string; state: NodeState }): ComponentChildren {
  return (
    <>
      {state.images?.map(
        ({ layers, tone }, index) =>
          index > 0 && <Layers key={index} at={imageAt(index)} count={layers} tone={tone} width={22} />,
      )}
      {state.volumes?.map((volume, index) => (
        <Volume key={index} index={index} {...volume} />
      ))}
      <Pods plot={plot} node={node} state={state} />
      {state.sandbox && <Sandbox area={sandboxArea(state)} state={state.sandbox} />}
    </>
  );
}

function Pods({ plot, node, state }: { plot: Plot; node: string; state: NodeState }): ComponentChildren {
  const placed = state.pods.map((pod) => ({ pod, place: placeOf(plot, node, state, pod.place) }));
  return farthestFirst(placed, ({ place }) => place).map((each) => <Pod key={each.pod.id} {...each} />);
}

const Volume = memo<{ index: number } & NonNullable<NodeState['volumes']>[number]>(
  ({ index, mounted, isToken, isMissing }) => {
    if (isMissing)
      return (
        <Missing
          d={lidOf([22, 22, 11], 0) + lidOf([22, 22, 11], 9)}
          transform={facing(shifted(volumeAt(index), -11, -11))}
        />
      );
    return (
      <Fade to={mounted}>
        <g data-tone="kubelet" transform={facing(shifted(volumeAt(index), 0, 0, 20 * (1 - ease(mounted))))}>
          <VolumeDrum isToken={isToken} />
        </g>
      </Fade>
    );
  },
);

const Tile = memo<{ plot: Plot; node: string; state: NodeState }>(({ plot, node, state }) => {
  const floor = floorOf(plot, node);
  const at = shifted(floor.at, 0, 0, -8);
  return (
    <g data-node={node} data-tone={state.isDown ? 'bad' : 'runtime'}>
      <Block material="base" at={at} size={[floor.width, floor.depth, 8]} radius={4} />
      <Pods plot={plot} node={node} state={state} />
      {state.isCordoned && <Cordon {...floor} at={at} />}
    </g>
  );
});
