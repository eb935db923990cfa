/**
 * Defines the resources for API Priority and Fairness, which limits concurrent requests to the API server.
 * Source: pkg/registry/flowcontrol, pkg/apis/flowcontrol/v1/defaults.go.
 */

import type { FlowSchema, PriorityLevelConfiguration } from '../../../api/generated/flowcontrol-v1.ts';
import type { Server } from '../../request/request-context.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { startConditionController } from '../kept-condition.ts';
import { resourceNames } from '../served-names.ts';
import {
  clearStatusAndInitGeneration,
  keepMetadata,
  keepStatusAndUpdateGeneration,
  statusSubresource,
} from '../spec-and-status.ts';

const DEFAULT_MATCHING_PRECEDENCE = 1_000;
const DEFAULT_CONCURRENCY_SHARES = 30;

export const flowSchemas: Resource<FlowSchema> = {
  ...resourceNames('flowcontrol.apiserver.k8s.io/v1', 'flowschemas'),
  defaults: ({ spec }) => {
    if (spec) spec.matchingPrecedence ||= DEFAULT_MATCHING_PRECEDENCE;
  },
  prepareForCreate: clearStatusAndInitGeneration,
  prepareForUpdate: keepStatusAndUpdateGeneration,
  confirm: async ({ server }) => maintainDanglingCondition(server),
  loadValidation: async () => (await import('../../validation/flow-control.ts')).flowSchema,
  ...table<FlowSchema>(
    nameColumn,
    column('PriorityLevel', ({ spec }) => spec?.priorityLevelConfiguration?.name ?? ''),
    column('MatchingPrecedence', ({ spec }) => spec?.matchingPrecedence ?? 0),
    column('DistinguisherMethod', ({ spec }) => spec?.distinguisherMethod?.type ?? '<none>'),
    ageColumn,
    column(
      'MissingPL',
      ({ status }) => status?.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
    ),
  ),
  subresources: statusSubresource({ prepareForUpdate: keepMetadata }),
};

export const priorityLevelConfigurations: Resource<PriorityLevelConfiguration> = {
  ...resourceNames('flowcontrol.apiserver.k8s.io/v1', 'prioritylevelconfigurations'),
  defaults: ({ spec }) => {
    if (spec?.exempt) spec.exempt = { nominalConcurrencyShares: 0, lendablePercent: 0, ...spec.exempt };
    if (!spec?.limited) return;
    spec.limited = {
      nominalConcurrencyShares: DEFAULT_CONCURRENCY_SHARES,
      lendablePercent: 0,
      ...spec.limited,
    };
    const { queuing } = spec.limited.limitResponse ?? {};
    if (!queuing) return;
    queuing.handSize ||= 8;
    queuing.queues ||= 64;
    queuing.queueLengthLimit ||= 50;
  },
  prepareForCreate: clearStatusAndInitGeneration,
  prepareForUpdate: keepStatusAndUpdateGeneration,
  loadValidation: async () => (await import('../../validation/flow-control.ts')).priorityLevel,
  ...table<PriorityLevelConfiguration>(
    nameColumn,
    column('Type', ({ spec }) => spec?.type ?? ''),
    column('NominalConcurrencyShares', ({ spec }) => spec?.limited?.nominalConcurrencyShares ?? '<none>'),
    column('Queues', ({ spec }) => spec?.limited?.limitResponse?.queuing?.queues ?? '<none>'),
    column('HandSize', ({ spec }) => spec?.limited?.limitResponse?.queuing?.handSize ?? '<none>'),
    column(
      'QueueLengthLimit',
      ({ spec }) => spec?.limited?.limitResponse?.queuing?.queueLengthLimit ?? '<none>',
    ),
    ageColumn,
  ),
  subresources: statusSubresource({ prepareForUpdate: keepMetadata }),
};

/**
 * Keeps each FlowSchema's `Dangling` condition up to date. It's true while the priority level is missing.
 * Source: k8s.io/apiserver/pkg/util/flowcontrol/apf_controller.go.
 */
function maintainDanglingCondition(server: Server): void {
  const { group, resource } = priorityLevelConfigurations;
  // This lookup is only for its side effect: it creates the built-in priority levels.
  server.lookup(group, resource, '', '');
  startConditionController<FlowSchema>(server, {
    resource: flowSchemas,
    inputs: [priorityLevelConfigurations],
    conditionOf({ spec }) {
      const name = spec?.priorityLevelConfiguration?.name ?? '';
      const exists = server.lookup(group, resource, '', name) !== undefined;
      return {
        type: 'Dangling',
        status: exists ? 'False' : 'True',
        reason: exists ? 'Found' : 'NotFound',
        message: `This FlowSchema references the PriorityLevelConfiguration object named "${name}" ${exists ? 'and it exists' : 'but there is no such object'}`,
      };
    },
  });
}
