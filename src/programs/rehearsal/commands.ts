/** The commands of a rollout and a drain, and the node that dies. The Playground's buttons use them, too. */
import type { KubeObject } from '#engine';
import type { Fleet } from '../questions/fleet.ts';

export const targetOf = ({ kind, metadata: { name, namespace = 'default' } }: KubeObject): string =>
  `${kind.toLowerCase()}/${name}${namespace === 'default' ? '' : ` -n ${namespace}`}`;

export const rolloutCommand = (workload: KubeObject): string =>
  `kubectl rollout restart ${targetOf(workload)}`;

export const drainCommand = (node: string, seconds: number): string =>
  `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --timeout ${seconds}s`;

/** The first of the nodes that have the most Pods. */
export function busiestNode({ nodes, pods }: Fleet): string {
  const load = (name: string): number =>
    pods.filter(({ node, state }) => node === name && state !== 'stopping').length;
  return nodes.map(({ name }) => name).sort((a, b) => load(b) - load(a))[0] ?? '';
}
