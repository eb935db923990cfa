/**
 * Generates stand-ins for objects that a manifest uses but doesn't define, such as Namespaces, StorageClasses
 * and Secrets.
 */
import { isDefaultClass } from '@one-pod/simulator/api/default-class.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import type { StorageClass } from '@one-pod/simulator/api/types/storage-v1.ts';
import { code, formatList } from '../words.ts';
import type { Assume, AssumptionId } from './assumption.ts';
import { isLikelyTypo } from './near-names.ts';
import type { PodReference } from './references.ts';
import { findWellFormed, type WorkloadTemplate } from './templates.ts';

export type StandInObject = KubeObject & Record<string, unknown>;

const BUILT_IN_NAMESPACES = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];
const DEFAULT_CLASS = 'standard';
const SHARED_CLASS = 'stand-in';
/** A provisioner whose volumes any number of nodes can mount. */
const SHARED_PROVISIONER = 'nfs.csi.k8s.io';

/** Returns a clause such as "The Secrets `a` and `b` exist". */
const describeExistence = (kind: string, names: readonly string[]): string =>
  names.length === 1
    ? `The ${kind} ${code(names[0])} exists`
    : `The ${kind}${kind.endsWith('s') ? 'es' : 's'} ${formatList(names.map(code))} exist`;

/**
 * Builds the Namespaces that the manifest uses without creating them first. Skips a name that looks like a
 * typo of a Namespace in the manifest.
 */
export function buildMissingNamespaces(objects: readonly KubeObject[], assume: Assume): StandInObject[] {
  const defined = [...BUILT_IN_NAMESPACES];
  const missing = new Map<string, number>();
  for (const [document, { kind, metadata }] of objects.entries())
    if (kind === 'Namespace') defined.push(String(metadata.name));
    else if (
      typeof metadata.namespace === 'string' &&
      metadata.namespace &&
      !defined.includes(metadata.namespace)
    )
      if (!missing.has(metadata.namespace) && !findIntendedNamespace(metadata.namespace, objects))
        missing.set(metadata.namespace, document);
  const [document] = missing.values();
  const names = [...missing.keys()];
  if (document === undefined) return [];
  if (
    !assume('Namespace', `${describeExistence('namespace', names)}.`, {
      document,
      path: ['metadata', 'namespace'],
    })
  )
    return [];
  return names.map(
    (name) => namespaceIn(objects, name) ?? { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
  );
}

export const namespaceIn = (
  objects: readonly KubeObject[],
  name: string | undefined,
): StandInObject | undefined =>
  objects.find(({ kind, metadata }) => kind === 'Namespace' && metadata.name === name) as
    | StandInObject
    | undefined;

export function findIntendedNamespace(name: string, objects: readonly KubeObject[]): string | undefined {
  if (namespaceIn(objects, name) || BUILT_IN_NAMESPACES.includes(name)) return undefined;
  const stem = (each: string): string => each.replace(/\d+|-\w$/g, '');
  return objects
    .flatMap(({ kind, metadata }) => (kind === 'Namespace' ? String(metadata.name) : []))
    .find((each) => isLikelyTypo(name, each) && stem(name) !== stem(each));
}

/** Returns a claim's spec, with `storageClassName` overridden by the legacy annotation if that's set. */
function specWithClass({ metadata, spec }: Partial<PersistentVolumeClaim>): PersistentVolumeClaim['spec'] {
  const storageClassName = metadata?.annotations?.['volume.beta.kubernetes.io/storage-class'];
  return typeof storageClassName === 'string' ? { ...spec, storageClassName } : spec;
}

/**
 * Builds the missing StorageClasses that claims need, including a default class. Skips claims that match a
 * PersistentVolume in the manifest.
 */
export function buildMissingStorageClasses(
  objects: readonly KubeObject[],
  templates: readonly WorkloadTemplate[],
  provisioner: string,
  assume: Assume,
): StandInObject[] {
  const classes = findWellFormed<StorageClass>(objects, 'StorageClass').map(([each]) => each);
  const volumes = findWellFormed<PersistentVolume>(objects, 'PersistentVolume');
  const claims = [
    ...findWellFormed<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim').map(([claim, document]) => ({
      spec: specWithClass(claim),
      document,
    })),
    ...templates.flatMap(({ workload, spec: { volumes = [] }, document }) =>
      [
        ...(workload.spec?.volumeClaimTemplates ?? []),
        ...volumes.flatMap(({ ephemeral }) => ephemeral?.volumeClaimTemplate ?? []),
      ].map((claim) => ({ spec: specWithClass(claim), document })),
    ),
  ].filter(({ spec: { storageClassName: name, volumeName } = {} }) => {
    if (
      volumeName ||
      name === '' ||
      volumes.some(([{ spec }]) => (spec?.storageClassName || undefined) === name)
    )
      return false;
    const meant = name ?? DEFAULT_CLASS;
    return !classes.some(
      (each) =>
        (!name && isDefaultClass(each)) ||
        each.metadata.name === meant ||
        isLikelyTypo(meant, String(each.metadata.name)),
    );
  });
  const nameOfClass = ({ spec }: (typeof claims)[number]): string => spec?.storageClassName ?? DEFAULT_CLASS;
  const names = [...new Set(claims.map(nameOfClass))];
  const needsDefault = claims.some(({ spec }) => spec?.storageClassName === undefined);
  const isDefault =
    names.length === 1 ? ', and is the default' : `, and ${code(DEFAULT_CLASS)} is the default`;
  const text = `${describeExistence('StorageClass', names)}${needsDefault ? isDefault : ''}.`;
  if (
    !claims[0] ||
    !assume('StorageClass', text, { document: claims[0].document, path: ['spec', 'volumeClaimTemplates'] })
  )
    return [];
  return names.map((name) => {
    const isShared = claims.some(
      (claim) =>
        nameOfClass(claim) === name && claim.spec?.accessModes?.some((mode) => mode.endsWith('Many')),
    );
    return storageClass(
      name,
      isShared ? SHARED_PROVISIONER : (provisionerNamedIn(name) ?? provisioner),
      needsDefault && name === DEFAULT_CLASS,
    );
  });
}

