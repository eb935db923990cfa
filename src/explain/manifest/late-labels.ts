/** Detects labels that an app may add to its own Pods at run time, as when a database marks its primary. */
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import type { Role, RoleBinding } from '@one-pod/simulator/api/types/rbac-v1.ts';
import { isLikelyTypo } from './near-names.ts';
import { findWellFormed, namespaceOf, type WorkloadTemplate } from './templates.ts';

/**
 * Returns the labels in `owner`'s selector that a workload's Pods lack, but could add at run time. Empty
 * unless the rest of the selector matches, and the manifest's RBAC rules let those Pods update Pods.
 */
export function findLateLabels(
  owner: KubeObject,
  selector: Readonly<Record<string, string>>,
  template: WorkloadTemplate,
  objects: readonly KubeObject[],
): [string, string][] {
  const keys = Object.keys(template.labels);
  const late = Object.entries(selector).filter(([key, value]) => template.labels[key] !== value);
  const isPlausible =
    template.namespace === namespaceOf(owner) &&
    late.length < Object.keys(selector).length &&
    late.every(([key]) => !keys.some((podKey) => podKey === key || isLikelyTypo(podKey, key)));
  return isPlausible && mayChangePods(template, objects) ? late : [];
}

const hasAny = (list: unknown, ...words: string[]): boolean =>
  Array.isArray(list) && [...words, '*'].some((word) => list.includes(word));

function mayChangePods({ spec, namespace }: WorkloadTemplate, objects: readonly KubeObject[]): boolean {
  const account = spec.serviceAccountName || spec.serviceAccount || 'default';
  const bindings = findWellFormed<RoleBinding>(objects, ({ kind }) => /^(?:Cluster)?RoleBinding$/.test(kind));
  return bindings.some(([binding]) => {
    const { subjects = [], roleRef } = binding;
    const bindsAccount = subjects.some(
      (each) => each.name === account && (each.namespace ?? namespaceOf(binding)) === namespace,
    );
    if (!bindsAccount || !roleRef) return false;
    const [role] =
      findWellFormed<Role>(objects, String(roleRef.kind)).find(
        ([each]) => each.metadata.name === roleRef.name,
      ) ?? [];
    if (!role) return ['edit', 'admin', 'cluster-admin'].includes(roleRef.name);
    return role.rules?.some(
      ({ resources, verbs }) => hasAny(resources, 'pods') && hasAny(verbs, 'patch', 'update'),
    );
  });
}
