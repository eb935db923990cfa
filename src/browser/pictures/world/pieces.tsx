/** Turns a `WorldState` into a list of SVG pieces, ordered from back to front. */
import type { VNode } from 'preact';
import { Watcher } from '../shapes/watcher.tsx';
import { GATES, type Station, scoreAt, type WorldLayout } from './layout.ts';
import { GateSigns, Hall, LitTrack, TowerAndGates, Webhook } from './scenery/api-server.tsx';
import { Base, CONTROLLERS_BASE, SCHEDULER_BASE, Stack } from './scenery/deciders.tsx';
import { DiskTicks, Etcd } from './scenery/etcd.tsx';
import { DottedTrail, LitRoad, Pipe, Roads } from './scenery/lanes.tsx';
import { boostAt, isBehindServer, Moving } from './scenery/mover.tsx';
import { NodePlot } from './scenery/node.tsx';
import { Laptop, LaptopIsland, Registry, SCREEN_FONT_SIZE, Screen } from './scenery/outside.tsx';
import type { Mover, WorldState } from './state.ts';
import { isInTower } from './traffic.ts';

export const sheets = ['roads', 'deciders', 'server', 'nodes', 'traffic'] as const;

export interface Piece {
  readonly key: string;
  /** The layer that the piece is in. Each layer can be repainted separately. */
  readonly sheet: (typeof sheets)[number];
  /**
   * The part of the cluster that the piece belongs to: `kubectl`, `server`, `etcd`, `registry`, `roads`,
   * `controllers`, a `Station` id such as `scheduler`, or `pipe scheduler`. A scene lists the parts that it's
   * about, and the others fade. A piece without a part never fades.
   */
  readonly part: string | undefined;
  readonly drawing: VNode;
}

/** The smallest text that's shown, in px. */
const MIN_READABLE_PX = 13;

export function buildPieces(layout: WorldLayout, state: WorldState, zoom: number): Piece[] {
  const pieces: Piece[] = [];
  let sheet: Piece['sheet'] = 'roads';
  const add = (key: string, part: string | undefined, drawing: VNode): void => {
    const isOff = part === 'server' && state.stopped.has(part);
    pieces.push({ key, sheet, part, drawing: isOff ? <g class="world-off">{drawing}</g> : drawing });
  };
  const toneOf = ({ id, tone }: Pick<Station, 'id' | 'tone'>) => (state.readers.has(id) ? 'reader' : tone);
  const addPipe = (station: Station): void => {
    const { id, pipe } = station;
    // A pipe stands for a watch, so a stopped component only gets a dotted line.
    const drawing = state.stopped.has(id) ? (
      <DottedTrail way={pipe} share={1} tone="quiet" />
    ) : (
      <Pipe way={pipe} tone={toneOf(station)} lit={state.pipes[id] ?? 0} />
    );
    add(`pipe ${id}`, `pipe ${id}`, drawing);
  };
  const addWatcher = (station: Station): void => {
    const { id, at } = station;
    add(
      id,
      id,
      <Watcher
        at={at}
        tone={toneOf(station)}
        awake={state.awake[id] ?? 0}
        isStopped={state.stopped.has(id)}
      />,
    );
    addPipe(station);
  };
  const addMovers = (movers: readonly Mover[]): void => {
    for (const mover of movers)
      add(`mover ${mover.key}`, mover.on, <Moving mover={mover} boost={boostAt(zoom)} />);
  };
  const plots = layout.plots.toReversed();
  const writers = [
    layout.kubectl,
    layout.scheduler,
    ...layout.controllers,
    ...plots.map(({ kubelet }) => kubelet),
  ];
  const movers = state.movers.filter(({ at }) => !isInTower(at));

  add('island', 'kubectl', <LaptopIsland />);
  add('roads', 'roads', <Roads of={writers} />);
  for (const writer of writers) {
    const share = state.roads[writer.id];
    if (share)
      add(`road ${writer.id}`, undefined, <LitRoad way={writer.road} tone={toneOf(writer)} share={share} />);
  }
  sheet = 'deciders';
  add('controllers', 'controllers', <Base {...CONTROLLERS_BASE} />);
  layout.controllers.toReversed().forEach(addWatcher);
  add('scheduler base', 'scheduler', <Base {...SCHEDULER_BASE} />);
  addWatcher(layout.scheduler);
  for (const [index, stack] of state.scores.entries())
    add(`stack ${index}`, 'scheduler', <Stack at={scoreAt(index)} stack={stack} />);
  add('etcd', 'etcd', <Etcd isOff={state.disks.map((_, member) => state.stopped.has(`disk ${member}`))} />);
  add('ticks', 'etcd', <DiskTicks disks={state.disks} />);
  addMovers(movers.filter(isBehindServer));
  sheet = 'server';
  add('hall', 'server', <Hall />);
  add('track', 'server', <LitTrack to={Math.round(state.checkedTo)} />);
  add('tower', 'server', <TowerAndGates />);
  add(
    'signs',
    'server',
    <GateSigns passed={GATES.filter((u) => u < state.checkedTo).length} rejecting={state.rejectingGate} />,
  );
  if (state.hasWebhook) add('webhook', 'server', <Webhook />);
  sheet = 'nodes';
  for (const { kubelet } of plots) addPipe(kubelet);
  for (const plot of plots) {
    const { id } = plot.kubelet;
    add(
      id,
      id,
      <NodePlot
        plot={plot}
        states={plot.nodes.map((node) => state.nodes[node])}
        awake={state.awake[id] ?? 0}
      />,
    );
  }
  add('laptop', 'kubectl', <Laptop />);
  add(
    'screen',
    'kubectl',
    <Screen lines={state.screen} isReadable={zoom * SCREEN_FONT_SIZE >= MIN_READABLE_PX} />,
  );
  if (state.hasRegistry)
    add('registry', 'registry', <Registry at={layout.registry} isClosed={state.stopped.has('registry')} />);
  sheet = 'traffic';
  for (const [index, trail] of state.trails.entries())
    add(
      `trail ${index}`,
      undefined,
      trail.isPipe ? (
        <Pipe way={trail.way} tone={trail.tone} lit={trail.share} />
      ) : (
        <DottedTrail {...trail} />
      ),
    );
  addMovers(movers.filter((mover) => !isBehindServer(mover)));
  return pieces;
}
