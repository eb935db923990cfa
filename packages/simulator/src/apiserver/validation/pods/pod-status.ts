/** Validates an update of a Pod's status. Source: pkg/apis/core/validation/validation.go `ValidatePodStatusUpdate`. */

import type { Container, ContainerStatus, Pod, PodSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, qualifiedNameErrors } from '../../../api/validation/names.ts';
import { validateAnnotationsUpdate } from '../annotations.ts';
import { type Check, eachItem, type ValidateUpdate } from '../checks.ts';
import { addressErrors } from '../networking/ip-addresses.ts';
import { validateDeviceHealth, validateExtendedClaim } from './pod-device-status.ts';

const systemConditions = ['PodScheduled', 'Ready', 'Initialized'];

export const validateUpdate: ValidateUpdate<Pod> = (pod, old) => {
  const errors = new ErrorList();
  const { status, spec } = pod;
  validateAnnotationsUpdate(pod, old, errors);
  eachItem(status.conditions, 'status.conditions', ({ type = '', observedGeneration = 0 }, field) => {
    validateGeneration(observedGeneration, `${field}.observedGeneration`, errors);
    if (!systemConditions.includes(type)) errors.allInvalid(`${field}.Type`, type, qualifiedNameErrors(type));
  });
  const { nominatedNodeName: nominated = '' } = status;
  if (nominated && nominated !== old.status.nominatedNodeName) {
    const field = 'status.nominatedNodeName';
    errors.allInvalid(field, nominated, dnsSubdomainErrors(nominated));
    if (old.spec.nodeName) errors.forbidden(field, 'may not be set on pods that are already bound to a node');
  }
  validateGeneration(status.observedGeneration ?? 0, 'status.observedGeneration', errors);
  errors.immutable('status.qosClass', status.qosClass, old.status.qosClass);
  validateTransitions(status, old, 'containerStatuses', spec.containers, errors);
  validateTransitions(status, old, 'initContainerStatuses', spec.initContainers, errors);
  validateClaimStatuses(pod, errors);
  validateExtendedClaim(pod, errors);
  validateAddresses(status.podIPs, old.status.podIPs, 'status.podIPs', errors);
  const [first] = status.hostIPs ?? [];
  if (first && (status.hostIP ?? '') !== first.ip)
    errors.invalid('status.hostIPs[0].ip', first.ip, 'must be equal to `hostIP`');
  validateAddresses(status.hostIPs, old.status.hostIPs, 'status.hostIPs', errors);
  validateContainerUsers(pod, errors);
  validateDeviceHealth(pod, errors);
  return errors.causes;
};

function validateClaimStatuses({ spec, status }: DeepReadonly<Pod>, errors: ErrorList): void {
  status.resourceClaimStatuses?.forEach(({ name = '', resourceClaimName: claim }, i) => {
    const at = `status.resourceClaimStatuses[${i}]`;
    if (!spec.resourceClaims?.some((each) => each.name === name))
      errors.invalid(`${at}.name`, name, 'must match the name of an entry in `spec.resourceClaims`');
    if (claim !== undefined) errors.allInvalid(`${at}.resourceClaimName`, claim, dnsSubdomainErrors(claim));
  });
}

function validateContainerUsers({ spec, status }: DeepReadonly<Pod>, errors: ErrorList): void {
  for (const list of ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'] as const)
    eachItem(status[list], `status.${list}`, ({ user }, at) => {
      const field = `${at}.user.linux`;
      if (!user?.linux) return;
      if (spec.os?.name === 'windows') {
        errors.forbidden(field, 'cannot be set for a windows pod');
        return;
      }
      const { uid, gid, supplementalGroups = [] } = user.linux;
      const groups = supplementalGroups.map((id, j) => [`supplementalGroups[${j}]`, id] as const);
      for (const [name, id] of [...Object.entries({ uid, gid }), ...groups])
        errors.range(`${field}.${name}`, id, 0, 2_147_483_647);
    });
}

const validateGeneration: Check<number> = (value, field, errors) => {
  if (value < 0) errors.invalid(field, value, 'must be a non-negative integer');
};

/** Checks that a terminated container stays terminated, unless its restart policy restarts it. */
function validateTransitions(
  status: DeepReadonly<Pod['status']>,
  { status: old, spec }: DeepReadonly<Pod>,
  part: 'containerStatuses' | 'initContainerStatuses',
  containers: readonly DeepReadonly<Container>[] | undefined,
  errors: ErrorList,
): void {
  const all = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
  const restartsAll = all.some(({ restartPolicyRules }) =>
    restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers'),
  );
  if (restartsAll) return;
  eachItem(old[part], `status.${part}`, ({ name, state }, at) => {
    const ended = state?.terminated;
    const now = (status[part] as readonly DeepReadonly<ContainerStatus>[] | undefined)?.find(
      (each) => each.name === name,
    );
    if (!ended || !now || now.state?.terminated) return;
    const container = containers?.find((each) => each.name === name);
    if (container && shouldRestart(container, spec, ended.exitCode ?? 0)) return;
    errors.forbidden(`${at}.state`, 'may not be transitioned to non-terminated state');
  });
}

/**
 * Whether a container restarts after this exit code. Source: pkg/api/v1/pod/util.go `ContainerShouldRestart`.
 */
function shouldRestart(
  { restartPolicy, restartPolicyRules }: DeepReadonly<Container>,
  spec: DeepReadonly<PodSpec>,
  exitCode: number,
): boolean {
  const matches = restartPolicyRules?.some(({ exitCodes }) => {
    const listed = exitCodes?.values?.includes(exitCode) ?? false;
    return exitCodes && (exitCodes.operator === 'In' ? listed : !listed);
  });
  if (restartPolicy && matches) return true;
  const policy = restartPolicy ?? spec.restartPolicy;
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

type Addresses = readonly { readonly ip: string }[] | undefined;

/** Allows at most one IP of each family. An invalid IP may stay if the old status already had it. */
function validateAddresses(now: Addresses = [], before: Addresses, field: string, errors: ErrorList): void {
  eachItem(now, field, ({ ip }, at) => {
    if (!before?.some((old) => old.ip === ip)) errors.allInvalid(at, ip, addressErrors(ip));
  });
  if (now.length < 2) return;
  const invalidIndex = now.findIndex(({ ip }) => !/^([\d.]+|[\da-f.]*:[\da-f:.]*)$/i.test(ip));
  if (invalidIndex >= 0) {
    const message = `Internal error: failed to check for dual stack with error:invalid IP[${invalidIndex}]: ${now[invalidIndex]?.ip}`;
    errors.causes.push({ reason: 'InternalError', message, field });
  }
  const families = new Set(now.map(({ ip }) => ip.includes(':')));
  if (invalidIndex >= 0 || families.size < 2 || now.length > 2) {
    const shown = now.map(({ ip }) => ({ IP: ip }));
    errors.invalid(field, shown, 'may specify no more than one IP for each IP family');
  }
}
