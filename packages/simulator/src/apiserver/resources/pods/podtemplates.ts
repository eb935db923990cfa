import { deepEqual } from '../../../api/object.ts';
import { labelsText } from '../../../api/selector-text.ts';
import type { PodTemplate } from '../../../api/types/apps-v1.ts';
import type { Resource } from '../../resource.ts';
import { validateMetadata } from '../../validation/metadata.ts';
import { column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { initGeneration } from '../spec-and-status.ts';
import { defaultTemplate, formatContainers } from '../workloads/workloads.ts';

/** The PodTemplate resource. Source: pkg/registry/core/podtemplate. */
export const podTemplates: Resource<PodTemplate> = {
  ...resourceNames('v1', 'podtemplates'),
  returnsDeleted: true,
  defaults: (draft) => {
    draft.template ??= {};
    defaultTemplate(draft.template);
  },
  prepareForCreate: initGeneration,
  prepareForUpdate: ({ metadata, template }, old) => {
    if (!deepEqual(template, old.template)) metadata.generation = (old.metadata.generation ?? 0) + 1;
  },
  loadValidation: async () => {
    const { validateTemplate } = await import('../../validation/workloads/workload.ts');
    return {
      validate: ({ metadata, template = {} }) => [
        ...validateMetadata(metadata).causes,
        ...validateTemplate(template, 'template'),
      ],
      validateUpdate: ({ template = {} }) => validateTemplate(template, 'template'),
    };
  },
  ...table<PodTemplate>(
    nameColumn,
    column('Containers', ({ template }) => formatContainers(template, 'name')),
    column('Images', ({ template }) => formatContainers(template, 'image')),
    column('Pod Labels', ({ template }) => labelsText(template?.metadata?.labels)),
  ),
};
