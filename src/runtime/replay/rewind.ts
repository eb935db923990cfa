/**
 * A write at an earlier moment of the player: the run is done again up to that event, with the same seed, and then
 * waits for what somebody types instead. What came after has not happened. Loaded into the realm of such a run only.
 * docs/decisions/043-fork.md
 */

import type { Cluster, Host } from '#engine';
import type { Rewound, TypedCommand } from './typed-commands.ts';

type CommandResult = Awaited<ReturnType<Cluster['kubectl']>>;

/** What a program awaits of a Cluster. */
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

/** From now on nobody is answered. Returns the function that ends it. */
export function hold(cluster: Cluster): () => void {
  const never = (): Promise<never> => new Promise(() => {});
  for (const call of calls) Object.defineProperty(cluster, call, { value: never, configurable: true });
  return () => {
    for (const call of calls) delete (cluster as Partial<Record<(typeof calls)[number], unknown>>)[call];
  };
}

/** Does again what was typed at a prompt, in the same time. Returns what it printed, unless it only let time pass. */
export async function retype(cluster: Cluster, command: TypedCommand): Promise<CommandResult | undefined> {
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
 * Resolves when the clock stands at the last event of the last stretch. Rejects with an Error in words when the program
 * does not come to it, because it does something else this time.
 */
export async function rewind(
  host: Host,
  program: () => Promise<unknown>,
  { cluster: wanted, stretches }: Rewound,
): Promise<void> {
  const { clusterCreated } = host;
  const unmute = mute(host);
  let clusters = 0;
  let cluster: Cluster | undefined;
  let emitted = (): void => {};
  /** At that very event everybody stops waiting. */
  const stretchEnd = (position: number): Promise<true> =>
    new Promise((resolve) => {
      emitted = () => {
        if (!cluster || cluster.trace.length < position) return;
        emitted = () => {};
        const release = hold(cluster);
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
    const typed = async (): Promise<void> => {
      await before().catch(() => {}); // What the program failed of was told when it ran by itself.
      if (cluster) for (const command of commands) await retype(cluster, command);
    };
    const there = await Promise.race([stretchEnd(position), typed()]);
    if (!there) throw new Error('The run doesn’t reach that event this time.');
    before = async () => {};
  }
  unmute();
}

/** Nothing is shown of what runs again. Returns the function that ends it. */
export function mute(host: Host): () => void {
  const { output, clusterCreated, readerError } = host;
  const levels = ['log', 'info', 'warn', 'error', 'debug'] as const;
  const kept = levels.map((level) => console[level]);
  const ignore = (): void => {};
  host.output = ignore;
  host.readerError = ignore;
  for (const level of levels) console[level] = ignore;
  return () => {
    Object.assign(host, { output, clusterCreated, readerError });
    levels.forEach((level, index) => {
      console[level] = kept[index] as typeof console.log;
    });
  };
}
