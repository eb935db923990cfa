import { labelsText } from '../../../api/selector-text.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import type { DaemonSet } from '../../../api/types/daemonsets-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, selectorCell, table, wideColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { keepStatusAndUpdateGeneration, statusSubresource } from '../spec-and-status.ts';
import { containerColumns, defaultTemplate } from './workloads.ts';

/** The annotation that counts changes to the Pod template. Source: pkg/apis/apps/v1/conversion.go. */
const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation';

/** Defines the DaemonSet resource. Source: pkg/registry/apps/daemonset, pkg/apis/apps/v1/defaults.go. */
export const daemonSets: Resource<DaemonSet> = {
  ...resourceNames('apps/v1', 'daemonsets'),
  defaults: (draft) => {
    draft.spec ??= { template: {} };
    const { spec } = draft;
    spec.template ??= {};
    defaultTemplate(spec.template);
    spec.updateStrategy = { ...spec.updateStrategy, type: spec.updateStrategy?.type || 'RollingUpdate' };
    if (spec.updateStrategy.type === 'RollingUpdate')
      spec.updateStrategy.rollingUpdate = {
        maxUnavailable: 1,
        maxSurge: 0,
        ...spec.updateStrategy.rollingUpdate,
      };
    spec.revisionHistoryLimit ??= 10;
    draft.metadata.annotations = { [TEMPLATE_GENERATION]: '0', ...draft.metadata.annotations };
  },
  prepareForCreate: (draft) => {
    draft.metadata.generation = 1;
    draft.metadata.annotations = {
      ...draft.metadata.annotations,
      [TEMPLATE_GENERATION]: String(Number(draft.metadata.annotations?.[TEMPLATE_GENERATION]) || 1),
    };
    delete draft.status;
  },
  prepareForUpdate: (draft, old) => {
    keepStatusAndUpdateGeneration(draft, old);
    const count = Number(old.metadata.annotations?.[TEMPLATE_GENERATION] ?? 1);
    const changed = !semanticEqual(draft.spec?.template, old.spec?.template);
    draft.metadata.annotations = {
      ...draft.metadata.annotations,
      [TEMPLATE_GENERATION]: String(changed ? count + 1 : count),
    };
  },
  loadValidation: () => import('../../validation/workloads/daemon-set.ts'),
  ...table<DaemonSet>(
    nameColumn,
    column('Desired', ({ status }) => status?.desiredNumberScheduled ?? 0, 'integer'),
    column('Current', ({ status }) => status?.currentNumberScheduled ?? 0, 'integer'),
    column('Ready', ({ status }) => status?.numberReady ?? 0, 'integer'),
    column('Up-to-date', ({ status }) => status?.updatedNumberScheduled ?? 0, 'integer'),
    column('Available', ({ status }) => status?.numberAvailable ?? 0, 'integer'),
    column('Node Selector', ({ spec }) => labelsText(spec?.template?.spec?.nodeSelector)),
    ageColumn,
    ...containerColumns,
    wideColumn('Selector', ({ spec }) => selectorCell(spec?.selector)),
  ),
  subresources: statusSubresource(),
};
