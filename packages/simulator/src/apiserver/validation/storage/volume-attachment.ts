/** Validates a VolumeAttachment. Source: pkg/apis/storage/validation `ValidateVolumeAttachment`. */

import type { DeepReadonly } from '../../../api/object.ts';
import type { VolumeAttachment } from '../../../api/types/storage-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors } from '../../../api/validation/names.ts';
import { goStruct } from '../../decoding/go-struct.ts';
import type { Validate, ValidateUpdate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { inlineVolumeErrors } from './persistent-volume.ts';

export const validate: Validate<VolumeAttachment> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata);
  const { attacher = '', nodeName = '', source } = spec ?? {};
  if (!attacher) errors.required('spec.attacher');
  else errors.allInvalid('spec.attacher', attacher, dnsSubdomainErrors(attacher.toLowerCase()));
  const { inlineVolumeSpec, persistentVolumeName } = source ?? {};
  const one = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
  if (!inlineVolumeSpec && persistentVolumeName === undefined) errors.required('spec.source', one);
  else if (inlineVolumeSpec && persistentVolumeName !== undefined) errors.forbidden('spec.source', one);
  else if (persistentVolumeName === '')
    errors.required('spec.source.persistentVolumeName', 'must specify non empty persistentVolumeName');
  else if (inlineVolumeSpec)
    errors.causes.push(...inlineVolumeErrors(inlineVolumeSpec, 'spec.source.inlineVolumeSpec'));
  errors.allInvalid('spec.nodeName', nodeName, dnsSubdomainErrors(nodeName));
  if (persistentVolumeName !== undefined)
    errors.allInvalid(
      'spec.source.persistentVolumeName',
      persistentVolumeName,
      dnsSubdomainErrors(persistentVolumeName),
    );
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<VolumeAttachment> = (object, old) => {
  const errors = new ErrorList();
  errors.immutable('spec', toGoSpec(object), toGoSpec(old));
  return [...validate(object), ...errors.causes];
};

/** Formats a spec for an error message, which uses the field names of the Go struct. */
const toGoSpec = ({ spec: { attacher, source, nodeName } }: DeepReadonly<VolumeAttachment>): object => ({
  Attacher: attacher,
  Source: {
    PersistentVolumeName: source?.persistentVolumeName ?? null,
    InlineVolumeSpec: source?.inlineVolumeSpec
      ? goStruct('PersistentVolumeSpec', source.inlineVolumeSpec)
      : null,
  },
  NodeName: nodeName,
});
