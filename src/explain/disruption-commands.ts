/**
 * The command lines for a rollout, a drain and the loss of a node. The rehearsal and the Playground share
 * them.
 */
import type { KubeObject } from '#engine';
import type { Fleet } from './questions/fleet.ts';

export const kubectlTargetOf = ({ kind, metadata: { name, namespace = 'default' } }: KubeObject): string =>
  `${kind.toLowerCase()}/${name}${namespace === 'default' ? '' : ` -n ${namespace}`}`;

export const rolloutCommand = (workload: KubeObject): string =>
  `kubectl rollout restart ${kubectlTargetOf(workload)}`;

/**
 * Returns the commands that drain and uncordon one node. Callers run them for each node in turn, without a
 * pause, and stop at a node that can't be drained.
 */
export const drainCommands = (node: string): { empty(seconds: number): string; reopen: string } => ({
  empty: (seconds) =>
    `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --timeout ${seconds}s`,
  reopen: `kubectl uncordon ${node}`,
});

/**
 * Returns the command that stops the node with the most Pods, like the rehearsal's `cluster.stop`. `fleet`
 * has the Pods of one workload.
 */
export const nodeLossCommand = (fleet: Fleet): string => `minikube node stop ${busiestNode(fleet)}`;

/** The first of the nodes that have the most Pods. */
export function busiestNode({ nodes, pods }: Fleet): string {
  const load = (name: string): number =>
    pods.filter(({ node, state }) => node === name && state !== 'stopping').length;
  return nodes.map(({ name }) => name).sort((a, b) => load(b) - load(a))[0] ?? '';
}
