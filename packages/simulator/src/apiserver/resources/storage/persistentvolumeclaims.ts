import { formatAccessModes } from '../../../api/access-modes.ts';
import type { PersistentVolumeClaim } from '../../../api/generated/core-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table, wideColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { keepStatus, statusSubresource } from '../spec-and-status.ts';
import { storageClassNameOf } from './volume-claims.ts';

/** Defines the PersistentVolumeClaim resource. Source: pkg/registry/core/persistentvolumeclaim. */
export const persistentVolumeClaims: Resource<PersistentVolumeClaim> = {
  ...resourceNames('v1', 'persistentvolumeclaims'),
  returnsDeleted: true,
  defaults: (draft) => {
    draft.spec ??= {};
    draft.spec.resources ??= {};
    draft.spec.volumeMode ??= 'Filesystem';
    draft.status ??= {};
    draft.status.phase ??= 'Pending';
  },
  prepareForCreate: (draft) => {
    draft.status = {};
    normalizeDataSources(draft.spec ?? {});
  },
  asRead: (claim) => ({ ...(claim as PersistentVolumeClaim), status: { phase: 'Pending' } }),
  asCreated: (claim) => ({ ...(claim as PersistentVolumeClaim), status: {} }),
  prepareForUpdate: (draft, old) => {
    keepStatus(draft, old);
    normalizeDataSources(draft.spec ?? {});
  },
  loadValidation: () => import('../../validation/storage/persistent-volume-claim.ts'),
  ...table<PersistentVolumeClaim>(
    nameColumn,
    column('Status', ({ metadata, status }) =>
      metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
    ),
    column('Volume', ({ spec }) => spec?.volumeName ?? ''),
    column('Capacity', ({ spec, status }) => (spec?.volumeName ? (status?.capacity?.storage ?? '0') : '')),
    column('Access Modes', ({ spec, status }) =>
      spec?.volumeName ? formatAccessModes(status?.accessModes) : '',
    ),
    column('StorageClass', ({ metadata, spec }) =>
      storageClassNameOf(metadata.annotations, spec?.storageClassName),
    ),
    column('VolumeAttributesClass', ({ spec }) => spec?.volumeAttributesClassName ?? '<unset>'),
    ageColumn,
    wideColumn('VolumeMode', ({ spec }) => spec?.volumeMode ?? '<unset>'),
  ),
  subresources: statusSubresource(),
};

const SNAPSHOT_API_GROUP = 'snapshot.storage.k8s.io';

/**
 * Keeps dataSource and dataSourceRef in sync. The older dataSource only supports claims and snapshots.
 * Source: pkg/api/persistentvolumeclaim `DropDisabledFields`, `NormalizeDataSources`.
 */
function normalizeDataSources(spec: NonNullable<PersistentVolumeClaim['spec']>): void {
  const { kind, apiGroup } = spec.dataSource ?? {};
  const isKnown =
    (kind === 'PersistentVolumeClaim' && !apiGroup) ||
    (kind === 'VolumeSnapshot' && apiGroup === SNAPSHOT_API_GROUP);
  if (spec.dataSourceRef?.namespace) delete spec.dataSourceRef;
  if (!isKnown && !spec.dataSourceRef) delete spec.dataSource;
  if (spec.dataSource) spec.dataSourceRef ??= { ...spec.dataSource };
  else if (spec.dataSourceRef) spec.dataSource = { ...spec.dataSourceRef };
}
