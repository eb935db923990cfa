/** Validates the device fields in a Pod's status. Source: pkg/apis/core/validation `ValidatePodStatusUpdate`. */

import type { Container, Pod, ResourceStatus } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors } from '../../../api/validation/names.ts';
import { type Check, eachItem, requireName } from '../checks.ts';

export function validateExtendedClaim({ spec, status }: DeepReadonly<Pod>, errors: ErrorList): void {
  if (!status.extendedResourceClaimStatus) return;
  const { requestMappings, resourceClaimName: claim } = status.extendedResourceClaimStatus;
  const field = 'status.extendedResourceClaimStatus';
  if (!requestMappings?.length)
    errors.required(`${field}.requestMappings`, 'at least one request mapping is required');
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  requestMappings?.forEach(({ containerName, resourceName, requestName }, i) => {
    const at = `${field}.requestMappings[${i}]`;
    const container = containers.find(({ name }) => name === containerName);
    if (!container) {
      const why = 'must match the name of an entry in spec.initContainers.name or spec.containers.name';
      errors.invalid(`${at}.containerName`, containerName, why);
    } else if (!container.resources?.requests?.[resourceName])
      errors.invalid(
        `${at}.resourceName`,
        resourceName,
        'must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests',
      );
    errors.allInvalid(`${field}.requestName`, requestName, dnsLabelErrors(requestName));
  });
  requireName(`${field}.resourceClaimName`, claim, dnsSubdomainErrors, errors);
}

export function validateDeviceHealth({ spec, status }: DeepReadonly<Pod>, errors: ErrorList): void {
  for (const [list, containers] of [
    ['containerStatuses', spec.containers],
    ['initContainerStatuses', spec.initContainers],
  ] as const)
    eachItem(status[list], `status.${list}`, ({ name, allocatedResourcesStatus = [] }, at) => {
      const container = containers?.find((each) => each.name === name);
      eachItem(allocatedResourcesStatus, `${at}.allocatedResourcesStatus`, (resource, field) => {
        if (container) validateName(resource.name, container, `${field}.name`, errors);
        validateHealth(resource, field, errors);
      });
    });
}

function validateName(
  name: string,
  { resources }: DeepReadonly<Container>,
  field: string,
  errors: ErrorList,
): void {
  const claims = resources?.claims?.map(
    (claim) => `claim:${claim.name}${claim.request ? `/${claim.request}` : ''}`,
  );
  if (claims?.includes(name) || resources?.requests?.[name]) return;
  const what = name.startsWith('claim:')
    ? "claims in a format 'claim:<claimName>/<request>' or 'claim:<claimName>' if request is empty"
    : 'requests';
  errors.invalid(field, name, `must match one of the container's resource ${what}`);
}

const validateHealth: Check<ResourceStatus> = ({ resources = [] }, field, errors) => {
  resources.forEach(({ health = '', message, resourceID }, i) => {
    const at = `${field}.resources[${i}]`;
    errors.oneOf(`${at}.health`, health, ['Healthy', 'Unhealthy', 'Unknown']);
    if (message === '') errors.required(`${at}.message`, 'must be non-empty if specified');
    if (resources.findIndex((each) => each.resourceID === resourceID) < i)
      errors.duplicate(`${at}.resourceID`, resourceID);
  });
};
