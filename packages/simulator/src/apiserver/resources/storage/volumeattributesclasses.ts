import type { VolumeAttributesClass } from '../../../api/types/volume-attributes-class-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

/** Defines the VolumeAttributesClass resource. Source: pkg/registry/storage/volumeattributesclass. */
export const volumeAttributesClasses: Resource<VolumeAttributesClass> = {
  ...resourceNames('storage.k8s.io/v1', 'volumeattributesclasses'),
  returnsDeleted: true,
  loadValidation: () => import('../../validation/storage/volume-attributes-class.ts'),
  ...table<VolumeAttributesClass>(
    nameColumn,
    column('DriverName', ({ driverName }) => driverName),
    ageColumn,
  ),
};
