/**
 * Stops users from granting permissions that they don't have, unless they may `escalate` or `bind`.
 * Source: pkg/registry/rbac/{escalation_check.go,role,rolebinding,validation};
 * k8s.io/component-helpers/auth/rbac/validation.
 */
import { goQuote } from '../../api/encoding/go-quote.ts';
import { type DeepReadonly, deepEqual, type KubeObject } from '../../api/object.ts';
import { forbidden, joinErrors, notFound, StatusError } from '../../api/status.ts';
import type { ClusterRole, PolicyRule, Role, RoleBinding } from '../../api/types/rbac-v1.ts';
import { findRole, rulesGranted } from '../../plugin-api/authorization/rbac-rules.ts';
import { buildPermissionCheck } from '../authorization.ts';
import type { RequestContext } from '../request/request-context.ts';

const GROUP = 'rbac.authorization.k8s.io';

/** Throws a 403 if the role contains permissions that the user doesn't have. */
export function confirmRole(
  context: RequestContext,
  role: DeepReadonly<Role>,
  old?: DeepReadonly<Role>,
): void {
  const { user, info } = context;
  if (user.groups.includes('system:masters') || onlyChangesGcFields(role, old)) return;
  if (isAllowed(context, 'escalate', info.resource, info.name)) return;
  confirmNoEscalation(context, role, role.rules ?? []);
  confirmAggregation(context, role, old);
}

const everything: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];

/**
 * Throws a 403 if the role has or had an aggregationRule, unless the user has every permission. Aggregation
 * could add any rule to the role.
 */
function confirmAggregation(
  context: RequestContext,
  role: DeepReadonly<ClusterRole>,
  old: DeepReadonly<ClusterRole> | undefined,
): void {
  if (![role, old].some((each) => each?.aggregationRule?.clusterRoleSelectors?.length)) return;
  try {
    confirmNoEscalation(context, role, everything);
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    const why = 'must have cluster-admin privileges to use the aggregationRule';
    throw forbidden({ group: GROUP, resource: 'clusterroles' }, role.metadata.name ?? '', why);
  }
}

/** Throws a 403 if the bound role has permissions that the user lacks, and a 404 if it doesn't exist. */
export function confirmBinding(
  context: RequestContext,
  binding: DeepReadonly<RoleBinding>,
  old?: DeepReadonly<RoleBinding>,
): void {
  const { user, info, server } = context;
  if (user.groups.includes('system:masters') || onlyChangesGcFields(binding, old)) return;
  const { roleRef } = binding;
  const bound = roleRef.kind === 'Role' ? 'roles' : 'clusterroles';
  if (isAllowed(context, 'bind', bound, roleRef.name)) return;
  const role = findRole(roleRef, info.namespace, server);
  if (!role) throw notFound({ group: GROUP, resource: info.resource }, roleRef.name);
  confirmNoEscalation(context, binding, role.rules ?? []);
}

/** Whether an update only changes ownerReferences and finalizers, which can't grant any permissions. */
function onlyChangesGcFields(object: DeepReadonly<KubeObject>, old?: DeepReadonly<KubeObject>): boolean {
  const rest = ({ metadata, ...others }: DeepReadonly<KubeObject>): unknown => {
    const { ownerReferences: _, finalizers: __, managedFields: ___, ...otherMetadata } = metadata;
    return { ...others, metadata: otherMetadata };
  };
  return old !== undefined && deepEqual(rest(object), rest(old));
}

function isAllowed(context: RequestContext, verb: string, resource: string, name: string): boolean {
  const { namespace } = context.info;
  const check = buildPermissionCheck(context.user, { verb, group: GROUP, namespace, resource, name });
  return context.server.authorize(check).decision === 'Allow';
}

function confirmNoEscalation(
  { user, info, server }: RequestContext,
  { metadata }: DeepReadonly<KubeObject>,
  rules: DeepReadonly<readonly PolicyRule[]>,
): void {
  const held: PolicyRule[] = [];
  const errors: string[] = [];
  for (const granted of rulesGranted(user, info.namespace, server)) {
    if ('missing' in granted)
      errors.push(notFound({ group: GROUP, resource: info.resource }, granted.missing.name).message);
    else held.push(granted.rule);
  }
  const missing = rules.flatMap(breakDownRule).filter((part) => !held.some((rule) => covers(rule, part)));
  if (missing.length === 0) return;
  const groups = user.groups.map(goQuote).join(' ');
  const lines = [...new Set(compactRules(missing).map(formatRule))].sort();
  const unresolved = errors.length > 0 ? `; resolution errors: [${joinErrors(errors)}]` : '';
  throw forbidden(
    { group: GROUP, resource: info.resource },
    metadata.name ?? '',
    `user ${goQuote(user.name)} (groups=[${groups}]) is attempting to grant RBAC permissions not currently held:\n${lines.join('\n')}${unresolved}`,
  );
}

/** Splits a rule into rules that each have one verb, and one resource and name or one URL. */
function breakDownRule(rule: DeepReadonly<PolicyRule>): PolicyRule[] {
  const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  const names = resourceNames.length > 0 ? resourceNames.map((name) => ({ resourceNames: [name] })) : [{}];
  return [
    ...apiGroups.flatMap((group) =>
      resources.flatMap((resource) =>
        verbs.flatMap((verb) =>
          names.map((name) => ({ apiGroups: [group], resources: [resource], verbs: [verb], ...name })),
        ),
      ),
    ),
    ...nonResourceURLs.flatMap((url) => verbs.map((verb) => ({ nonResourceURLs: [url], verbs: [verb] }))),
  ];
}

function covers(rule: PolicyRule, part: PolicyRule): boolean {
  const all = (held: readonly string[] = [], asked: readonly string[] = []): boolean =>
    held.includes('*') || asked.every((each) => held.includes(each));
  const names = rule.resourceNames ?? [];
  const named = part.resourceNames ?? [];
  const subresource = part.resources?.[0]?.split('/', 2)[1];
  return (
    all(rule.verbs, part.verbs) &&
    all(rule.apiGroups, part.apiGroups) &&
    (all(rule.resources, part.resources) ||
      (subresource !== undefined && rule.resources?.includes(`*/${subresource}`) === true)) &&
    (names.length === 0 || (named.length > 0 && named.every((name) => names.includes(name)))) &&
    (part.nonResourceURLs ?? []).every((url) =>
      rule.nonResourceURLs?.some(
        (held) => held === url || (held.endsWith('*') && url.startsWith(held.replace(/\*+$/, ''))),
      ),
    )
  );
}

/** Merges the rules for the same resource into one rule with all their verbs. */
function compactRules(parts: readonly PolicyRule[]): PolicyRule[] {
  const byResource = new Map<string, PolicyRule>();
  for (const part of parts.filter((each) => !each.nonResourceURLs)) {
    const key = JSON.stringify([part.apiGroups, part.resources, part.resourceNames]);
    const known = byResource.get(key);
    byResource.set(key, known ? { ...known, verbs: [...known.verbs, ...part.verbs] } : part);
  }
  return [...parts.filter((each) => each.nonResourceURLs), ...byResource.values()];
}

function formatRule({ apiGroups, resources, nonResourceURLs, resourceNames, verbs }: PolicyRule): string {
  const lists = {
    APIGroups: apiGroups,
    Resources: resources,
    NonResourceURLs: nonResourceURLs,
    ResourceNames: resourceNames,
    Verbs: verbs,
  };
  const filled = Object.entries(lists).filter(([, list]) => list?.length);
  return `{${filled.map(([name, list]) => `${name}:[${list?.map(goQuote).join(' ')}]`).join(', ')}}`;
}
