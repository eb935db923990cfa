import type { Resource } from '../../resource.ts';
import type { Lease } from '../small-tables.ts';

/** Leases, which kubelets renew as their heartbeat. Source: pkg/registry/coordination/lease. */
export const leases: Resource<Lease> = {
  group: 'coordination.k8s.io',
  version: 'v1',
  resource: 'leases',
  kind: 'Lease',
  singular: 'lease',
  namespaced: true,
  allowUnconditionalUpdate: false,
  // Drop two fields that need the CoordinatedLeaderElection feature gate, which is off.
  canonicalize: ({ spec }) => {
    delete spec?.strategy;
    delete spec?.preferredHolder;
  },
  // Most Leases pass this quick check, so the full validation code rarely has to load.
  loadValidation: async ({ metadata, spec = {} }) => {
    const { leaseDurationSeconds = 1, leaseTransitions = 0 } = spec;
    return metadata.finalizers || leaseDurationSeconds < 1 || leaseTransitions < 0
      ? import('../../validation/lease.ts')
      : {};
  },
  loadTable: async () => (await import('../small-tables.ts')).leaseTable,
};
