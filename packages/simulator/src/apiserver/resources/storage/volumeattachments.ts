import type { Volume } from '../../../api/generated/core-v1.ts';
import type { VolumeAttachment } from '../../../api/types/storage-v1.ts';
import { defaultVolumeSource } from '../../defaults/optional-fields.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { keepMetadata, keepStatus, statusSubresource } from '../spec-and-status.ts';

/** Defines the VolumeAttachment resource. Source: pkg/registry/storage/volumeattachment. */
export const volumeAttachments: Resource<VolumeAttachment> = {
  ...resourceNames('storage.k8s.io/v1', 'volumeattachments'),
  returnsDeleted: true,
  allowUnconditionalUpdate: false,
  defaults: ({ spec }) => {
    const inline = spec?.source?.inlineVolumeSpec;
    if (inline) defaultVolumeSource(inline as Omit<Volume, 'name'>);
  },
  prepareForCreate: (draft) => {
    draft.status = { attached: false };
  },
  prepareForUpdate: keepStatus,
  loadValidation: () => import('../../validation/storage/volume-attachment.ts'),
  ...table<VolumeAttachment>(
    nameColumn,
    { ...nameColumn, name: 'Attacher', cell: ({ spec }) => spec.attacher },
    column('PV', ({ spec }) => spec.source.persistentVolumeName ?? ''),
    column('Node', ({ spec }) => spec.nodeName),
    column('Attached', ({ status }) => status?.attached ?? false, 'boolean'),
    ageColumn,
  ),
  subresources: statusSubresource({ prepareForUpdate: keepMetadata }),
};
