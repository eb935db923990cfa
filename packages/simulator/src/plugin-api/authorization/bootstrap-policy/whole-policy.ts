/**
 * All built-in roles and bindings. A cluster starts with only a core subset. This file loads when a request
 * reads roles, or when that subset doesn't allow a request.
 */
import type { ClusterRole, PolicyRule, Role, RoleBinding } from '../../../api/types/rbac-v1.ts';
import { AGGREGATE, parseBootstrapPolicy } from './bootstrap-policy.ts';
import { policy } from './generated/policy.ts';

/**
 * Creates all built-in roles and bindings, with the RFC 3339 timestamp `created`. If `aggregated` is set,
 * also fills in the rules of admin, edit and view.
 */
export function wholeBootstrapPolicy(created: string, aggregated: boolean): (Role | RoleBinding)[] {
  const objects = parseBootstrapPolicy(policy, created);
  if (aggregated) aggregateRoles(objects);
  return objects;
}

/** Gives admin, edit and view the rules of the roles they select, as the aggregation controller does. */
function aggregateRoles(objects: readonly (Role | RoleBinding)[]): void {
  const roles = objects.filter(({ kind }) => kind === 'ClusterRole') as ClusterRole[];
  // The order matters, because edit includes view, and admin includes edit.
  for (const name of ['view', 'edit', 'admin']) {
    const role = roles.find(({ metadata }) => metadata.name === name) as ClusterRole;
    const parts = roles.filter((each) => each.metadata.labels?.[AGGREGATE + name] === 'true');
    const rules = parts.flatMap((part) => part.rules ?? []).map((rule) => JSON.stringify(rule));
    role.rules = [...new Set(rules)].map((rule) => JSON.parse(rule) as PolicyRule);
  }
}
