import type { APIService } from '../../../api/generated/apiregistration-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { startConditionController } from '../kept-condition.ts';
import { endpointSlices } from '../networking/endpointslices.ts';
import { services } from '../networking/services.ts';
import { resourceNames } from '../served-names.ts';
import { keepMetadata, keepStatus, statusSubresource } from '../spec-and-status.ts';
import { availability, isBehindService } from './apiservice-availability.ts';

/** The APIService resource. Source: kube-aggregator pkg/registry/apiservice. */
export const apiServices: Resource<APIService> = {
  ...resourceNames('apiregistration.k8s.io/v1', 'apiservices'),
  defaults: ({ spec }) => {
    if (spec?.service) spec.service.port ??= 443;
  },
  prepareForCreate: (draft, now) => {
    const message = 'Local APIServices are always available';
    const local = { type: 'Available', status: 'True', lastTransitionTime: now, reason: 'Local', message };
    draft.status = draft.spec?.service ? {} : { conditions: [local] };
  },
  prepareForUpdate: keepStatus,
  confirm: async ({ server }, written) => {
    if (!isBehindService(written)) return;
    startConditionController<APIService>(server, {
      resource: apiServices,
      inputs: [services, endpointSlices],
      conditionOf: (each) => availability(server, each),
    });
  },
  loadValidation: () => import('../../validation/extensions/api-service.ts'),
  ...table<APIService>(
    nameColumn,
    column('Service', ({ spec }) =>
      spec?.service ? `${spec.service.namespace}/${spec.service.name}` : 'Local',
    ),
    column('Available', availableText),
    ageColumn,
  ),
  subresources: statusSubresource({ prepareForUpdate: keepMetadata }),
};

function availableText(apiService: DeepReadonly<APIService>): string {
  const { status, reason } = apiService.status?.conditions?.find(({ type }) => type === 'Available') ?? {};
  return status === 'True' ? 'True' : `${status ?? 'Unknown'}${reason ? ` (${reason})` : ''}`;
}
