/**
 * Rewinds a run, so that a terminal command can run at an earlier moment. It replays the run up to an event,
 * drops the rest, and waits for the terminal (packages/simulator/docs/decisions/043-fork.md).
 */

import type { Cluster, Host } from '#engine';
import type { RewindRequest, TypedCommand } from './typed-commands.ts';

type CommandResult = Awaited<ReturnType<Cluster['kubectl']>>;

/** The methods of `Cluster` that a program awaits. */
const calls = [
  'kubectl',
  'request',
  'watch',
  'until',
  'create',
  'sleep',
  'stored',
  'setFaults',
  'whatIf',
] as const satisfies (keyof Cluster)[];

/** Keeps the cluster's methods from resolving. Returns a function that undoes this. */
export function suspendCluster(cluster: Cluster): () => void {
  const never = (): Promise<never> => new Promise(() => {});
  for (const call of calls) Object.defineProperty(cluster, call, { value: never, configurable: true });
  return () => {
    for (const call of calls) delete (cluster as Partial<Record<(typeof calls)[number], unknown>>)[call];
  };
}

/** Repeats a terminal command with its original timing. Returns its output, unless it was a `sleep`. */
export async function replayCommand(
  cluster: Cluster,
  command: TypedCommand,
): Promise<CommandResult | undefined> {
  const { kind, line, endedAt, interruptedAfter, stdin, files, env } = command;
  if (kind === 'sleep') {
    if (endedAt > cluster.now) await cluster.until({ time: endedAt });
    return undefined;
  }
  return cluster.kubectl(line, {
    ...(stdin !== undefined && { stdin }),
    ...(files && { files }),
    ...(env && { env }),
    ...(interruptedAfter !== undefined && { interruptAfter: interruptedAfter }),
  });
}

/**
 * Replays the program and each segment of commands, and resolves at the last segment's `position`. If the run
 * never gets there, rejects with a message for the reader.
 */
export async function rewind(
  host: Host,
  program: () => Promise<unknown>,
  { cluster: wanted, stretches }: RewindRequest,
): Promise<void> {
  const { clusterCreated } = host;
  const unmute = mute(host);
  let clusters = 0;
  let cluster: Cluster | undefined;
  let emitted = (): void => {};
  /**
   * Resolves when the trace reaches `position`, and stops the cluster's pending calls at exactly that event.
   */
  const stopAt = (position: number): Promise<true> =>
    new Promise((resolve) => {
      emitted = () => {
        if (!cluster || cluster.trace.length < position) return;
        emitted = () => {};
        const release = suspendCluster(cluster);
        void cluster.letGo().then(() => {
          release();
          resolve(true);
        });
      };
      emitted();
    });
  host.clusterCreated = (created) => {
    clusterCreated(created);
    if (++clusters !== wanted) return;
    cluster = created;
    created.trace.subscribe(() => emitted());
    emitted();
  };
  let before = program;
  for (const { commands, position } of stretches) {
    const replay = async (): Promise<void> => {
      await before().catch(() => {}); // The program's errors were already shown in its first run.
      if (cluster) for (const command of commands) await replayCommand(cluster, command);
    };
    const hasArrived = await Promise.race([stopAt(position), replay()]);
    if (!hasArrived) throw new Error('The run doesn’t reach that event this time.');
    before = async () => {};
  }
  unmute();
}

/** Hides the repeated run's output. Returns a function that shows output again. */
export function mute(host: Host): () => void {
  const { output, clusterCreated, readerError } = host;
  const levels = ['log', 'info', 'warn', 'error', 'debug'] as const;
  const originalMethods = levels.map((level) => console[level]);
  const ignore = (): void => {};
  host.output = ignore;
  host.readerError = ignore;
  for (const level of levels) console[level] = ignore;
  return () => {
    Object.assign(host, { output, clusterCreated, readerError });
    levels.forEach((level, index) => {
      console[level] = originalMethods[index] as typeof console.log;
    });
  };
}
