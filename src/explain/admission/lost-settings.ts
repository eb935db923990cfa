/**
 * Finds the settings that a Pod came with, and that a mutating rule took away. Running the Pod wouldn't reveal
 * such a loss, because the simulated programs don't need the reader's variables or tolerations.
 */
import type { Container, Pod } from '#engine';
import type { Toleration } from '../../engine/api/generated/core-v1.ts';
import { isJsonObject } from '../../engine/api/object.ts';
import { code } from '../words.ts';
import { isSubset } from './is-subset.ts';
import { type ChangedPod, containersOf } from './startup/changed-pods.ts';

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
    findLostEntries(otherFields, after.spec, 'spec'),
    usesClusterDns(before) && !usesClusterDns(after) && !after.spec.dnsConfig?.nameservers?.length
      ? 'the cluster’s DNS, which resolves the names of Services'
      : [],
  ];
  return [...new Set(lost.flat())];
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

/** Finds the entries that are missing from any list in a field, at any depth. */
function findLostEntries(before: unknown, after: unknown, field: string): string[] {
  if (isJsonObject(before))
    return Object.entries(before).flatMap(([key, value]) => findLostEntries(value, Object(after)[key], key));
  const remaining: unknown[] = Array.isArray(after) ? after : [];
  if (!Array.isArray(before) || (field === 'drop' && remaining.includes('ALL'))) return [];
  const [noun, key] = keyedLists.get(field) ?? [];
  return before
    .filter((entry) => !isSubset([key ? { [key]: entry[key] } : entry], remaining))
    .map((entry) => {
      if (key) return `${noun} ${code(entry[key])}`;
      if (field === 'add') return `the capability ${code(entry)}`;
      return `${typeof entry === 'object' ? 'an entry' : code(entry)} in ${code(field)}`;
    });
}
