/** Validates the Pod fields that few Pods set. Source: pkg/apis/core/validation/validation.go `ValidatePodSpec`. */

import type { HostAlias, PodSpec, TopologySpreadConstraint } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, qualifiedNameErrors } from '../../../api/validation/names.ts';
import { dnsSearchErrors } from '../../../api/validation/text-formats.ts';
import { eachItem, requireUnique } from '../checks.ts';
import { addressErrors } from '../networking/ip-addresses.ts';
import { validateLabelKeys, validateSelector } from './affinity.ts';
import { validateOs } from './pod-os.ts';
import { validateResources } from './resources.ts';
import { visitContainers } from './visit-containers.ts';

const spreadActions = ['DoNotSchedule', 'ScheduleAnyway'];
const NAMESERVERS_MAX = 3;
const SEARCHES_MAX = 32;
const SEARCH_CHARACTERS_MAX = 2_048;
const HOSTNAME_CHARACTERS_MAX = 64;

export function validateGates(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  eachItem(spec.readinessGates, 'spec.readinessGates', ({ conditionType = '' }, at) => {
    errors.allInvalid(`${at}.conditionType`, conditionType, qualifiedNameErrors(conditionType));
  });
  const gates = new Set<string>();
  eachItem(spec.schedulingGates, 'spec.schedulingGates', ({ name = '' }, at) => {
    errors.allInvalid(at, name, qualifiedNameErrors(name));
    requireUnique(at, name, gates, errors);
  });
}

/**
 * Rejects host namespaces and volume devices in a Pod with `hostUsers: false`. Source: `validateHostUsers`.
 */
export function validateHostUsers(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const why = 'when `hostUsers` is false';
  if (spec.hostNetwork) errors.forbidden('spec.hostNetwork', why);
  if (spec.hostPID) errors.forbidden('spec.HostPID', why);
  if (spec.hostIPC) errors.forbidden('spec.HostIPC', why);
  visitContainers(spec, ({ volumeDevices }, path) => {
    if (volumeDevices?.length) errors.forbidden(`${path}.volumeDevices`, why);
  });
}

export function validateDns({ dnsPolicy, dnsConfig }: DeepReadonly<PodSpec>, errors: ErrorList): void {
  if (dnsPolicy === 'None') {
    if (!dnsConfig)
      return errors.required('spec.dnsConfig', 'must provide `dnsConfig` when `dnsPolicy` is None');
    if (!dnsConfig.nameservers?.length) {
      const why = 'must provide at least one DNS nameserver when `dnsPolicy` is None';
      return errors.required('spec.dnsConfig.nameservers', why);
    }
  }
  const { nameservers = [], searches = [] } = dnsConfig ?? {};
  if (nameservers.length > NAMESERVERS_MAX) {
    const why = `must not have more than ${NAMESERVERS_MAX} nameservers`;
    errors.invalid('spec.dnsConfig.nameservers', nameservers, why);
  }
  eachItem(nameservers, 'spec.dnsConfig.nameservers', (server, at) =>
    errors.allInvalid(at, server, addressErrors(server)),
  );
  const tooMany = (what: string): void =>
    errors.invalid('spec.dnsConfig.searches', searches, `must not have more than ${what}`);
  if (searches.length > SEARCHES_MAX) tooMany(`${SEARCHES_MAX} search paths`);
  if (searches.join(' ').length > SEARCH_CHARACTERS_MAX)
    tooMany(`${SEARCH_CHARACTERS_MAX} characters (including spaces) in the search list`);
  eachItem(searches, 'spec.dnsConfig.searches', (search, at) => {
    if (search === '.') return;
    const bare = search.replace(/\.$/, '');
    errors.allInvalid(at, bare, dnsSearchErrors(bare));
  });
  eachItem(dnsConfig?.options, 'spec.dnsConfig.options', ({ name }, at) => {
    if (!name) errors.required(at, 'must not be empty');
  });
}

