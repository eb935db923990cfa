/** A schedule is a list of calls to `cluster.etcd`, each at its time. */
import { inspect } from 'node:util';
import type { EtcdControls, EtcdOptions } from '#engine';

type Method = Exclude<keyof EtcdControls, 'status'>;

export type Call = { [M in Method]: [method: M, ...args: Parameters<EtcdControls[M]>] }[Method];

export interface Step {
  /** In microseconds. */
  readonly at: number;
  readonly call: Call;
}

export interface Schedule {
  readonly seed: number;
  readonly etcd: EtcdOptions;
  readonly steps: readonly Step[];
}

/** After the last step, the cluster runs for this long. By then, every request has an answer. */
export const AFTERMATH = 6_000_000;

const code = (value: unknown): string => inspect(value, { breakLength: Infinity });

/** The schedule as a program for the book. Its cluster has no nodes, so etcd gets no other requests, and does the same. */
export function programOf({ seed, etcd, steps }: Schedule): string {
  const lines = steps.map(
    ({ at, call: [method, ...args] }) =>
      `await at('${at / 1_000}ms', '${method}', () => etcd.${method}(${args.map(code).join(', ')}));`,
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
await cluster.sleep('${AFTERMATH / 1e6}s');
display(await etcd.status());
`;
}

/** Leaves out steps for as long as the schedule still fails: big chunks first, and single steps in the end. */
export async function shrink(
  schedule: Schedule,
  fails: (schedule: Schedule) => boolean | Promise<boolean>,
): Promise<Schedule> {
  let { steps } = schedule;
  for (let size = Math.ceil(steps.length / 2); size > 0; ) {
    const { length } = steps;
    for (let start = length - size; start >= 0; start -= size) {
      const fewer = steps.toSpliced(start, size);
      if (await fails({ ...schedule, steps: fewer })) steps = fewer;
    }
    if (size > 1 || steps.length === length) size = Math.floor(size / 2);
  }
  return { ...schedule, steps };
}
