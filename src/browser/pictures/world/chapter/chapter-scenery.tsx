/** Draws the parts of the world that a chapter's cluster has so far, from back to front. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../shapes/block.tsx';
import { lidOf } from '../../shapes/outline.ts';
import { facing, rounded } from '../../shapes/projection.ts';
import { Watcher } from '../../shapes/watcher.tsx';
import { GATES, type Station } from '../layout.ts';
import { GateSigns, Hall, LitTrack, TowerAndGates } from '../scenery/api-server.tsx';
import { Base, Stack } from '../scenery/deciders.tsx';
import { DiskTicks, Etcd } from '../scenery/etcd.tsx';
import { Land } from '../scenery/ground.tsx';
import { LitRoad, Pipe, Roads } from '../scenery/lanes.tsx';
import { boostAt, isBehindServer, Moving } from '../scenery/mover.tsx';
import { NodePlot } from '../scenery/node.tsx';
import { Laptop, LaptopIsland, Screen } from '../scenery/outside.tsx';
import { isInTower } from '../traffic.ts';
import { pathAlong } from '../way.ts';
import type { ChapterFrame } from './frame.ts';
import { hasScoreboard } from './score-callouts.ts';
import { ADMISSION_GATES, type ChapterStage, PLATFORM, STACK_SCALE, stackAt } from './stage.ts';
import type { ChapterView } from './view.ts';

interface ChapterSceneryProps {
  readonly stage: ChapterStage;
  readonly frame: ChapterFrame;
  readonly view: ChapterView;
}

export function ChapterScenery({ stage, frame, view }: ChapterSceneryProps): ComponentChildren {
  const { state, passedGates } = frame;
  const { x, y, zoom } = view.camera;
  const { hasAdmission, writers, scheduler, hasKubelets } = stage;
  const gates = hasAdmission ? Object.values(ADMISSION_GATES).map((gate) => GATES[gate]) : [];
  const plots = [...stage.plots].toReversed();
  const drawPipe = ({ id, pipe, tone }: Station): ComponentChildren =>
    !state.stopped.has(id) && <Pipe way={pipe} tone={tone} lit={state.pipes[id] ?? 0} />;
  /** Fades a node's drawing in a shot of something else, so that no table seems to belong to that node. */
  const fadeNode = (node: string, drawing: ComponentChildren): ComponentChildren => (
    <g
      key={node}
      class="chapter-world-node"
      opacity={view.crop === 'whole' || (view.crop === 'node' && node === view.followed.node) ? 1 : 0.3}
    >
      {drawing}
    </g>
  );
  const drawMovers = (isBehind: boolean): ComponentChildren =>
    state.movers
      .filter((mover) => !isInTower(mover.at) && isBehindServer(mover) === isBehind)
      .map((mover) => <Moving key={mover.key} mover={mover} boost={boostAt(zoom)} />);
  return (
    <g transform={`translate(${rounded(x)} ${rounded(y)}) scale(${rounded(zoom, 4)})`}>
      <Land end={stage.end} />
      <LaptopIsland />
      <Roads of={writers} />
      {writers.map(({ id, road, tone }) =>
        state.roads[id] ? <LitRoad key={id} way={road} tone={tone} share={state.roads[id]} /> : null,
      )}
      {!scheduler && view.chapter?.part === 'scheduler' && (
        <Line
          d={lidOf([PLATFORM.width, PLATFORM.depth, 20], 0)}
          transform={facing(PLATFORM.at)}
          color="var(--rule-strong)"
          width={2}
          dashes="8 10"
        />
      )}
      {scheduler && (
        <>
          <Base {...PLATFORM} />
          <Watcher
            at={scheduler.at}
            tone={state.readers.has(scheduler.id) ? 'reader' : scheduler.tone}
            awake={state.awake[scheduler.id] ?? 0}
            isStopped={state.stopped.has(scheduler.id)}
          />
          {drawPipe(scheduler)}
          {hasScoreboard({ ...view, ...frame }) &&
            state.scores.map((stack, index) => (
              <Stack key={index} at={stackAt(index)} scale={STACK_SCALE} stack={stack} />
            ))}
        </>
      )}
      <Etcd isOff={[false]} />
      <DiskTicks disks={state.disks} />
      {drawMovers(true)}
      <Hall clients={writers.map(({ tone }) => tone)} />
      <LitTrack to={Math.round(state.checkedTo)} />
      <TowerAndGates gates={gates} />
      <GateSigns gates={gates} passed={passedGates} rejecting={state.rejectingGate} />
      {hasKubelets && plots.map(([name, { kubelet }]) => fadeNode(name, drawPipe(kubelet)))}
      {plots.map(([name, plot]) =>
        fadeNode(
          name,
          <NodePlot
            plot={plot}
            states={[state.nodes[name]]}
            awake={state.awake[plot.kubelet.id] ?? 0}
            hasKubelet={hasKubelets}
            isKubeletStopped={state.stopped.has(plot.kubelet.id)}
          />,
        ),
      )}
      <Laptop />
      <Screen lines={state.screen} isReadable={view.crop === 'laptop' && zoom > 1.2} />
      {/* In a node's close-up, a trail would come from nowhere. */}
      {(view.crop === 'node' ? [] : state.trails).map(({ way, share, tone }, index) => (
        <g key={index} data-tone={tone}>
          <Line d={pathAlong(way, share)} color="var(--solid)" width={8} dashes=".1 16" />
        </g>
      ))}
      {drawMovers(false)}
    </g>
  );
}
