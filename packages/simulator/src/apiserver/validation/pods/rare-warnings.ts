/** Warnings about the fields that few Pods set. Source: pkg/api/pod/warnings.go. */

import { goQuote } from '../../../api/encoding/go-quote.ts';
import type {
  Container,
  ContainerPort,
  EnvVar,
  PodSpec,
  SecurityContext,
  Volume,
} from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, Quantity } from '../../../api/object.ts';
import { ownValue } from '../../../api/own-value.ts';
import { quantityMillis } from '../../../api/quantities.ts';
import { labelValueErrors } from '../../../api/validation/names.ts';
import { eachItem } from '../checks.ts';
import { PREFERRED, REQUIRED } from './affinity.ts';
import { visitContainers } from './visit-containers.ts';

type Warn = (text: string) => void;

/** Deprecated node labels, and what to use instead. Source: pkg/api/node/util.go. */
const deprecatedNodeLabels: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': 'deprecated since v1.14; use "kubernetes.io/arch" instead',
  'beta.kubernetes.io/os': 'deprecated since v1.14; use "kubernetes.io/os" instead',
  'failure-domain.beta.kubernetes.io/region':
    'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  'failure-domain.beta.kubernetes.io/zone':
    'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  'beta.kubernetes.io/instance-type':
    'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  'app.kubernetes.io/created-by': 'deprecated since v1.9',
  'scheduler.alpha.kubernetes.io/preferAvoidPods':
    'deprecated since v1.22; use Taints and Tolerations instead',
  'node-role.kubernetes.io/master': 'use "node-role.kubernetes.io/control-plane" instead',
};
const deprecatedAnnotations: Readonly<Record<string, string>> = {
  'scheduler.alpha.kubernetes.io/critical-pod':
    'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
};
export const deprecatedVolumes: Readonly<Partial<Record<keyof Volume, string>>> = {
  photonPersistentDisk: 'deprecated in v1.11, non-functional in v1.16+',
  gitRepo: 'deprecated in v1.11, and disabled by default in v1.33+',
  scaleIO: 'deprecated in v1.16, non-functional in v1.22+',
  flocker: 'deprecated in v1.22, non-functional in v1.25+',
  storageos: 'deprecated in v1.22, non-functional in v1.25+',
  quobyte: 'deprecated in v1.22, non-functional in v1.25+',
  glusterfs: 'deprecated in v1.25, non-functional in v1.26+',
  cephfs: 'deprecated in v1.28, non-functional in v1.31+',
  rbd: 'deprecated in v1.28, non-functional in v1.31+',
};
const SECCOMP = 'non-functional in v1.27+; use the "seccompProfile" field instead';
/** The largest int64, rounded up to the nearest JavaScript number. */
const INT64_MAX = 0x8000_0000 * 0x1_0000_0000;

type Annotations = Readonly<Record<string, string>>;

export function warnOfAnnotations(annotations: Annotations, warn: Warn): void {
  for (const [key, why] of Object.entries(deprecatedAnnotations))
    if (annotations[key] !== undefined) warn(`metadata.annotations[${key}]: ${why}`);
}

export function warnOfVolumes(volumes: readonly DeepReadonly<Volume>[], warn: Warn): void {
  eachItem(volumes, 'spec.volumes', (volume, path) => {
    for (const [source, why] of Object.entries(deprecatedVolumes))
      if (volume[source as keyof Volume] !== undefined) warn(`${path}.${source}: ${why}`);
    const { requests, limits } = volume.ephemeral?.volumeClaimTemplate?.spec.resources ?? {};
    const at = `${path}.ephemeral.volumeClaimTemplate.spec.resources`;
    warnOfFraction(requests, 'storage', `${at}.requests`, warn);
    warnOfFraction(limits, 'storage', `${at}.limits`, warn);
  });
}

export function warnOfOverhead(overhead: Readonly<Record<string, Quantity>>, warn: Warn): void {
  for (const resource of ['memory', 'ephemeral-storage'])
    warnOfFraction(overhead, resource, 'spec.overhead', warn);
}

/**
 * Warns about a seccomp annotation that should be a field. `container` is `''` for the Pod-level annotation.
 */
export function warnOfSeccomp(
  annotations: Annotations,
  context: DeepReadonly<Pick<SecurityContext, 'seccompProfile'>> | undefined,
  container: string,
  warn: Warn,
): void {
  const key = container
    ? `container.seccomp.security.alpha.kubernetes.io/${container}`
    : 'seccomp.security.alpha.kubernetes.io/pod';
  if (!context?.seccompProfile && annotations[key] !== undefined)
    warn(`metadata.annotations[${key}]: ${SECCOMP}`);
}

export function warnOfNodeLabels(
  { nodeSelector, affinity, topologySpreadConstraints }: DeepReadonly<PodSpec>,
  warn: Warn,
): void {
  for (const key of Object.keys(nodeSelector ?? {}))
    if (ownValue(deprecatedNodeLabels, key)) warn(`spec.nodeSelector[${key}]: ${deprecatedNodeLabels[key]}`);
  const { nodeAffinity } = affinity ?? {};
  const terms = [
    ...(nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? []).map((term, i) => ({
      term,
      at: `spec.affinity.nodeAffinity.${REQUIRED}.nodeSelectorTerms[${i}]`,
      checkValues: false,
    })),
    ...(nodeAffinity?.[PREFERRED] ?? []).map(({ preference }, i) => ({
      term: preference,
      at: `spec.affinity.nodeAffinity.${PREFERRED}[${i}].preference`,
      checkValues: true,
    })),
  ];
  for (const { term, at, checkValues } of terms) {
    eachItem(term?.matchExpressions, `${at}.matchExpressions`, ({ key = '', values = [] }, field) => {
      if (ownValue(deprecatedNodeLabels, key)) warn(`${field}.key: ${key} is ${deprecatedNodeLabels[key]}`);
      if (!checkValues) return;
      eachItem(values, `${field}.values`, (value, at) => {
        for (const why of labelValueErrors(value)) warn(`${at}: ${value} is invalid, ${why}`);
      });
    });
  }
  topologySpreadConstraints?.forEach(({ topologyKey = '', labelSelector }, i) => {
    const field = `spec.topologySpreadConstraints[${i}]`;
    if (ownValue(deprecatedNodeLabels, topologyKey))
      warn(`${field}.topologyKey: ${topologyKey} is ${deprecatedNodeLabels[topologyKey]}`);
    if (!labelSelector) warn(`${field}.labelSelector: a null labelSelector results in matching no pod`);
  });
}