/** Validates the fields that are checked last, such as host aliases, class names, overhead and OS. */
export function validateRemainingFields(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const { hostAliases = [], priorityClassName, runtimeClassName, preemptionPolicy, overhead } = spec;
  validateHostAliases(hostAliases, errors);
  if (priorityClassName)
    errors.allInvalid('spec.priorityClassName', priorityClassName, dnsSubdomainErrors(priorityClassName));
  if (runtimeClassName !== undefined)
    errors.allInvalid('spec.runtimeClassName', runtimeClassName, dnsSubdomainErrors(runtimeClassName));
  if (preemptionPolicy?.length === 0) errors.required('spec.preemptionPolicy');
  else errors.oneOf('spec.preemptionPolicy', preemptionPolicy, ['PreemptLowerPriority', 'Never']);
  if (overhead) validateResources({ limits: overhead }, 'spec.overhead', new Set(), errors);
  if (spec.os) validateOs(spec, errors);
  visitContainers(spec, ({ env }, path) => {
    eachItem(env, `${path}.env`, ({ valueFrom }, at) => {
      const name = valueFrom?.fileKeyRef?.volumeName;
      if (name === undefined) return;
      const field = `${at}.valueFrom.fileKeyRef.volumeName`;
      const volume = spec.volumes?.findLast((each) => each.name === name);
      if (!volume) errors.notFound(field, name);
      else if (!volume.emptyDir) errors.invalid(field, name, 'referenced volume must be of type emptyDir');
    });
  });
}

function validateHostAliases(aliases: readonly DeepReadonly<HostAlias>[], errors: ErrorList): void {
  eachItem(aliases, 'spec.hostAliases', ({ ip = '', hostnames }, at) => {
    errors.allInvalid(`${at}.ip`, ip, addressErrors(ip));
    eachItem(hostnames, `${at}.hostnames`, (hostname, path) =>
      errors.allInvalid(path, hostname, dnsSubdomainErrors(hostname)),
    );
  });
}

export function validateSpread(
  constraints: readonly DeepReadonly<TopologySpreadConstraint>[],
  errors: ErrorList,
): void {
  constraints.forEach((constraint, i) => {
    const { maxSkew = 0, topologyKey = '', whenUnsatisfiable = '', minDomains, labelSelector } = constraint;
    const at = `spec.topologySpreadConstraints[${i}]`;
    if (maxSkew <= 0) errors.invalid(`${at}.maxSkew`, maxSkew, 'must be greater than zero');
    if (!topologyKey) errors.required(`${at}.topologyKey`, 'can not be empty');
    errors.oneOf(`${at}.whenUnsatisfiable`, whenUnsatisfiable, spreadActions);
    const repeats = constraints
      .slice(i + 1)
      .some((other) => other.topologyKey === topologyKey && other.whenUnsatisfiable === whenUnsatisfiable);
    if (repeats) {
      errors.duplicate(`${at}.{topologyKey, whenUnsatisfiable}`, `{${topologyKey}, ${whenUnsatisfiable}}`);
    }
    if (minDomains !== undefined) {
      if (minDomains <= 0) errors.invalid(`${at}.minDomains`, minDomains, 'must be greater than zero');
      if (whenUnsatisfiable !== 'DoNotSchedule') {
        const why = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${whenUnsatisfiable}`;
        errors.invalid(`${at}.minDomains`, minDomains, why);
      }
    }
    for (const key of ['nodeAffinityPolicy', 'nodeTaintsPolicy'] as const)
      errors.oneOf(`${at}.${key}`, constraint[key], ['Honor', 'Ignore']);
    validateLabelKeys(at, constraint.matchLabelKeys, [], labelSelector, errors);
    validateSelector(labelSelector, `${at}.labelSelector`, errors);
  });
}

/** Validates the ports of a Pod that uses the host's network. Source: `validatePodHostNetworkDeps`. */
export function validateHostNetwork(
  { containers }: DeepReadonly<PodSpec>,
  podName: string,
  errors: ErrorList,
): void {
  eachItem(containers, 'spec.containers', ({ ports }, at) => {
    eachItem(ports, `${at}.ports`, ({ hostPort = 0, containerPort }, path) => {
      // A Pod template, whose `podName` is empty, may leave `hostPort` unset.
      if (hostPort === containerPort || (hostPort === 0 && !podName)) return;
      const why = 'must match `containerPort` when `hostNetwork` is true';
      errors.invalid(`${path}.hostPort`, hostPort, why);
    });
  });
}

export function validateHostnameOverride(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const { hostnameOverride = '', setHostnameAsFQDN, hostNetwork } = spec;
  const forbid = (what: string): void =>
    errors.forbidden('spec.hostnameOverride', `may not be specified when ${what} is true`);
  if (setHostnameAsFQDN) forbid('setHostnameAsFQDN');
  if (hostNetwork) forbid('hostNetwork');
  if (hostnameOverride.length > HOSTNAME_CHARACTERS_MAX)
    errors.tooLong('spec.hostnameOverride', HOSTNAME_CHARACTERS_MAX);
  errors.allInvalid('spec.hostnameOverride', hostnameOverride, dnsSubdomainErrors(hostnameOverride));
}
