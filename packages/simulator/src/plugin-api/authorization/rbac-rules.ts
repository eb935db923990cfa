/**
 * Finds the RBAC rules that apply to a user, and checks whether a rule allows a request.
 * Source: pkg/registry/rbac/validation/rule.go; plugin/pkg/auth/authorizer/rbac/rbac.go; pkg/apis/rbac/v1/evaluation_helpers.go.
 */

import type { ObjectLister } from '../../api/client/object-lister.ts';
import type { PolicyRule, Role, RoleBinding, RoleRef, Subject } from '../../api/types/rbac-v1.ts';
import type { AuthorizerAttributes } from './authorizer.ts';
import type { UserInfo } from './user-info.ts';

const GROUP = 'rbac.authorization.k8s.io';

/**
 * A rule, with the binding that grants it. If the binding's role doesn't exist, there's no rule, and the
 * `missing` field holds the reference to the role.
 */
export type GrantedRule =
  | { readonly rule: PolicyRule; readonly binding: RoleBinding; readonly subject: Subject }
  | { readonly missing: RoleRef };

/**
 * Yields a user's rules: first from ClusterRoleBindings, then from the RoleBindings in `namespace`. If
 * `namespace` is empty, only ClusterRoleBindings count.
 */
export function* rulesGranted(
  user: UserInfo,
  namespace: string,
  objects: ObjectLister,
): Generator<GrantedRule, void, undefined> {
  const bindings = [
    ...objects.list<RoleBinding>(GROUP, 'clusterrolebindings', ''),
    ...(namespace ? objects.list<RoleBinding>(GROUP, 'rolebindings', namespace) : []),
  ];
  for (const binding of bindings) {
    const bindingNamespace = binding.metadata.namespace ?? '';
    const subject = binding.subjects?.find((each) => appliesTo(each, user, bindingNamespace));
    if (!subject) continue;
    const role = findRole(binding.roleRef, bindingNamespace, objects);
    if (!role) yield { missing: binding.roleRef };
    for (const rule of role?.rules ?? []) yield { rule, binding, subject };
  }
}

/** Finds the role that a binding refers to. `namespace` is the binding's namespace. */
export function findRole(
  { kind, name }: RoleRef,
  namespace: string,
  objects: ObjectLister,
): Role | undefined {
  return kind === 'Role'
    ? objects.lookup<Role>(GROUP, 'roles', namespace, name)
    : objects.lookup<Role>(GROUP, 'clusterroles', '', name);
}

function appliesTo({ kind, name, namespace }: Subject, user: UserInfo, bindingNamespace: string): boolean {
  switch (kind) {
    case 'User':
      return user.name === name;
    case 'Group':
      return user.groups.includes(name);
    case 'ServiceAccount':
      return user.name === `system:serviceaccount:${namespace || bindingNamespace}:${name}`;
    default:
      return false;
  }
}

/** Whether a role's rule allows the request. Source: pkg/registry/rbac/validation, plugin/pkg/auth/authorizer/rbac. */
export function ruleAllows(
  { isResourceRequest, verb, group, resource, subresource, name, path }: AuthorizerAttributes,
  { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] }: PolicyRule,
): boolean {
  if (!has(verbs, verb)) return false;
  if (!isResourceRequest) return nonResourceURLs.some((url) => pathMatches(url, path));
  const asked = subresource ? `${resource}/${subresource}` : resource;
  return (
    has(apiGroups, group) &&
    (has(resources, asked) || (subresource !== '' && resources.includes(`*/${subresource}`))) &&
    (resourceNames.length === 0 || resourceNames.includes(name))
  );
}

const has = (list: readonly string[], value: string): boolean => list.includes(value) || list.includes('*');

const pathMatches = (url: string, path: string): boolean =>
  url === '*' || url === path || (url.endsWith('*') && path.startsWith(url.replace(/\*+$/, '')));
