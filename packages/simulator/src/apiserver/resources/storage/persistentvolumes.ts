import { formatAccessModes } from '../../../api/access-modes.ts';
import type { PersistentVolume, Volume } from '../../../api/generated/core-v1.ts';
import { defaultVolumeSource } from '../../defaults/optional-fields.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table, wideColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { keepStatus, statusSubresource } from '../spec-and-status.ts';
import { storageClassNameOf } from './volume-claims.ts';

/** Defines the PersistentVolume resource. Source: pkg/registry/core/persistentvolume. */
export const persistentVolumes: Resource<PersistentVolume> = {
  ...resourceNames('v1', 'persistentvolumes'),
  returnsDeleted: true,
  defaults: (draft) => {
    draft.spec ??= {};
    draft.spec.persistentVolumeReclaimPolicy ||= 'Retain';
    draft.spec.volumeMode ??= 'Filesystem';
    defaultVolumeSource(draft.spec as Omit<Volume, 'name'>);
    draft.status ??= {};
    draft.status.phase ??= 'Pending';
  },
  prepareForCreate: (draft, now) => {
    draft.status = { phase: 'Pending', lastPhaseTransitionTime: now };
  },
  prepareForUpdate: keepStatus,
  loadValidation: () => import('../../validation/storage/persistent-volume.ts'),
  ...table<PersistentVolume>(
    nameColumn,
    column('Capacity', ({ spec }) => spec?.capacity?.storage ?? '0'),
    column('Access Modes', ({ spec }) => formatAccessModes(spec?.accessModes)),
    column('Reclaim Policy', ({ spec }) => spec?.persistentVolumeReclaimPolicy ?? ''),
    column('Status', ({ metadata, status }) =>
      metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
    ),
    column('Claim', ({ spec }) => (spec?.claimRef ? `${spec.claimRef.namespace}/${spec.claimRef.name}` : '')),
    column('StorageClass', ({ metadata, spec }) =>
      storageClassNameOf(metadata.annotations, spec?.storageClassName),
    ),
    column('VolumeAttributesClass', ({ spec }) => spec?.volumeAttributesClassName ?? '<unset>'),
    column('Reason', ({ status }) => status?.reason ?? ''),
    ageColumn,
    wideColumn('VolumeMode', ({ spec }) => spec?.volumeMode ?? '<unset>'),
  ),
  subresources: statusSubresource({
    prepareForUpdate: (draft, old) => {
      const { phase, lastPhaseTransitionTime } = old.status ?? {};
      draft.status ??= {};
      // While the phase stays the same, keep its old transition time unless the client sends a new one.
      if (draft.status.phase === phase && lastPhaseTransitionTime)
        draft.status.lastPhaseTransitionTime ??= lastPhaseTransitionTime;
    },
  }),
};
