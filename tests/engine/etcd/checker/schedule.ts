/** Defines, prints and shrinks schedules. A schedule is a list of timed calls to `cluster.etcd`. */
import { inspect } from 'node:util';
import type { EtcdControls, EtcdOptions } from '#engine';

type Method = Exclude<keyof EtcdControls, 'status'>;

export type Call = { [M in Method]: [method: M, ...args: Parameters<EtcdControls[M]>] }[Method];

export interface Step {
  /** The time of the call, in microseconds. */
  readonly at: number;
  readonly call: Call;
}

export interface Schedule {
  readonly seed: number;
  readonly etcd: EtcdOptions;
  readonly steps: readonly Step[];
}

/** How long to keep running after the last step, in microseconds, so that every request completes. */
export const SETTLE_MICROS = 6_000_000;

const formatValue = (value: unknown): string => inspect(value, { breakLength: Infinity });

/**
 * Returns a program that replays the schedule in the book. Its cluster has no nodes, so etcd gets no other
 * requests, and behaves exactly as in the original run.
 */
export function generateProgram({ seed, etcd, steps }: Schedule): string {
  const lines = steps.map(
    ({ at, call: [method, ...args] }) =>
      `await at('${at / 1_000}ms', '${method}', () => etcd.${method}(${args.map(formatValue).join(', ')}));`,
  );
  return `import { Cluster, display } from '#engine';

const cluster = new Cluster(${inspect({ seed, nodes: [], etcd })});
const { etcd } = cluster;

/** Makes a call without waiting for its answer. */
async function at(time: string, name: string, call: () => Promise<unknown>) {
  await cluster.until({ time });
  const show = (answer: unknown) => display(\`\${time} \${name}: \${answer ?? '-'}\`);
  call().then(show, (error) => show(error.message));
}

${lines.join('\n')}
await cluster.sleep('${SETTLE_MICROS / 1e6}s');
display(await etcd.status());
`;
}

/** Removes steps from a schedule for as long as it still fails. */
export async function shrink(
  schedule: Schedule,
  fails: (schedule: Schedule) => boolean | Promise<boolean>,
): Promise<Schedule> {
  for (const steps of shrinkCandidates(schedule.steps))
    if (await fails({ ...schedule, steps })) return shrink({ ...schedule, steps }, fails);
  return schedule;
}

/**
 * Yields shorter versions of `steps`. It first removes ranges, longest first, and then any two steps, such as
 * a crash and its restart.
 */
function* shrinkCandidates(steps: readonly Step[]): Generator<Step[]> {
  for (let size = steps.length >> 1; size > 0; size >>= 1)
    for (let start = steps.length - size; start >= 0; start -= size) yield steps.toSpliced(start, size);
  for (let first = 0; first < steps.length; first++)
    for (let second = first + 1; second < steps.length; second++) {
      yield steps.toSpliced(second, 1).toSpliced(first, 1);
      // Also try removing the range and moving the later steps earlier, since the failure may depend on
      // timing.
      const gap = (steps[second] as Step).at - (steps[first] as Step).at;
      yield [
        ...steps.slice(0, first),
        ...steps.slice(second).map(({ at, call }) => ({ at: at - gap, call })),
      ];
    }
}