export function warnOfNullSelectors({ affinity }: DeepReadonly<PodSpec>, warn: Warn): void {
  const why = 'a null labelSelector results in matching no pod';
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    const at = `spec.affinity.${kind}`;
    eachItem(affinity?.[kind]?.[REQUIRED], `${at}.${REQUIRED}`, ({ labelSelector }, path) => {
      if (!labelSelector) warn(`${path}.labelSelector: ${why}`);
    });
    eachItem(affinity?.[kind]?.[PREFERRED], `${at}.${PREFERRED}`, ({ podAffinityTerm }, path) => {
      if (!podAffinityTerm?.labelSelector) warn(`${path}.podAffinityTerm.labelSelector: ${why}`);
    });
  }
}

export function warnOfRepeats({ hostAliases, imagePullSecrets }: DeepReadonly<PodSpec>, warn: Warn): void {
  const repeats = (values: readonly string[], text: (index: number, value: string) => string): void =>
    values.forEach((value, i) => {
      if (values.indexOf(value) < i) warn(text(i, value));
    });
  repeats(
    (hostAliases ?? []).map(({ ip = '' }) => ip),
    (i, ip) => `spec.hostAliases[${i}].ip: duplicate ip ${goQuote(ip)}`,
  );
  const names = (imagePullSecrets ?? []).map(({ name = '' }) => name);
  repeats(names, (i, name) => `spec.imagePullSecrets[${i}].name: duplicate name ${goQuote(name)}`);
  eachItem(names, 'spec.imagePullSecrets', (name, at) => {
    if (name === '') warn(`${at}.name: invalid empty name ""`);
  });
}

export function warnOfResources({ resources }: DeepReadonly<Container>, path: string, warn: Warn): void {
  for (const resource of ['memory', 'ephemeral-storage']) {
    warnOfFraction(resources?.limits, resource, `${path}.resources.limits`, warn);
    warnOfFraction(resources?.requests, resource, `${path}.resources.requests`, warn);
  }
}

/** Warns about a fractional number of bytes. As in Kubernetes, a huge number that overflows gets this warning too. */
export function warnOfFraction(
  quantities: Readonly<Record<string, Quantity>> | undefined,
  resource: string,
  field: string,
  warn: Warn,
): void {
  const quantity = quantities?.[resource];
  if (quantity === undefined) return;
  const millis = quantityMillis(quantity);
  if (millis % 1_000 === 0 && millis < INT64_MAX) return;
  warn(`${field}[${resource}]: fractional byte value ${goQuote(quantity)} is invalid, must be an integer`);
}

export function warnOfVariables(env: readonly DeepReadonly<EnvVar>[], field: string, warn: Warn): void {
  const names = new Set<string>();
  eachItem(env, field, ({ name, value = '', valueFrom }, at) => {
    const reference = `$(${name})`;
    const extendsPrevious = !valueFrom && value !== reference && value.includes(reference);
    if (names.has(name) && !extendsPrevious)
      warn(`${at}: hides previous definition of ${goQuote(name)}, which may be dropped when using apply`);
    names.add(name);
  });
}

export function warnOfPorts(spec: DeepReadonly<PodSpec>, warn: Warn): void {
  const seen: { readonly field: string; readonly port: DeepReadonly<ContainerPort> }[] = [];
  const names = new Map<string, string>();
  const nameWarnings: string[] = [];
  visitContainers(spec, ({ ports }, path) => {
    eachItem(ports, `${path}.ports`, (port, field) => {
      const { name = '', hostPort = 0, hostIP = '', containerPort, protocol } = port;
      if (hostIP && !hostPort) {
        const go = `{Name:${name} HostPort:0 ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;
        warn(`${field}: hostIP set without hostPort: ${go}`);
      }
      for (const other of seen) {
        if (other.port.containerPort !== containerPort || other.port.protocol !== protocol) continue;
        const { hostPort: otherPort = 0, hostIP: otherIp = '' } = other.port;
        if (hostIP === otherIp && hostPort === otherPort)
          warn(`${field}: duplicate port definition with ${other.field}`);
        else if (!hostPort || !otherPort) warn(`${field}: overlapping port definition with ${other.field}`);
        else if (hostPort === otherPort && (hostIP === '') !== (otherIp === ''))
          warn(`${field}: dangerously ambiguous port definition with ${other.field}`);
      }
      seen.push({ field, port });
      const first = names.get(name);
      if (name && first !== undefined) {
        nameWarnings.push(
          `${field}: duplicate port name ${goQuote(name)} with ${first}, services and probes that select ports by name will use ${first}`,
        );
      } else if (name) names.set(name, field);
    });
  });
  for (const text of nameWarnings) warn(text);
}

/**
 * Warns about a negative grace period. Only a template can have one, because defaulting fixes it in a Pod.
 */
export function warnOfGracePeriod(warn: Warn): void {
  warn(
    'spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1',
  );
}
