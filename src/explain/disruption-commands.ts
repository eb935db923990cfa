/** What a rollout, a drain and a node's loss do to a cluster. The rehearsal and the Playground share these. */
import type { KubeObject } from '#engine';
import type { Fleet } from './questions/fleet.ts';

export const targetOf = ({ kind, metadata: { name, namespace = 'default' } }: KubeObject): string =>
  `${kind.toLowerCase()}/${name}${namespace === 'default' ? '' : ` -n ${namespace}`}`;

export const rolloutCommand = (workload: KubeObject): string =>
  `kubectl rollout restart ${targetOf(workload)}`;

/** Each of a fleet's nodes gets this turn, without a pause. A node that can't be emptied ends the drain. */
export const drainTurn = (node: string): { empty(seconds: number): string; reopen: string } => ({
  empty: (seconds) =>
    `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --timeout ${seconds}s`,
  reopen: `kubectl uncordon ${node}`,
});

/** Does what the rehearsal's `cluster.stop` does. `fleet` has the Pods of one workload. */
export const nodeLossCommand = (fleet: Fleet): string => `minikube node stop ${busiestNode(fleet)}`;

/** The first of the nodes that have the most Pods. */
export function busiestNode({ nodes, pods }: Fleet): string {
  const load = (name: string): number =>
    pods.filter(({ node, state }) => node === name && state !== 'stopping').length;
  return nodes.map(({ name }) => name).sort((a, b) => load(b) - load(a))[0] ?? '';
}
