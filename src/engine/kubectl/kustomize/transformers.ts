/** What a kustomization changes in all its objects. Source: sigs.k8s.io/kustomize/api/internal/konfig/builtinpluginconsts. */

import { applyMergePatch } from '../../api/json-patch.ts';
import type { KubeObject } from '../../api/object.ts';
import { contentHash } from '../content-hash.ts';
import { resourceTypes } from '../resources.ts';
import type { Kustomization } from './kustomization.ts';
/** An object on its way through the kustomizations. It gets its new name last, so that patches find it by the old one. */
export interface Built {
  readonly object: KubeObject;
  readonly name: string;
  readonly needsHash?: boolean;
}

const workloads = ['DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'];

/** Merges `value` into the object at each of the paths. */
const setAt = (object: KubeObject, paths: readonly string[], value: unknown): KubeObject =>
  paths.reduce(
    (current, path) =>
      applyMergePatch(
        current,
        path.split('.').reduceRight((inner, key) => ({ [key]: inner }), value),
      ) as KubeObject,
    object,
  );

function templatesOf({ kind }: KubeObject): string[] {
  if (kind === 'CronJob') return ['spec.jobTemplate.metadata', 'spec.jobTemplate.spec.template.metadata'];
  return [...workloads, 'Job', 'ReplicationController'].includes(kind) ? ['spec.template.metadata'] : [];
}

function selectorsOf({ kind }: KubeObject): string[] {
  if (kind === 'Service' || kind === 'ReplicationController') return ['spec.selector'];
  return workloads.includes(kind) ? ['spec.selector.matchLabels'] : [];
}

type Change = (text: string, path: string, parent: Readonly<Record<string, unknown>>) => string;

/** Changes each string in an object. Paths have no indexes: `.spec.containers.image`. */
function withStrings<T>(value: T, change: Change, path = '', parent = {}): T {
  if (typeof value === 'string') return change(value, path, parent) as T;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => withStrings(item, change, path, parent)) as T;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, withStrings(each, change, `${path}.${key}`, value)]),
  ) as T;
}

export function transformed(built: Built, kustomization: Kustomization): Built {
  const {
    namespace,
    namePrefix = '',
    nameSuffix = '',
    commonLabels,
    commonAnnotations,
    labels = [],
    replicas = [],
    images = [],
  } = kustomization;
  let { object } = built;
  const { kind, metadata } = object;
  if (namespace && !resourceTypes.some((type) => type.kind === kind && !type.namespaced))
    object = setAt(object, ['metadata'], { namespace });
  const common: typeof labels = commonLabels ? [{ pairs: commonLabels, includeSelectors: true }] : [];
  for (const { pairs = {}, includeSelectors, includeTemplates = includeSelectors } of [
    ...labels,
    ...common,
  ]) {
    object = setAt(object, ['metadata', ...(includeTemplates ? templatesOf(object) : [])], { labels: pairs });
    if (includeSelectors) object = setAt(object, selectorsOf(object), pairs);
  }
  if (commonAnnotations)
    object = setAt(object, ['metadata', ...templatesOf(object)], { annotations: commonAnnotations });
  const scaled = replicas.find(({ name }) => name === metadata.name || name === built.name);
  if (scaled && workloads.includes(kind) && kind !== 'DaemonSet')
    object = setAt(object, ['spec.replicas'], scaled.count ?? 0);
  object = withStrings(object, (text, path) =>
    /[cC]ontainers\.image$/.test(path) ? newImage(text, images) : text,
  );
  if (kind === 'Namespace') return { object, name: namespace ?? built.name };
  const keepsName = kind === 'CustomResourceDefinition' || kind === 'APIService';
  return { ...built, object, name: keepsName ? built.name : namePrefix + built.name + nameSuffix };
}

function newImage(image: string, images: NonNullable<Kustomization['images']>): string {
  const [, name = '', version = ''] = /^(.*?)([:@][^/]*)?$/s.exec(image) ?? [];
  const { newName = name, newTag = '', digest = '' } = images.find((each) => each.name === name) ?? {};
  return newName + ((newTag && `:${newTag}`) + (digest && `@${digest}`) || version);
}

/** The fields that name an object of each kind. */
const references: Readonly<Record<string, RegExp>> = {
  ConfigMap: /\.configMap(Ref|KeyRef)?\.name$/,
  Secret: /\.(secretName|(secret(Ref|KeyRef)?|imagePullSecrets)\.name)$/,
  Service: /\.(serviceName|service\.name)$/,
  ServiceAccount: /\.serviceAccountName$/,
  PersistentVolumeClaim: /\.claimName$/,
};

/** The objects with their new names, also where they name each other. */
export function renamed(all: readonly Built[]): KubeObject[] {
  const nameOf = ({ object, name, needsHash }: Built): string =>
    needsHash ? `${name}-${contentHash({ data: '', ...object, name: '' })}` : name;
  const follow: Change = (text, path, parent) => {
    const meant = (kind: string, name: unknown) =>
      all.find(({ object }) => object.kind === kind && object.metadata.name === name);
    if (path === '.subjects.namespace')
      return meant('ServiceAccount', parent.name)?.object.metadata.namespace ?? text;
    const kind =
      Object.keys(references).find((each) => references[each]?.test(path)) ??
      (path.endsWith('.name') && parent.kind);
    const found = meant(String(kind), text);
    return found ? nameOf(found) : text;
  };
  return all.map((built) => setAt(withStrings(built.object, follow), ['metadata.name'], nameOf(built)));
}
