/** Starts etcd's Raft members on first use: by the `etcd` option, by `cluster.etcd`, or to stop a member. */
import type { EtcdControls } from '../etcd/members/controls.ts';
import type { Operator } from '../etcd/members/operator.ts';
import { runningMembers } from '../etcd/members/running.ts';
import { type EtcdOptions, resolveEtcdSettings } from '../etcd/members/settings.ts';
import type { Simulation } from '../sim/simulation.ts';
import { activeFaults } from './active-faults.ts';
import type { ClusterParts } from './parts.ts';

type EtcdParts = Pick<ClusterParts, 'sim' | 'trace' | 'etcd'>;

/** Starts etcd's members once, with the first call's options. Throws an Error if an option is wrong. */
export async function ensureEtcdOperator(parts: EtcdParts, options?: EtcdOptions): Promise<Operator> {
  const { sim, trace, etcd } = parts;
  const running = runningMembers(sim).operator;
  if (running) return running;
  const settings = resolveEtcdSettings(options);
  const { Operator } = await sim.load(() => import('../etcd/members/operator.ts'));
  const operator = new Operator(sim, trace, etcd, settings);
  runningMembers(sim).operator = operator;
  return operator;
}

export function etcdMemberNames(sim: Simulation): string[] {
  return [...(runningMembers(sim).operator?.members.cluster.members.keys() ?? ['etcd-1'])];
}

export async function controlEtcd(
  parts: EtcdParts,
  method: keyof EtcdControls,
  args: readonly unknown[],
): Promise<unknown> {
  const result = await (await ensureEtcdOperator(parts)).run(method, args);
  if (method === 'crash' || method === 'restart') {
    // Update the list of faults, which `cluster.start` and `cluster.stop` rely on.
    const component = String(args[0]);
    const faults = activeFaults(parts.sim);
    const others = faults.list.filter((fault) => !('component' in fault) || fault.component !== component);
    faults.list = method === 'crash' ? [...others, { component }] : others;
  }
  return result;
}