/**
 * Guesses the provisioner from a class name such as `nfs-client` or `local-path`, which implies that there's
 * no disk to attach.
 */
function provisionerNamedIn(name: string): string | undefined {
  if (/nfs|efs|cephfs|file|smb|gluster|\bnas\b/.test(name)) return SHARED_PROVISIONER;
  return /local|host-?path|lvm|manual/.test(name) ? 'rancher.io/local-path' : undefined;
}

const storageClass = (name: string, provisioner: string, isDefault = false): StandInObject => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: {
    name,
    ...(isDefault && { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } }),
  },
  provisioner,
  volumeBindingMode: 'WaitForFirstConsumer',
});

const dataOf = (keys: readonly string[]): Record<string, string> =>
  Object.fromEntries(keys.map((key) => [key, 'stand-in']));

/** For each kind, a function that builds a stand-in's fields other than its metadata. */
const bodies: Readonly<Partial<Record<AssumptionId, (keys: readonly string[]) => object>>> = {
  PriorityClass: () => ({ apiVersion: 'scheduling.k8s.io/v1', value: 0 }),
  RuntimeClass: () => ({ apiVersion: 'node.k8s.io/v1', handler: 'runc' }),
  ServiceAccount: () => ({}),
  ConfigMap: (keys) => ({ data: dataOf(keys) }),
  Secret: (keys) => ({ stringData: dataOf(keys) }),
  PersistentVolumeClaim: () => ({
    spec: {
      storageClassName: SHARED_CLASS,
      accessModes: ['ReadWriteMany'],
      resources: { requests: { storage: '1Gi' } },
    },
  }),
};

/** Builds a stand-in for each missing object, with all the keys that Pods read from it. */
export function buildMissingObjects(missing: readonly PodReference[], assume: Assume): StandInObject[] {
  return Object.entries(bodies).flatMap(([kind, body]) => {
    const references = missing.filter((each) => each.kind === kind);
    const names = [...new Set(references.map(({ name }) => name))];
    const keys = references.some((each) => each.keys.length > 0) ? ', with the keys that your Pods read' : '';
    if (
      !references[0] ||
      !assume(kind as AssumptionId, `${describeExistence(kind, names)}${keys}.`, references[0].place)
    )
      return [];
    const objects = new Map<string, StandInObject>();
    for (const { name, namespace } of references) {
      const keys = references.flatMap((each) =>
        each.name === name && each.namespace === namespace ? [...each.keys, ...(each.files ?? [])] : [],
      );
      const metadata = { name, ...(namespace && { namespace }) };
      objects.set(`${namespace}/${name}`, { apiVersion: 'v1', kind, metadata, ...body(keys) });
    }
    const classes = kind === 'PersistentVolumeClaim' ? [storageClass(SHARED_CLASS, SHARED_PROVISIONER)] : [];
    return [...classes, ...objects.values()];
  });
}
