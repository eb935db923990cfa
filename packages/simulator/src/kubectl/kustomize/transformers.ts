/**
 * Applies a kustomization's namespace, name prefix and suffix, labels, annotations, replicas and images.
 * Source: sigs.k8s.io/kustomize/api/internal/builtins.
 */

import { isJsonObject } from '../../api/object.ts';
import { ownValue, setOwn } from '../../api/own-value.ts';
import { CommandError } from '../errors/errors.ts';
import { changeStrings, mapsAt } from './field-paths.ts';
import type { Kustomization } from './kustomization.ts';
import type { Resource } from './resource.ts';

const scalable = ['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet'];

export function setNames(resource: Resource, { namespace, namePrefix, nameSuffix }: Kustomization): void {
  const { kind, object } = resource;
  if (namespace) {
    resource.rename(kind === 'Namespace' ? { name: namespace } : resource.isNamespaced ? { namespace } : {});
    const others = [
      ...mapsAt(object, 'subjects').filter(({ name }) => kind.endsWith('RoleBinding') && name === 'default'),
      ...(kind === 'APIService' ? mapsAt(object, 'spec/service', true) : []),
      ...mapsAt(object, 'spec/conversion/webhook/clientConfig/service'),
    ];
    for (const map of others) map.namespace = namespace;
  }
  if (['APIService', 'CustomResourceDefinition', 'Namespace'].includes(kind)) return;
  if (namePrefix) {
    resource.prefixes.push(namePrefix);
    resource.rename({ name: namePrefix + resource.id.name });
  }
  if (nameSuffix) {
    resource.suffixes.push(nameSuffix);
    resource.rename({ name: resource.id.name + nameSuffix });
  }
}

export function addLabels(
  resource: Resource,
  { labels = [], commonLabels, commonAnnotations }: Kustomization,
): void {
  const { kind, object } = resource;
  const add = (pairs: object, owners: readonly string[], field: string, create = true): void => {
    if (Object.keys(pairs).length === 0) return;
    for (const owner of owners)
      for (const map of mapsAt(object, `${owner}/${field}`, create))
        for (const [key, value] of Object.entries(pairs)) setOwn(map, key, value);
  };
  const common: (typeof labels)[number] = { pairs: commonLabels ?? {}, includeSelectors: true };
  for (const { pairs = {}, includeSelectors, includeTemplates } of [...labels, common]) {
    const claims = kind === 'StatefulSet' ? ['spec/volumeClaimTemplates[]'] : [];
    const owners = includeSelectors || includeTemplates ? ['', ...templatesOf(kind), ...claims] : [''];
    add(pairs, owners, 'metadata/labels');
    if (!includeSelectors) continue;
    if (kind === 'Service' || kind === 'ReplicationController') add(pairs, ['spec'], 'selector');
    else if ([...scalable, 'DaemonSet'].includes(kind)) add(pairs, ['spec/selector'], 'matchLabels');
    add(pairs, ownValue(optionalSelectors, kind) ?? [], 'matchLabels', false);
  }
  add(commonAnnotations ?? {}, ['', ...templatesOf(kind)], 'metadata/annotations');
}

function templatesOf(kind: string): string[] {
  if (kind === 'CronJob') return ['spec/jobTemplate', 'spec/jobTemplate/spec/template'];
  return [...scalable, 'DaemonSet', 'Job'].includes(kind) ? ['spec/template'] : [];
}

const placementSelectors = [
  ...['podAffinity', 'podAntiAffinity'].flatMap((rule) => [
    `affinity/${rule}/requiredDuringSchedulingIgnoredDuringExecution`,
    `affinity/${rule}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
  ]),
  'topologySpreadConstraints',
].map((path) => `spec/template/spec/${path}/labelSelector`);

/** For each kind, the selectors that only get common labels if they already have `matchLabels`. */
const optionalSelectors: Readonly<Record<string, readonly string[]>> = {
  CronJob: ['spec/jobTemplate/spec/selector'],
  Deployment: placementSelectors,
  Job: ['spec/selector'],
  NetworkPolicy: ['spec/podSelector', 'spec/ingress/from/podSelector', 'spec/egress/to/podSelector'],
  PodDisruptionBudget: ['spec/selector'],
  StatefulSet: placementSelectors,
};

export function setReplicas(all: readonly Resource[], { replicas = [] }: Kustomization): void {
  for (const { name, count = 0 } of replicas) {
    const workloads = all.filter(
      ({ kind, ids }) => scalable.includes(kind) && ids.some((id) => id.name === name),
    );
    if (workloads.length === 0)
      throw new CommandError(
        `resource with name ${name} does not match a config with the following GVK [${scalable.map((kind) => `${kind}.[noVer].[noGrp]`).join(' ')}]`,
      );
    for (const { object } of workloads)
      for (const spec of mapsAt(object, 'spec', true)) spec.replicas = count;
  }
}

/** Changes the images in every list of containers, also in a custom resource. */
export function setImages(value: unknown, images: NonNullable<Kustomization['images']>): void {
  if (typeof value !== 'object' || value === null) return;
  for (const inner of Object.values(value)) setImages(inner, images);
  if (!isJsonObject(value)) return;
  for (const list of ['containers', 'initContainers'])
    changeStrings(value, `${list}/image`, (image) => images.reduce(newImage, image));
}

function newImage(image: string, change: NonNullable<Kustomization['images']>[number]): string {
  const [, name = '', version = ''] = /^(.*?)([:@][^/]*)?$/s.exec(image) ?? [];
  const { name: pattern = '', newName, newTag = '', digest = '' } = change;
  if (!matchesImage(pattern, name, version)) return image;
  return (newName || name) + ((newTag && `:${newTag}`) + (digest && `@${digest}`) || version);
}

/**
 * Whether an image matches the `name` of an `images` entry, which is a regular expression and may include a
 * tag.
 */
function matchesImage(pattern: string, name: string, version: string): boolean {
  try {
    return [name, name + version].some((text) => new RegExp(`^${pattern}$`).test(text));
  } catch {
    throw new CommandError(`invalid Kustomization: the image name ${pattern} isn't a regular expression`);
  }
}
