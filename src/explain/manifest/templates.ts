/** Extracts the Pod templates from a manifest's objects, which haven't been validated yet. */
import type { Container, PodSpec } from '@one-pod/simulator/api/generated/core-v1.ts';
import { isJsonObject, type KubeObject, withoutNulls } from '@one-pod/simulator/api/object.ts';
import type { FieldPlace } from './lines.ts';
import type { FieldPath } from './read.ts';
import { desiredPodCount, makesPods, templateOf, templatePath, type Workload } from './workloads.ts';

export interface WorkloadTemplate {
  readonly document: number;
  readonly workload: Workload;
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly spec: PodSpec;
  /** The number of Pods. For a DaemonSet, the number per node. */
  readonly replicas: number;
  /** All containers, with the init containers first. */
  readonly containers: readonly {
    readonly container: Container;
    readonly isInit: boolean;
    readonly place: FieldPlace;
  }[];
  /** Returns the location in the manifest of a field in the Pod's `spec`. */
  at(...path: FieldPath): FieldPlace;
}

export const namespaceOf = ({ metadata }: KubeObject): string => String(metadata.namespace || 'default');

export function templatesOf(objects: readonly KubeObject[]): WorkloadTemplate[] {
  return findWellFormed<Workload>(objects, makesPods).flatMap(([workload, document]) => {
    const { metadata, spec } = templateOf(workload) ?? {};
    if (!spec?.containers) return [];
    const at = (...path: FieldPath): FieldPlace => ({
      document,
      path: [...templatePath(workload), 'spec', ...path],
    });
    const containers = (['initContainers', 'containers'] as const).flatMap((list) =>
      (spec[list] ?? []).map((container, index) => ({
        container,
        isInit: list === 'initContainers',
        place: at(list, index),
      })),
    );
    const replicas = Number(desiredPodCount(workload) ?? 1) || 0;
    const labels = metadata?.labels ?? {};
    return [{ document, workload, namespace: namespaceOf(workload), labels, spec, replicas, containers, at }];
  });
}

/**
 * Returns the objects that match `wanted`, without null fields, each with its index. Skips objects in which a
 * field that we read has the wrong type, because the API server will reject those.
 */
export function findWellFormed<T = KubeObject>(
  objects: readonly KubeObject[],
  wanted: string | ((object: KubeObject) => boolean),
): [object: T, document: number][] {
  return objects.flatMap((object, document): [T, number][] => {
    const isBuiltIn = /^[^.]*$|\.k8s\.io\/v/.test(String(object.apiVersion));
    if (typeof wanted === 'string' ? object.kind !== wanted || !isBuiltIn : !wanted(object)) return [];
    const clean = withoutNulls(object);
    return hasRightTypes(clean) ? [[clean as T, document]] : [];
  });
}

const fieldSet = (names: string): Set<string> => new Set(names.split(' '));
const listsOfObjects = fieldSet(
  'containers initContainers volumes volumeMounts env envFrom ports items sources imagePullSecrets topologySpreadConstraints nodeSelectorTerms matchExpressions volumeClaimTemplates rules paths webhooks subjects',
);
const listsOfText = fieldSet('command args values accessModes');
const texts = fieldSet(
  'name image mountPath subPath path secretName claimName key topologyKey storageClassName',
);
/** The fields that hold maps with user-defined keys, whose contents aren't type-checked. */
const maps = fieldSet(
  'labels annotations data stringData matchLabels selector nodeSelector volumeAttributes',
);

function hasRightTypes(value: unknown): boolean {
  if (typeof value !== 'object') return true;
  return Object.entries(value ?? {}).every(([key, field]) => {
    if (maps.has(key)) return isJsonObject(field);
    if (texts.has(key)) return typeof field === 'string';
    if (listsOfText.has(key)) return Array.isArray(field) && field.every((each) => typeof each === 'string');
    if (listsOfObjects.has(key) && !(Array.isArray(field) && field.every(isJsonObject))) return false;
    return hasRightTypes(field);
  });
}
