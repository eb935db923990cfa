/**
 * Finds the settings that a Pod came with, and that a mutating rule took away. Running the Pod wouldn't reveal
 * such a loss, because the simulated programs don't need the reader's variables or tolerations.
 */

import type { Toleration } from '@one-pod/simulator/api/generated/core-v1.ts';
import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import type { Container, Pod } from '#engine';
import { templateOf } from '../manifest/workloads.ts';
import { type Admission, mutationsOf } from '../questions/admission.ts';
import { code } from '../words.ts';
import { isSubset } from './is-subset.ts';
import { type ChangedPod, containersOf, hasPods } from './startup/changed-pods.ts';

/** For each list, what an entry is called, and the field that identifies an entry. */
const keyedLists = new Map<string, readonly [noun: string, key: string]>([
  ['env', ['the variable', 'name']],
  ['volumes', ['the volume', 'name']],
  ['volumeMounts', ['the mount at', 'mountPath']],
  ['ports', ['the port', 'containerPort']],
  ['imagePullSecrets', ['the pull secret', 'name']],
  ['hostAliases', ['the host alias for', 'ip']],
  ['topologySpreadConstraints', ['the spread constraint for', 'topologyKey']],
  ['options', ['the DNS option', 'name']],
  ['sysctls', ['the sysctl', 'name']],
]);

/** The names of the probes and hooks, which are reported as a whole if they're removed. */
const handlerNames = new Map([
  ['startupProbe', 'the startup probe'],
  ['livenessProbe', 'the liveness probe'],
  ['readinessProbe', 'the readiness probe'],
  ['postStart', 'the postStart hook'],
  ['preStop', 'the preStop hook'],
]);

/** Returns phrases that can follow "loses", such as "the variable `MODE`". A new value isn't a loss. */
export function findLostSettings({ before, after }: ChangedPod): string[] {
  const { containers, initContainers, tolerations = [], nodeSelector = {}, ...otherFields } = before.spec;
  const lost = [
    tolerations
      .filter((old) => !after.spec.tolerations?.some((toleration) => covers(toleration, old)))
      .map(({ key }) => `the toleration for ${key ? code(key) : 'any taint'}`),
    Object.keys(nodeSelector)
      .filter((key) => after.spec.nodeSelector?.[key] === undefined)
      .map((key) => `the node selector ${code(key)}`),
    containersOf(before).flatMap((container) => findLostInContainer(container, after)),
    containersOf(before).flatMap((container) => findLostSafeguards(container, { before, after })),
    findLostEntries(otherFields, after.spec, 'spec'),
    usesClusterDns(before) && !usesClusterDns(after) && !after.spec.dnsConfig?.nameservers?.length
      ? 'the cluster’s DNS, which resolves the names of Services'
      : [],
  ];
  return [...new Set(lost.flat())];
}

/** Like `findLostSettings`, but for the annotations and finalizers of a request's Pods. */
export function findLostMetadata(admission: Admission): string[] {
  const requests = [admission, ...admission.dependents].filter(({ object }) => hasPods(object));
  if (requests.some(({ isAccepted }) => !isAccepted)) return [];
  const lost = requests.flatMap((request) => {
    const remaining = listMetadata(request.object);
    return listMetadata(mutationsOf(request)[0]?.before).filter((entry) => !remaining.includes(entry));
  });
  return [...new Set(lost)];
}

function listMetadata(object: unknown): string[] {
  if (!hasPods(object)) return [];
  const { annotations, finalizers } = templateOf(Object(object))?.metadata ?? {};
  return [
    ...Object.keys(annotations ?? {})
      // kubectl adds this annotation, so it isn't one of the reader's settings.
      .filter((key) => key !== 'kubectl.kubernetes.io/last-applied-configuration')
      .map((key) => `the annotation ${code(key)}`),
    ...(finalizers ?? []).map((name) => `the finalizer ${code(name)}`),
  ];
}

