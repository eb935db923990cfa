import type { RuntimeClass } from '../../../api/generated/node-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

/** Defines the RuntimeClass resource. Source: pkg/registry/node/runtimeclass. */
export const runtimeClasses: Resource<RuntimeClass> = {
  ...resourceNames('node.k8s.io/v1', 'runtimeclasses'),
  allowUnconditionalUpdate: false,
  loadValidation: () => import('../../validation/runtime-class.ts'),
  ...table<RuntimeClass>(
    nameColumn,
    column('Handler', ({ handler }) => handler),
    ageColumn,
  ),
};
