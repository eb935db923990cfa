/**
 * Inter-pod affinity and anti-affinity terms. They're parsed once per Pod.
 * Source: framework/types.go, `AffinityTerm`, 1.36.4.
 */

import type { PodAffinityTerm, WeightedPodAffinityTerm } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { type Labels, labelSelector, type Selector, selectsNothing } from '../../api/selectors.ts';
import type { ReadonlyPod } from './readonly-pod.ts';

/** One term of a Pod's affinity or anti-affinity. Source: framework/types.go, `AffinityTerm`. */
export interface AffinityTerm {
  readonly namespaces: ReadonlySet<string>;
  readonly namespaceSelector: Selector;
  readonly selector: Selector;
  readonly topologyKey: string;
  /** From 1 to 100 for a preferred term, and 0 for a required one. */
  readonly weight: number;
}

/** All of a Pod's affinity and anti-affinity terms for other Pods. */
export interface AffinityTerms {
  readonly requiredAffinity: readonly AffinityTerm[];
  readonly requiredAntiAffinity: readonly AffinityTerm[];
  readonly preferredAffinity: readonly AffinityTerm[];
  readonly preferredAntiAffinity: readonly AffinityTerm[];
}

const none: AffinityTerms = {
  requiredAffinity: [],
  requiredAntiAffinity: [],
  preferredAffinity: [],
  preferredAntiAffinity: [],
};

/** Parses a Pod's inter-pod affinity terms. By default, a term applies to the Pod's own namespace. */
export function affinityTermsOf(pod: ReadonlyPod): AffinityTerms {
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {};
  if (!podAffinity && !podAntiAffinity) return none;
  const required = (terms: readonly DeepReadonly<PodAffinityTerm>[] = []): AffinityTerm[] =>
    terms.map((term) => affinityTerm(pod, term, 0));
  const preferred = (terms: readonly DeepReadonly<WeightedPodAffinityTerm>[] = []): AffinityTerm[] =>
    terms.map(({ podAffinityTerm, weight }) => affinityTerm(pod, podAffinityTerm, weight));
  return {
    requiredAffinity: required(podAffinity?.requiredDuringSchedulingIgnoredDuringExecution),
    requiredAntiAffinity: required(podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution),
    preferredAffinity: preferred(podAffinity?.preferredDuringSchedulingIgnoredDuringExecution),
    preferredAntiAffinity: preferred(podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution),
  };
}

function affinityTerm(pod: ReadonlyPod, term: DeepReadonly<PodAffinityTerm>, weight: number): AffinityTerm {
  const named = term.namespaces ?? [];
  const usesPodNamespace = named.length === 0 && !term.namespaceSelector;
  return {
    namespaces: new Set(usesPodNamespace ? [pod.metadata.namespace ?? ''] : named),
    namespaceSelector: term.namespaceSelector ? labelSelector(term.namespaceSelector) : selectsNothing,
    selector: labelSelector(term.labelSelector),
    topologyKey: term.topologyKey,
    weight,
  };
}

/** Whether the term selects this Pod. `namespaceLabels` are the labels of the Pod's namespace. */
export const termMatches = (
  term: AffinityTerm,
  pod: ReadonlyPod,
  namespaceLabels: Labels | undefined,
): boolean =>
  (term.namespaces.has(pod.metadata.namespace ?? '') || term.namespaceSelector.matches(namespaceLabels)) &&
  term.selector.matches(pod.metadata.labels);
