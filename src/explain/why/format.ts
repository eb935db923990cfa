/** Formats Pods, nodes, taints and kubectl commands for the answers of `one-pod why`. */

import type { NodeSelectorRequirement, Taint } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '@one-pod/simulator/api/object.ts';
import { code, count, formatList } from '../words.ts';
import { UNNAMED } from './pods.ts';

export const EXPORTED_RESOURCES =
  'nodes,pods,events,pvc,pv,storageclasses,csinodes,priorityclasses,namespaces,pdb';

export const exportCommand = (resources = EXPORTED_RESOURCES, file = 'cluster'): string =>
  `kubectl get ${resources} -A -o yaml > ${file}.yaml`;

/**
 * Makes a name safe for a command that readers copy. An invalid name could be shell code, so it becomes
 * `NAME`.
 */
export const toSafeArgument = (name = ''): string => (/^[a-z\d][a-z\d.-]*$/i.test(name) ? name : 'NAME');

export const kubectl = (verb: string, { metadata }: DeepReadonly<KubeObject>): string =>
  `kubectl ${verb} ${toSafeArgument(metadata.name)}${metadata.namespace ? ` -n ${toSafeArgument(metadata.namespace)}` : ''}`;

export const podName = ({ metadata: { name } }: DeepReadonly<KubeObject>): string =>
  name === UNNAMED ? 'your Pod' : code(name);

/** The names of Pods, with their namespace if it isn't the pending Pod's. */
export const podNames = (
  pods: readonly DeepReadonly<KubeObject>[],
  pending: DeepReadonly<KubeObject>,
): string =>
  formatList(
    pods
      .map(({ metadata: { name, namespace } }) =>
        code(namespace === pending.metadata.namespace ? name : `${namespace}/${name}`),
      )
      .sort(),
  );

export const someNode = (nodes: readonly string[]): string =>
  nodes.length === 1 ? code(nodes[0]) : `one of ${count(nodes.length, 'node')}`;

const singulars: Readonly<Record<string, string>> = {
  are: 'is',
  "aren't": "isn't",
  have: 'has',
  "don't": "doesn't",
  lack: 'lacks',
};

/** Makes a phrase such as "have a taint" agree with the number of nodes. */
export const conjugateForCount = (nodes: number, phrase: string): string =>
  nodes === 1 ? phrase.replace(/^\S+/, (verb) => singulars[verb] ?? verb) : phrase;

export const formatTaint = ({ key, value, effect }: DeepReadonly<Taint>): string =>
  `${key}${value ? `=${value}` : ''}:${effect}`;

/** Formats a requirement as a label selector, such as `disk=ssd` or `zone in (a, b)`. */
export function formatRequirement({
  key,
  operator,
  values = [],
}: DeepReadonly<NodeSelectorRequirement>): string {
  if (values.length === 0) return operator === 'DoesNotExist' ? `!${key}` : key;
  if (values.length > 1) return `${key} ${operator === 'In' ? 'in' : 'notin'} (${values.join(', ')})`;
  const signs: Record<string, string> = { In: '=', NotIn: '!=', Gt: '>', Lt: '<' };
  return `${key}${signs[operator]}${values[0]}`;
}

/** Returns the noun for a topology key's domain, such as "node" or "zone". */
export function domainName(topologyKey: string): string {
  const known = /kubernetes\.io\/(hostname|zone|region)$/.exec(topologyKey)?.[1];
  return known === 'hostname' ? 'node' : (known ?? code(topologyKey));
}