/** Finds the requests, limits and security settings that no longer apply to a container. */
function findLostSafeguards(old: Container, { before, after }: ChangedPod): string[] {
  const container = containersOf(after).find(({ name }) => name === old.name);
  if (!container) return [];
  const remaining = listSafeguards(container, after);
  return listSafeguards(old, before).filter((safeguard) => !remaining.includes(safeguard));
}

function listSafeguards({ resources, securityContext }: Container, { spec }: Pod): string[] {
  const security = { ...spec.securityContext, ...securityContext };
  const limits = { ...spec.resources?.limits, ...resources?.limits };
  // A missing request defaults to the limit.
  const requests = { ...limits, ...spec.resources?.requests, ...resources?.requests };
  const isInEffect = {
    runAsNonRoot: security.runAsNonRoot,
    runAsUser: security.runAsUser,
    fsGroup: security.fsGroup,
    readOnlyRootFilesystem: security.readOnlyRootFilesystem,
    seccompProfile: security.seccompProfile && security.seccompProfile.type !== 'Unconfined',
    'allowPrivilegeEscalation: false': security.allowPrivilegeEscalation === false,
  };
  return [
    // CPU limits don't count, because many teams remove them on purpose, to avoid throttling.
    ...Object.keys(limits).flatMap((name) => (name === 'cpu' ? [] : `the limit for ${code(name)}`)),
    ...Object.keys(requests).map((name) => `the request for ${code(name)}`),
    ...Object.entries(isInEffect).flatMap(([name, isOn]) => (isOn ? `the setting ${code(name)}` : [])),
  ];
}

/** Whether `toleration` matches every taint that `old` does. */
const covers = ({ key, effect, operator, value }: Toleration, old: Toleration): boolean =>
  (!key || key === old.key) &&
  (!effect || effect === old.effect) &&
  (operator === 'Exists' || (old.operator !== 'Exists' && value === old.value));

/** Whether a Pod uses the cluster's DNS. With `hostNetwork`, `ClusterFirst` falls back to the node's. */
const usesClusterDns = ({ spec: { dnsPolicy = 'ClusterFirst', hostNetwork } }: Pod): boolean =>
  dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);

function findLostInContainer({ command = [], args = [], ...otherFields }: Container, pod: Pod): string[] {
  const container = containersOf(pod).find(({ name }) => name === otherFields.name);
  if (!container) return [`the container ${code(otherFields.name)}`];
  // Search the whole command line, because a wrapper may move the old command into its own arguments.
  const line = [container.command, container.args].flat().join(' ');
  const lostWords = [...command, ...args]
    // Skip a long flag's value, such as the 80 in `--port 80`.
    .filter((word, index, all) => word.startsWith('-') || !/^--[^=]+$/.test(all[index - 1] ?? ''))
    .filter((word) => !line.includes(word.replace(/^(-.*?=).*/s, '$1')));
  return [
    ...(lostWords.length > 0 ? [`${code(lostWords[0]?.split('\n')[0])} in the command`] : []),
    ...findLostEntries(otherFields, container, 'container'),
  ];
}

/** Finds the list entries, probes and hooks that are missing from a field, at any depth. */
function findLostEntries(before: unknown, after: unknown, field: string): string[] {
  const handler = handlerNames.get(field);
  if (handler && before && !after) return [handler];
  if (isJsonObject(before))
    return Object.entries(before).flatMap(([key, value]) => findLostEntries(value, Object(after)[key], key));
  const remaining: unknown[] = Array.isArray(after) ? after : [];
  if (!Array.isArray(before) || (field === 'drop' && remaining.includes('ALL'))) return [];
  const [noun, key] = keyedLists.get(field) ?? [];
  return before
    .filter((entry) => !isSubset([key ? { [key]: entry[key] } : entry], remaining))
    .map((entry) => {
      if (key) return `${noun} ${code(entry[key])}`;
      if (field === 'drop') return `the restriction ${code(`drop: [${entry}]`)}`;
      if (field === 'add') return `the capability ${code(entry)}`;
      return `${typeof entry === 'object' ? 'an entry' : code(entry)} in ${code(field)}`;
    });
}
