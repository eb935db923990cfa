import type { Client } from './client.ts';
import { loop } from './loop.ts';
import { hasFinished, type KubeObject } from './objects.ts';

export interface Candidate {
  node: KubeObject;
  /** How many more Pods the node can take. */
  room: number;
}

type Schedule = (
  api: Client,
  pod: KubeObject,
  candidates: Candidate[],
) => Promise<void>;

/** Calls `schedule` for each Pod that has no node. */
export function keepScheduling(
  api: Client,
  schedule: Schedule,
): Promise<void> {
  const watches = { own: '/pods', other: '/nodes' };
  return loop(api, watches, async (pod) => {
    if (pod.spec?.nodeName) return;
    const pods = await api.list('/pods');
    const nodes = await api.list('/nodes');
    const candidates = nodes.map((node) => ({
      node,
      room: roomOn(node, pods),
    }));
    await schedule(api, pod, candidates);
  });
}

export function roomOn(
  node: KubeObject,
  pods: KubeObject[],
): number {
  const placed = pods.filter(
    (pod) =>
      pod.spec?.nodeName === node.metadata.name &&
      !hasFinished(pod),
  );
  const places = Number(node.status?.allocatable?.pods ?? 0);
  return places - placed.length;
}
