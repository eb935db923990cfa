/** Types of rbac.authorization.k8s.io/v1. Source: k8s.io/api/rbac/v1/types.go. */

import type { LabelSelector } from '../generated/core-v1.ts';
import type { KubeObject } from '../object.ts';

/**
 * Allows verbs on resources in certain API groups, or on non-resource paths. `resourceNames` limits it to certain
 * objects.
 */
export interface PolicyRule {
  verbs: readonly string[];
  apiGroups?: readonly string[];
  resources?: readonly string[];
  resourceNames?: readonly string[];
  nonResourceURLs?: readonly string[];
}

export interface Subject {
  kind: string;
  /** The API group of the subject's kind. Empty for a service account. */
  apiGroup?: string;
  name: string;
  /** A service account's namespace. Users and groups have none. */
  namespace?: string;
}

export interface RoleRef {
  apiGroup: string;
  kind: string;
  name: string;
}

export interface Role extends KubeObject {
  rules?: readonly PolicyRule[] | null;
}

export interface ClusterRole extends Role {
  /** A controller fills `rules` with the rules of all ClusterRoles that match these selectors. */
  aggregationRule?: { clusterRoleSelectors?: readonly LabelSelector[] };
}

/**
 * Grants a role's rules to subjects. A RoleBinding applies in its namespace, and a ClusterRoleBinding applies
 * everywhere.
 */
export interface RoleBinding extends KubeObject {
  subjects?: readonly Subject[];
  roleRef: RoleRef;
}
