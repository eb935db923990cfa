/** The `kubectl get` columns for Namespaces, Leases and ServiceAccounts. This file loads on demand. */

import type { Namespace, ServiceAccount } from '../../api/generated/core-v1.ts';
import type { KubeObject, MicroTime } from '../../api/object.ts';
import { ageColumn, column, nameColumn, table } from './columns.ts';

export interface Lease extends KubeObject {
  spec?: {
    holderIdentity?: string;
    leaseDurationSeconds?: number;
    acquireTime?: MicroTime;
    renewTime?: MicroTime;
    leaseTransitions?: number;
    strategy?: string;
    preferredHolder?: string;
  };
}

export const namespaceTable = table<Namespace>(
  nameColumn,
  column('Status', ({ status }) => status?.phase ?? ''),
  ageColumn,
);

export const leaseTable = table<Lease>(
  nameColumn,
  column('Holder', ({ spec }) => spec?.holderIdentity ?? ''),
  ageColumn,
);

export const serviceAccountTable = table<ServiceAccount>(nameColumn, ageColumn);
