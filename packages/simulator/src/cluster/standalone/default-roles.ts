/**
 * Restores anything missing from the default roles and bindings at startup, and keeps the user's additions.
 * Source: pkg/registry/rbac/rest/storage_rbac.go, component-helpers/auth/rbac/reconciliation, 1.36.4.
 */
import { deepEqual, type KubeObject } from '../../api/object.ts';
import type { ClusterRole, RoleBinding } from '../../api/types/rbac-v1.ts';
import type { ApiServer } from '../../apiserver/api-server.ts';
import { fillSystemMetadata } from '../../apiserver/endpoints/draft.ts';
import type { Resource } from '../../apiserver/resource.ts';
import { findKind } from '../../apiserver/resources/registry.ts';
import { wholeBootstrapPolicy } from '../../plugin-api/authorization/bootstrap-policy/whole-policy.ts';
import { rfc3339 } from '../../sim/time.ts';

type RoleOrBinding = KubeObject &
  Partial<Pick<ClusterRole, 'rules'> & Pick<RoleBinding, 'subjects' | 'roleRef'>>;

const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate';

export async function reconcileDefaultRoles(server: ApiServer): Promise<void> {
  const { sim, storage } = server;
  for (const wanted of wholeBootstrapPolicy(rfc3339(sim.now), false)) {
    const resource = findKind(wanted.apiVersion, wanted.kind) as Resource;
    const { namespace = '', name = '' } = wanted.metadata;
    const existing = storage.cached(resource, namespace, name);
    if (!existing)
      await storage.create(resource, { ...wanted, metadata: fillSystemMetadata(server, wanted.metadata) });
    else if (!deepEqual(mergeDefaults(existing, wanted), existing))
      await storage.update(resource, namespace, name, (current) => mergeDefaults(current, wanted));
  }
}

function mergeDefaults(existing: RoleOrBinding, wanted: RoleOrBinding): RoleOrBinding {
  const { metadata } = existing;
  if (metadata.annotations?.[AUTOUPDATE] === 'false') return existing;
  // If a binding's `roleRef` was changed, reset the binding, so that its subjects don't gain the default
  // role.
  const base = deepEqual(existing.roleRef, wanted.roleRef) ? existing : { ...wanted, metadata };
  return {
    ...base,
    metadata: {
      ...metadata,
      labels: { ...wanted.metadata.labels, ...metadata.labels },
      annotations: { ...wanted.metadata.annotations, ...metadata.annotations },
    },
    ...(wanted.rules && { rules: union(base.rules ?? [], wanted.rules) }),
    ...(wanted.subjects && { subjects: union(base.subjects ?? [], wanted.subjects) }),
  };
}

const union = <T>(existing: readonly T[], wanted: readonly T[]): T[] => [
  ...existing,
  ...wanted.filter((item) => !existing.some((other) => deepEqual(other, item))),
];
