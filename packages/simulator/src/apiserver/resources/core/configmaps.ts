import type { ConfigMap } from '../../../api/generated/core-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

/** The ConfigMap resource. Source: pkg/registry/core/configmap. */
export const configMaps: Resource<ConfigMap> = {
  ...resourceNames('v1', 'configmaps'),
  loadValidation: () => import('../../validation/config-map.ts'),
  ...table<ConfigMap>(
    nameColumn,
    column(
      'Data',
      ({ data = {}, binaryData = {} }) => Object.keys(data).length + Object.keys(binaryData).length,
    ),
    ageColumn,
  ),
};
