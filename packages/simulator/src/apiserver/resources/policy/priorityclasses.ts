import { forbidden } from '../../../api/status.ts';
import type { PriorityClass } from '../../../api/types/scheduling-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { initGeneration } from '../spec-and-status.ts';
import { systemPriorityClasses } from './system-priority-classes.ts';

/** Defines the PriorityClass resource. Source: pkg/registry/scheduling/priorityclass. */
export const priorityClasses: Resource<PriorityClass> = {
  ...resourceNames('scheduling.k8s.io/v1', 'priorityclasses'),
  defaults: (draft) => {
    draft.preemptionPolicy ??= 'PreemptLowerPriority';
  },
  prepareForCreate: initGeneration,
  loadValidation: () => import('../../validation/priority-class.ts'),
  validateDelete: (name) => {
    if (systemPriorityClasses.some((known) => known.metadata.name === name))
      throw forbidden(priorityClasses, name, 'this is a system priority class and cannot be deleted');
  },
  ...table<PriorityClass>(
    nameColumn,
    column('Value', ({ value }) => value, 'integer'),
    column('Global-Default', ({ globalDefault = false }) => globalDefault, 'boolean'),
    ageColumn,
    column('PreemptionPolicy', ({ preemptionPolicy = '' }) => preemptionPolicy),
  ),
};
