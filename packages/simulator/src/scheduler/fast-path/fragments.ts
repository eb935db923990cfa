/**
 * Cache keys for the built-in plugins' Filter and Score results. A key is called a fragment because it holds
 * only the part of a Pod that the plugin reads, such as the tolerations.
 * A plugin or extension point that isn't listed here is never cached.
 *
 * A fragment must include every field that its plugin reads. To check that,
 * tests/scheduler/fast-path.test.ts compares runs with and without the cache.
 */

import { hostPortsOf, podInfoOf } from '../../plugin-api/scheduling/node-info.ts';
import { type Requests, scoredPodRequests } from '../../plugin-api/scheduling/pod-requests.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { Snapshot } from '../cache/snapshot.ts';

export type Fragment = (pod: ReadonlyPod, snapshot: Snapshot) => string;

export interface Fragments {
  readonly filter?: Fragment;
  readonly score?: Fragment;
  /** True if duplicate scores don't affect NormalizeScore, so [5, 9] can replace [5, 5, 9]. */
  readonly normalizesByValue?: true;
}

const nothing: Fragment = () => '';
const json = (value: unknown): string => JSON.stringify(value) ?? '';
const amounts = (requests: Requests): string => json([...requests]);

const tolerations: Fragment = ({ spec }) => json(spec.tolerations);
const nodeAffinity: Fragment = ({ spec }) => json([spec.nodeSelector, spec.affinity?.nodeAffinity]);
const requests: Fragment = (pod) => amounts(podInfoOf(pod).requests);

/** The cache key for ImageLocality's score. `imagesVersion` goes up when a node gains or loses an image. */
const images: Fragment = ({ spec }, { imagesVersion }) =>
  json([
    imagesVersion,
    (spec.initContainers ?? []).map(({ image }) => image),
    spec.containers.map(({ image }) => image),
    (spec.volumes ?? []).map(({ image }) => image?.reference),
  ]);

export const fragmentsOf: Readonly<Record<string, Fragments>> = {
  NodeUnschedulable: { filter: tolerations },
  NodeName: { filter: ({ spec }) => spec.nodeName ?? '' },
  TaintToleration: { filter: tolerations, score: tolerations, normalizesByValue: true },
  NodeAffinity: { filter: nodeAffinity, score: nodeAffinity, normalizesByValue: true },
  NodePorts: { filter: (pod) => json(hostPortsOf(pod)) },
  NodeResourcesFit: { filter: requests, score: (pod) => amounts(scoredPodRequests(pod)) },
  NodeResourcesBalancedAllocation: { score: requests },
  ImageLocality: { score: images },
  DynamicResources: { score: nothing, normalizesByValue: true },
  InterPodAffinity: { normalizesByValue: true },
};
