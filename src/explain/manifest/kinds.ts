/**
 * Distinguishes custom resources, which the reader's cluster may know, from kinds that no cluster of this
 * version serves.
 */
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { resourceTypes } from '@one-pod/simulator/internal/kubectl/resource/resources.ts';
import { type Clue, clue } from '../why/causes/clue.ts';
import { code, formatList } from '../words.ts';

type TypeMeta = Pick<KubeObject, 'apiVersion' | 'kind'>;

export function groupVersionOf(apiVersion: unknown): [group: string, version: string] {
  const [version = '', group = ''] = String(apiVersion).split('/').reverse();
  return [group, version];
}

export function builtInType(kind: string): (TypeMeta & { readonly namespaced: boolean }) | undefined {
  const type = resourceTypes.find((each) => each.kind.toLowerCase() === kind.toLowerCase());
  return type && { ...type, apiVersion: type.group ? `${type.group}/${type.version}` : type.version };
}

/**
 * Whether a type is a custom resource. Knative's Service is one, but an Ingress in `network.k8s.io` is a
 * typo.
 */
export function isCustomResource({ apiVersion, kind }: TypeMeta): boolean {
  const [group] = groupVersionOf(apiVersion);
  const isTypo = group.endsWith('.k8s.io') && builtInType(String(kind));
  return group.includes('.') && !isTypo && !resourceTypes.some((each) => each.group === group);
}

export function clueOfUnknownKind(type: TypeMeta): Clue {
  const { kind: name, apiVersion: value } = type;
  const { kind: object, apiVersion: to } = builtInType(String(name)) ?? {};
  return isCustomResource(type)
    ? clue('custom kind', { name })
    : clue('wrong version', { object, name, field: 'apiVersion', value, to });
}

export function describeSkipped(objects: readonly KubeObject[]): string {
  const names = objects.map(({ kind, metadata }) => `the ${kind} ${code(metadata.name)}`);
  return `We skipped ${formatList(names, 'and', 12)}, because our cluster doesn't know ${names.length === 1 ? 'that custom resource' : 'those custom resources'}.`;
}
