/**
 * "Run from here" repeats a run, and switches to the edited hooks and plugins after a given event
 * (packages/simulator/docs/decisions/043-fork.md). First, the unedited program runs as a reference. It's then loaded again to create a
 * cluster with unused hooks, and is paused at its first `await`. The edited program gets that cluster from `new
 * Cluster`, and drives the run. Up to the switch, each event has to match the reference.
 */
import type { Cluster, ClusterOptions, Host, TraceEvent } from '#engine';
import { mute, replayCommand, suspendCluster } from './rewind.ts';
import type { TypedCommand } from './typed-commands.ts';

export interface ForkEngine {
  readonly Cluster: typeof Cluster;
  readonly host: Host;
  formatEvent(event: TraceEvent): string;
  deepEqual(a: unknown, b: unknown): boolean;
}

/** Each function runs a program with the given class as its `Cluster`, and resolves when the program has ended. */
export interface ForkPrograms {
  reference(): Promise<unknown>;
  original(Cluster: ForkEngine['Cluster']): Promise<unknown>;
  edited(Cluster: ForkEngine['Cluster']): Promise<unknown>;
}

export interface ForkRequest {
  /** The last event that comes from the unedited program. The edited program takes over after it. */
  readonly position: number;
  /** The terminal's commands from after the program's end, which the fork repeats. */
  readonly commands: readonly TypedCommand[];
}

/** Tells the reader why a run can't fork there. The page then runs the edited program from the start. */
export class ForkRefused extends Error {
  override readonly name = 'ForkRefused';
}

/** Resolves when the edited program has ended. Rejects with what it threw, or with a ForkRefused. */
export async function fork(
  engine: ForkEngine,
  programs: ForkPrograms,
  { position, commands }: ForkRequest,
): Promise<void> {
  const { host } = engine;
  const unmute = mute(host);
  const reference = await runReference(host, programs, commands);
  const { cluster, options, release } = await holdOriginal(engine, programs);

  let refuse: (why: string) => void = () => {};
  const refused = new Promise<never>((_, reject) => {
    refuse = (why) => {
      suspendCluster(cluster);
      reject(new ForkRefused(why));
    };
  });
  let edited: ClusterOptions | undefined;
  const follow = ({ id }: TraceEvent): void => {
    if (id > position) return;
    const event = cluster.trace.event(id) as TraceEvent;
    const before = reference[id - 1];
    if (!before || engine.formatEvent(before) !== engine.formatEvent(event))
      refuse(`Your change affects what happens before this moment: ${formatMoment(event)}.`);
    else if (id === position && edited) cluster.useReaderCode(edited);
  };

  const program = programs.edited(
    withConstructor(engine, (editedOptions) => {
      if (edited) throw new ForkRefused('Your program creates more than one Cluster.');
      const different = findChangedOption(engine, options, editedOptions);
      if (different) {
        throw new ForkRefused(
          `You changed the cluster's \`${different}\`. While it runs, you can only replace hooks, plugins and faults.`,
        );
      }
      new engine.Cluster(editedOptions); // Invalid options get their usual error before anything runs.
      edited = editedOptions;
      unmute();
      release();
      host.clusterCreated(cluster);
      cluster.trace.subscribe(follow);
      return cluster;
    }),
  );
  await Promise.race([refused, program.finally(unmute)]);
  for (const command of commands) await Promise.race([refused, replayCommand(cluster, command)]);
  if (cluster.trace.length < position) {
    throw new ForkRefused(
      edited
        ? 'With your change, the program ends before this moment.'
        : "With your change, the program doesn't create a Cluster.",
    );
  }
}

/** Runs the unedited program and the commands, and returns their events. */
async function runReference(
  host: Host,
  programs: ForkPrograms,
  commands: readonly TypedCommand[],
): Promise<readonly TraceEvent[]> {
  const created: Cluster[] = [];
  host.clusterCreated = (cluster) => void created.push(cluster);
  await programs.reference().catch(ignore);
  const [cluster, another] = created;
  if (!cluster) throw new ForkRefused("The original program doesn't create a Cluster.");
  if (another)
    throw new ForkRefused("The program creates several Clusters, and this moment isn't in the last one.");
  for (const command of commands) await replayCommand(cluster, command);
  return cluster.trace.events;
}

interface Held {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  readonly release: () => void;
}

/** Returns the unedited program's new cluster. That program then waits forever. */
async function holdOriginal(engine: ForkEngine, programs: ForkPrograms): Promise<Held> {
  let held: Held | undefined;
  let ended = false;
  engine.host.clusterCreated = () => {};
  const program = programs.original(
    withConstructor(engine, (options) => {
      const cluster = new engine.Cluster(options);
      held = { cluster, options, release: suspendCluster(cluster) };
      return cluster;
    }),
  );
  void program.catch(ignore).finally(() => {
    ended = true;
  });
  while (!ended && !held) await engine.host.macrotask();
  await engine.host.macrotask(); // Lets the program get from `new Cluster` to its first await.
  if (!held) throw new ForkRefused("The original program doesn't create a Cluster.");
  return held;
}

/** The `Cluster` class with its constructor replaced. */
function withConstructor(
  { Cluster }: ForkEngine,
  make: (options: ClusterOptions) => Cluster,
): ForkEngine['Cluster'] {
  return new Proxy(Cluster, {
    construct: (_target, [options = {}]: [ClusterOptions?]) => make(options),
  });
}

/** The first option that differs, apart from hooks, plugins and faults. */
function findChangedOption(
  engine: ForkEngine,
  before: ClusterOptions,
  after: ClusterOptions,
): string | undefined {
  const [one, other] = [withoutReaderCode(before), withoutReaderCode(after)];
  return [...new Set([...Object.keys(one), ...Object.keys(other)])].find(
    (name) => !engine.deepEqual(one[name], other[name]),
  );
}

function withoutReaderCode(options: ClusterOptions): Readonly<Record<string, unknown>> {
  const { admission: _, authorizers: __, faults: ___, scheduler, controllers = [], ...rest } = options;
  const watches = controllers.map((controller) => ({ ...controller, reconcile: undefined }));
  return {
    ...rest,
    controllers: watches,
    ...(scheduler?.config !== undefined && { 'scheduler.config': scheduler.config }),
  };
}

const formatMoment = ({ at, actor, kind, data }: TraceEvent): string => {
  const { line } = data as { line?: string };
  return `${line === undefined ? `${actor}, ${kind},` : `\`${line}\``} at ${at / 1_000} ms`;
};

/** Swallows the unedited program's errors, which were already shown in its own run. */
function ignore(): void {}
