/**
 * The roles and bindings that every cluster starts with. kube-apiserver creates them at startup.
 * Source: plugin/pkg/auth/authorizer/rbac/bootstrappolicy, pkg/registry/rbac/rest/storage_rbac.go.
 */
import { deepFreeze } from '../../../api/object.ts';
import type { ClusterRole, PolicyRule, Role, RoleBinding, Subject } from '../../../api/types/rbac-v1.ts';
import { type Micros, rfc3339 } from '../../../sim/time.ts';
import { corePolicy } from './generated/core-policy.ts';

const GROUP = 'rbac.authorization.k8s.io';
export const AGGREGATE: string = `${GROUP}/aggregate-to-`;

/**
 * Parses the compact text of a generated policy. A line with `=` starts a role, a line with `+` adds a
 * binding to that role, and any other line adds a rule.
 */
export function parseBootstrapPolicy(policy: string, created: string): (Role | RoleBinding)[] {
  const objects: (Role | RoleBinding)[] = [];
  let role = undefined as ClusterRole | undefined;
  for (const line of policy.split('\n')) {
    const [mark = '', ...parts] = line.split(' ');
    if (mark === '=') {
      role = newRole(parts, created);
      objects.push(role);
    } else if (mark === '+' && role) {
      objects.push(newBinding(role, parts, created));
    } else if (role) {
      role.rules = [...(role.rules ?? []), parseRule(line)];
    }
  }
  return objects;
}

const metadataOf = (name: string, namespace: string | undefined, created: string) => ({
  name,
  ...(namespace && { namespace }),
  creationTimestamp: created,
  labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' },
  annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'true' },
});

function newRole([name = '', ...marks]: readonly string[], created: string): ClusterRole {
  const namespace = marks.find((mark) => !/^[<>]/.test(mark));
  const labels = marks.filter((mark) => mark.startsWith('>')).map((mark) => AGGREGATE + mark.slice(1));
  const from = marks.find((mark) => mark.startsWith('<'))?.slice(1);
  const metadata = metadataOf(name, namespace, created);
  Object.assign(metadata.labels, Object.fromEntries(labels.map((label) => [label, 'true'])));
  return {
    apiVersion: `${GROUP}/v1`,
    kind: namespace ? 'Role' : 'ClusterRole',
    metadata,
    rules: null,
    ...(from && {
      aggregationRule: { clusterRoleSelectors: [{ matchLabels: { [AGGREGATE + from]: 'true' } }] },
    }),
  };
}

function newBinding(
  { kind, metadata: { name, namespace } }: Role,
  [binding = '', ...subjects]: readonly string[],
  created: string,
): RoleBinding {
  return {
    apiVersion: `${GROUP}/v1`,
    kind: `${kind}Binding`,
    metadata: metadataOf(binding, namespace, created),
    ...(subjects.length > 0 && { subjects: subjects.map(parseSubject) }),
    roleRef: { apiGroup: GROUP, kind, name: name as string },
  };
}

/** Parses a subject: `U=user`, `G=group` or `namespace/account`. */
function parseSubject(text: string): Subject {
  const [, kind, who = ''] = /^(?:([UG])=)?(.*)$/.exec(text) ?? [];
  if (kind) return { kind: kind === 'U' ? 'User' : 'Group', apiGroup: GROUP, name: who };
  const [namespace = '', name = ''] = who.split('/');
  return { kind: 'ServiceAccount', name, namespace };
}

/** Parses a rule such as `get,list apps deployments` (verbs, API groups, resources). */
function parseRule(line: string): PolicyRule {
  const [verbs = [], apiGroups = [], resources, resourceNames] = line
    .split(' ')
    .map((list) => list.split(','));
  return resources
    ? { verbs, apiGroups, resources, ...(resourceNames && { resourceNames }) }
    : { verbs, nonResourceURLs: apiGroups };
}

/** The roles and bindings of the cluster's own components. They're frozen, so all clusters share one copy. */
const coreBootstrapPolicy: readonly (Role | RoleBinding)[] = deepFreeze(
  parseBootstrapPolicy(corePolicy, rfc3339(0 as Micros)),
);

/**
 * Returns the built-in roles or bindings that are listed in generated/core-policy.ts.
 * `resource` is `clusterroles` or `clusterrolebindings`.
 */
export const coreObjects = (resource: string): readonly (Role | RoleBinding)[] =>
  byResource.get(resource) ?? [];

const byResource = new Map(
  ['ClusterRole', 'ClusterRoleBinding'].map((wanted) => [
    `${wanted.toLowerCase()}s`,
    coreBootstrapPolicy.filter(({ kind }) => kind === wanted),
  ]),
);

/** The rules that a built-in ClusterRole has when the cluster starts, before any edits. */
export const bootstrapRules = (clusterRole: string): readonly PolicyRule[] => {
  const roles = coreObjects('clusterroles') as readonly ClusterRole[];
  return roles.find(({ metadata }) => metadata.name === clusterRole)?.rules ?? [];
};
