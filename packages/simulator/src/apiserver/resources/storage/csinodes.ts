import type { CSINode } from '../../../api/types/storage-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

/**
 * Defines the CSINode resource, which lists a node's CSI drivers and how many volumes each can attach.
 * Source: pkg/registry/storage/csinode.
 */
export const csiNodes: Resource<CSINode> = {
  ...resourceNames('storage.k8s.io/v1', 'csinodes'),
  returnsDeleted: true,
  allowUnconditionalUpdate: false,
  loadValidation: () => import('../../validation/storage/csi-node.ts'),
  ...table<CSINode>(
    nameColumn,
    column('Drivers', ({ spec }) => spec?.drivers?.length ?? 0, 'integer'),
    ageColumn,
  ),
};
