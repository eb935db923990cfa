/** Replays a chapter's log. A moment is the number of rows that have happened, counted over all commands. */
import type {
  ChapterEvent,
  ChapterLog,
  ChapterRow,
  RuntimeContents,
  Sandbox,
  Sender,
} from '../../compact/chapters/chapter-log.ts';
import type { KubeObject } from '../../compact/objects.ts';

export type EventOf<Type extends ChapterEvent['type']> = Extract<ChapterEvent, { type: Type }>;

export interface ClusterState {
  /** The stored Pods, by name. */
  readonly pods: ReadonlyMap<string, KubeObject>;
  readonly nodes: ReadonlyMap<string, KubeObject>;
  /** What each node's runtime has, by the node's name. An unused runtime is missing. */
  readonly runtimes: ReadonlyMap<string, RuntimeContents>;
  /** The addresses of the sandboxes whose Pod is deleted, even if a new Pod has the same name. */
  readonly orphans: ReadonlySet<string>;
  readonly stopped: readonly Sender[];
  /** The events so far. */
  readonly events: readonly ChapterEvent[];
}

export const rowsOf = (log: ChapterLog): ChapterRow[] => log.commands.flatMap(({ rows }) => rows);

/** Returns the moment at which the first `count` commands have ended. */
export const momentAfter = (log: ChapterLog, count: number): number =>
  log.commands.slice(0, count).flatMap(({ rows }) => rows).length;

/** Returns the log of a run's first commands. */
export const firstCommands = (log: ChapterLog, count: number): ChapterLog => ({
  ...log,
  commands: log.commands.slice(0, count),
  folded: log.folded < count ? log.folded : 0,
});

/** Returns the log as it was at a moment. A command that has no rows, such as `get`, takes no time. */
export function logUntil(log: ChapterLog, moment: number): ChapterLog {
  let end = 0;
  const commands = log.commands.flatMap((command, at) => {
    const start = end;
    end += command.rows.length;
    if (end <= moment) return command;
    if (start >= moment && at > 0) return [];
    const rows = command.rows.slice(0, moment - start);
    // kubectl prints its answer as soon as its write is stored.
    const isAnswered = rows.some(({ revision }) => revision !== undefined);
    return { ...command, rows, note: undefined, printed: isAnswered ? command.printed : '' };
  });
  return firstCommands({ ...log, commands }, commands.length);
}

/** Returns the cluster at a moment, by default at the end. */
export function clusterAt(log: ChapterLog, moment?: number): ClusterState {
  const events = rowsOf(log)
    .slice(0, moment)
    .flatMap(({ event }) => event ?? []);
  const pods = new Map<string, KubeObject>();
  const nodes = new Map(log.initialNodes.map((node) => [node.metadata.name, node]));
  const runtimes = new Map<string, RuntimeContents>();
  const orphans = new Set<string>();
  const stopped = new Map<string, Sender>();
  for (const event of events) {
    if (event.type === 'stopped') stopped.set(event.part.node ?? event.part.part, event.part);
    if (event.type === 'started') stopped.delete(event.part.node ?? event.part.part);
    if (event.type === 'runtime') runtimes.set(event.node, event.contents);
    if (event.type === 'stored' || event.type === 'deleted') {
      const { kind, metadata } = event.object;
      const objects = { Pod: pods, Node: nodes }[kind];
      if (event.type === 'stored') objects?.set(metadata.name, event.object);
      else objects?.delete(metadata.name);
    }
    if (event.type === 'runtime' || event.type === 'deleted')
      for (const { pod, address } of listSandboxes(runtimes)) if (!pods.has(pod)) orphans.add(address);
  }
  return { pods, nodes, runtimes, orphans, stopped: [...stopped.values()], events };
}

export const listSandboxes = (runtimes: ClusterState['runtimes']): Sandbox[] =>
  [...runtimes.values()].flatMap(({ sandboxes }) => sandboxes);

export const eventsOfType = <Type extends ChapterEvent['type']>(
  { events }: ClusterState,
  type: Type,
): EventOf<Type>[] => events.filter((event): event is EventOf<Type> => event.type === type);
