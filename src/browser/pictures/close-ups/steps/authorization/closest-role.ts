/** Why RBAC had no opinion: what's wrong with the binding that comes closest, as it was stored at the time. */
import type { KubeObject, ObjectLister, RoleBinding, UserInfo } from '#engine';
import { findRole, rulesGranted } from '../../../../../engine/plugin-api/authorization/rbac-rules.ts';
import type { Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';

export type ClosestRole =
  | { readonly flaw: 'no binding' }
  | { readonly flaw: 'other subject'; readonly subject: string }
  | { readonly flaw: 'no role'; readonly role: string }
  | { readonly flaw: 'other rules'; readonly role: string; readonly rule: string | undefined };

const isCustom = ({ metadata }: RoleBinding): boolean => !/^(?:system|kubeadm):/.test(metadata.name ?? '');

export function closestRole(run: Run, before: number, user: UserInfo, namespace: string): ClosestRole {
  const objects = listerOf(run, before);
  const own = [...rulesGranted(user, namespace, objects)]
    .flatMap((each) => ('rule' in each ? [each.binding] : []))
    .findLast(isCustom);
  const binding = own ?? objects.list<RoleBinding>('', 'rolebindings', namespace).findLast(isCustom);
  if (!binding) return { flaw: 'no binding' };
  const role = binding.roleRef.name;
  const found = findRole(binding.roleRef, binding.metadata.namespace ?? '', objects);
  if (!found) return { flaw: 'no role', role };
  if (!own) {
    const [subject] = binding.subjects ?? [];
    const where = subject?.namespace ? ` in ${subject.namespace}` : '';
    return { flaw: 'other subject', subject: subject ? subject.name + where : 'no one' };
  }
  const [rule, ...others] = found.rules ?? [];
  const words =
    rule && `${rule.verbs.join(', ')} ${(rule.resources ?? rule.nonResourceURLs ?? []).join(', ')}`;
  return { flaw: 'other rules', role, rule: others.length === 0 ? words : undefined };
}

const kinds: Readonly<Record<string, string>> = {
  roles: 'Role',
  rolebindings: 'RoleBinding',
  clusterroles: 'ClusterRole',
  clusterrolebindings: 'ClusterRoleBinding',
};

function listerOf(run: Run, before: number): ObjectLister {
  const stored = new Map(
    Object.entries(kinds).map(([plural, kind]) => [plural, objectsOf(run, kind, before)]),
  );
  const list = <T extends KubeObject>(_group: string, resource: string, namespace = ''): T[] =>
    (stored.get(resource) ?? []).filter(({ metadata }) => (metadata.namespace ?? '') === namespace) as T[];
  return {
    list,
    lookup: <T extends KubeObject>(group: string, resource: string, namespace: string, name: string) =>
      list<T>(group, resource, namespace).find(({ metadata }) => metadata.name === name),
  };
}
