/** Starts Raft when a cluster first needs it: for the option `etcd`, for `cluster.etcd`, or to stop a member. */
import type { Etcd } from '../etcd/etcd.ts';
import type { EtcdControls } from '../etcd/members/controls.ts';
import type { Operator } from '../etcd/members/operator.ts';
import { type EtcdOptions, settingsOf } from '../etcd/members/settings.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Trace } from '../trace/trace.ts';

interface EtcdParts {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly etcd: Etcd;
}

const runningOperator = (sim: Simulation): Operator | undefined =>
  sim.shared.get('etcd') as Operator | undefined;

/** Throws an Error if an option is wrong. Only the first call's options count. */
export async function etcdOperator(
  { sim, trace, etcd }: EtcdParts,
  options?: EtcdOptions,
): Promise<Operator> {
  const running = runningOperator(sim);
  if (running) return running;
  const settings = settingsOf(options);
  const { Operator } = await sim.load(() => import('../etcd/members/operator.ts'));
  const operator = new Operator(sim, trace, etcd, settings);
  sim.shared.set('etcd', operator);
  return operator;
}

export function etcdMemberNames(sim: Simulation): string[] {
  return [...(runningOperator(sim)?.members.cluster.members.keys() ?? ['etcd-1'])];
}

export async function controlEtcd(
  parts: EtcdParts,
  method: keyof EtcdControls,
  args: readonly unknown[],
): Promise<unknown> {
  const result = await (await etcdOperator(parts)).run(method, args);
  if (method === 'crash' || method === 'restart') {
    // `cluster.start` and `cluster.stop` go by the list of faults.
    const [component] = args;
    const faults = (parts.sim.shared.get('faults') ?? []) as readonly { readonly component?: unknown }[];
    const others = faults.filter((fault) => fault.component !== component);
    parts.sim.shared.set('faults', method === 'crash' ? [...others, { component }] : others);
  }
  return result;
}
