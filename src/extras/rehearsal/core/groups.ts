/**
 * Splits a manifest into groups of workloads that can affect each other. Each group gets a cluster of its own, because a
 * neighbor that's slow to stop holds up a drain, and that can hide an outage.
 */

import type { PodAffinityTerm, Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { labelSelector } from '@one-pod/simulator/api/selectors.ts';
import type { LabelSelector, PodDisruptionBudget } from '#engine';
import { findCustomPodOwner } from '../../../explain/manifest/custom-resources.ts';
import { isCustomResource } from '../../../explain/manifest/kinds.ts';
import { referencesOf, refersTo } from '../../../explain/manifest/references.ts';
import { ADDED_LABELS, selectedBy } from '../../../explain/manifest/service-mismatches.ts';
import {
  findWellFormed,
  namespaceOf,
  templatesOf,
  type WorkloadTemplate,
} from '../../../explain/manifest/templates.ts';
import { workloadKey } from '../../../explain/questions/fleet.ts';
import { type RehearsalPlan, refitNodes } from './plan.ts';
import { claimsOf } from './unlucky-node.ts';

/**
 * Kinds that can't affect the simulated Pods, so groups leave them out. whole-manifest.ts still applies them.
 */
const INERT_KINDS = /^(?:CustomResourceDefinition|(?:Cluster)?Role(?:Binding)?|Ingress)$/;

/** A plan for each group, in the manifest's order. The API server must have accepted the manifest. */
export function splitIntoGroups(plan: RehearsalPlan): RehearsalPlan[] {
  const { objects } = plan.manifest;
  const templates = templatesOf(objects);
  const covered = coveredWorkloads(plan, templates);
  const groups = new Map(templates.map(({ document }) => [document, new Set([document])]));
  for (const tied of [
    ...covered.values(),
    ...groupBySharedResource(templates),
    ...templates.map((each) => findPlacementPeers(each, templates)),
  ]) {
    const merged = new Set(tied.flatMap(({ document }) => [...(groups.get(document) ?? [])]));
    for (const document of merged) groups.set(document, merged);
  }

  const references = templates.map(referencesOf);
  // An admission policy can have any object as its parameter, so with one, `usersOf` excludes nothing.
  const hasPolicy = objects.some(({ kind }) => /AdmissionPolicy$/.test(kind));
  /** Returns the workloads that need an object, or undefined if the object belongs in every group. */
  const usersOf = (object: KubeObject): readonly WorkloadTemplate[] | undefined => {
    if (hasPolicy) return undefined;
    if (isCustomResource(object) || INERT_KINDS.test(object.kind)) return [];
    const users = templates.filter((_, index) => references[index]?.some((each) => refersTo(each, object)));
    // A PriorityClass and the ServiceAccount `default` can also apply to Pods that don't name them.
    const isImplied = object.kind === 'PriorityClass' || object.metadata.name === 'default';
    return users.length > 0 && !isImplied ? users : undefined;
  };
  const ofManifest = objects.map((object, document) => covered.get(document) ?? usersOf(object));
  const ofFit = plan.fit.objects.map(usersOf);
  return [...new Set(plan.subjects.flatMap(({ document }) => groups.get(document) ?? []))].map((group) => {
    const filterForGroup = <T>(all: readonly T[], users: typeof ofFit): T[] =>
      all.filter((_, index) => users[index]?.some(({ document }) => group.has(document)) ?? true);
    const groupObjects = filterForGroup(objects, ofManifest);
    const applied = groupObjects.map((object) => JSON.stringify(object)).join('\n');
    return refitNodes({
      ...plan,
      subjects: plan.subjects.filter(({ document }) => group.has(document)),
      applied: {
        ...plan.manifest,
        objects: groupObjects,
        origins: filterForGroup(plan.manifest.origins, ofManifest),
        applied,
        guesses: [],
      },
      fit: { ...plan.fit, objects: filterForGroup(plan.fit.objects, ofFit) },
    });
  });
}

/** Whether a selector can match a workload's Pods, once their controller has added its labels. */
function maySelect(selector: LabelSelector | undefined, { labels }: WorkloadTemplate): boolean {
  if (!selector) return false;
  return labelSelector({
    matchLabels: Object.fromEntries(
      Object.entries(selector.matchLabels ?? {}).filter(([key]) => !ADDED_LABELS.test(key)),
    ),
    matchExpressions: (selector.matchExpressions ?? []).filter(({ key }) => !ADDED_LABELS.test(key)),
  }).matches(labels);
}

/**
 * Maps the document index of each workload, autoscaler, Service, budget and quota to the workloads that it
 * applies to.
 */
function coveredWorkloads(
  { manifest: { objects }, subjects, mismatches }: RehearsalPlan,
  templates: readonly WorkloadTemplate[],
): Map<number, readonly WorkloadTemplate[]> {
  const covered = new Map<number, readonly WorkloadTemplate[]>(
    templates.map((each) => [each.document, [each]]),
  );
  const inSameNamespace = (object: KubeObject): WorkloadTemplate[] =>
    templates.filter(({ namespace }) => namespace === namespaceOf(object));
  for (const subject of subjects) if (subject.autoscaler) covered.set(subject.autoscaler[1], [subject]);
  for (const [quota, document] of findWellFormed(objects, 'ResourceQuota'))
    covered.set(document, inSameNamespace(quota));
  for (const [service, document] of findWellFormed<Service>(objects, 'Service')) {
    const { selector = {} } = service.spec ?? {};
    if (Object.keys(selector).length > 0) covered.set(document, selectedBy(service, selector, templates));
  }
  for (const [budget, document] of findWellFormed<PodDisruptionBudget>(objects, 'PodDisruptionBudget')) {
    const { selector } = budget.spec ?? {};
    const selected = inSameNamespace(budget).filter((each) => maySelect(selector, each));
    // Leave out a PodDisruptionBudget that selects nothing, so that every group gets it.
    if (selected.length > 0 || findCustomPodOwner(budget, selector?.matchLabels ?? {}, objects))
      covered.set(document, selected);
  }
  for (const { kind, workload, places } of mismatches)
    if (kind === 'not selected' && workload !== undefined)
      covered.set(places[0].document, covered.get(workload) ?? []);
  return covered;
}

/** Groups the workloads that have the same PersistentVolumeClaim, host port or name. */
function groupBySharedResource(templates: readonly WorkloadTemplate[]): WorkloadTemplate[][] {
  const users = new Map<string, WorkloadTemplate[]>();
  const claims = templates.flatMap(claimsOf);
  for (const template of templates) {
    const { workload, namespace, spec, containers } = template;
    const ports = containers
      .flatMap(({ container }) => container.ports ?? [])
      .flatMap(({ hostPort, containerPort }) => (spec.hostNetwork ? containerPort : hostPort || []));
    // A StatefulSet creates claims such as `data-db-0`, which another workload can name.
    const created = claims.filter((claim) =>
      workload.spec?.volumeClaimTemplates?.some(({ metadata }) =>
        claim.startsWith(`${metadata?.name}-${workload.metadata.name}-`),
      ),
    );
    const claimKeys = [...claimsOf(template), ...created].map((claim) => `${namespace}/${claim}`);
    for (const key of [workloadKey(workload), ...claimKeys, ...ports.map(String)])
      users.set(key, [...(users.get(key) ?? []), template]);
  }
  return [...users.values()];
}

/**
 * Returns a workload together with those that its affinity, anti-affinity or topology spread rules select.
 */
function findPlacementPeers(
  template: WorkloadTemplate,
  templates: readonly WorkloadTemplate[],
): WorkloadTemplate[] {
  const { affinity, topologySpreadConstraints = [] } = template.spec;
  const terms: PodAffinityTerm[] = [affinity?.podAffinity, affinity?.podAntiAffinity].flatMap((rules) => [
    ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map((each) => each.podAffinityTerm),
  ]);
  terms.push(...topologySpreadConstraints);
  const counts = (
    { labelSelector: selector, namespaces, namespaceSelector }: PodAffinityTerm,
    other: WorkloadTemplate,
  ): boolean =>
    maySelect(selector, other) &&
    (namespaceSelector !== undefined ||
      (namespaces?.length ? namespaces : [template.namespace]).includes(other.namespace));
  return templates.filter((other) => other === template || terms.some((term) => counts(term, other)));
}
