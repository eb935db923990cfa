/**
 * A reader's cluster as exported with kubectl, for diagnosing stuck Pods. Its objects are cut down to the
 * fields in `readKinds`.
 */

import type {
  Event,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '@one-pod/simulator/api/generated/core-v1.ts';
import {
  type DeepReadonly,
  isJsonObject,
  type KubeObject,
  objectKey,
} from '@one-pod/simulator/api/object.ts';
import type { PodDisruptionBudget } from '@one-pod/simulator/api/types/policy-v1.ts';
import type { PriorityClass } from '@one-pod/simulator/api/types/scheduling-v1.ts';
import type { StorageClass } from '@one-pod/simulator/api/types/storage-v1.ts';
import { setDefaults } from '@one-pod/simulator/workbench/export/defaults.ts';
import { exportKinds, type Kinds, type Resource } from '@one-pod/simulator/workbench/export/fields.ts';
import { FieldError, InputError, pickFields } from '@one-pod/simulator/workbench/export/shape.ts';
import { type ParsedSchedulerConfiguration, readConfiguration } from './configuration.ts';

interface Types {
  pods: Pod;
  nodes: Node;
  events: Event;
  persistentvolumeclaims: PersistentVolumeClaim;
  persistentvolumes: PersistentVolume;
  storageclasses: StorageClass;
  priorityclasses: PriorityClass;
  poddisruptionbudgets: PodDisruptionBudget;
}
export type ExportedObject<R extends Resource> = DeepReadonly<R extends keyof Types ? Types[R] : KubeObject>;

export class ClusterExport {
  readonly kinds: Kinds = exportKinds;
  configuration: ParsedSchedulerConfiguration | undefined;
  /** Whether the input looks truncated, such as a List without its last lines. */
  isCutOff = false;
  /** Resources that kubectl listed in full. In a file, an empty list looks the same as one that was left out. */
  readonly complete = new Set<Resource>();
  /**
   * The source of each Pod that's only partly known, by `namespace/name`: `describe pod`, a row in `describe
   * node`, or event messages.
   */
  readonly sources = new Map<string, 'describe' | 'node' | 'message'>();
  readonly #stores = new Map<Resource, Map<string, DeepReadonly<KubeObject>>>();

  get isEmpty(): boolean {
    return !this.configuration && [...this.#stores.values()].every(({ size }) => size === 0);
  }

  /** Adds an object or a list of them. Kinds that aren't in `readKinds` are dropped. */
  add(value: unknown, itemKind?: string): void {
    if (Array.isArray(value)) for (const item of value) if (isJsonObject(item)) this.add(item, itemKind);
    if (!isJsonObject(value)) return;
    const kind = typeof value['kind'] === 'string' ? value['kind'] : itemKind;
    if ('items' in value) {
      this.isCutOff ||= kind === undefined && 'apiVersion' in value;
      this.add(value['items'], kind?.replace(/List$/, ''));
    } else if (kind === 'KubeSchedulerConfiguration') this.configuration = readConfiguration(value);
    else if (kind && !isCustomResource(value)) this.#addObject(kind, value);
  }

  #addObject(kind: string, value: Record<string, unknown>): void {
    const read = exportKinds.get(kind);
    if (!read) return rejectMisspelled(kind);
    const name = isJsonObject(value['metadata']) ? value['metadata']['name'] : undefined;
    if (!name) throw new InputError(`One ${kind} doesn't have a name. Was the file edited or cut off?`);
    try {
      const object = Object.assign(pickFields(value, read.fields) as KubeObject, { kind });
      setDefaults(object);
      this.store(read.resource).set(objectKey(object), object);
    } catch (error) {
      if (!(error instanceof FieldError)) throw error;
      throw new InputError(`In the ${kind} ${name}, \`${error.path.join('.')}\` ${error.message}.`);
    }
  }

  /** Adds a stub for a Pod whose spec and status are unknown, unless the export already has its spec. */
  addPartialPod(name: string, namespace: string, nodeName?: string): void {
    const key = `${namespace}/${name}`;
    if (this.#hasSpecOf(key)) return;
    this.add({
      kind: 'Pod',
      metadata: { name, namespace },
      spec: { nodeName },
      status: { phase: 'Pending' },
    });
    this.sources.set(key, 'message');
  }

  #hasSpecOf(key: string): boolean {
    return this.store('pods').has(key) && (this.sources.get(key) ?? 'describe') === 'describe';
  }

  /** Adds another file's objects. They replace those with the same names, unless they say less about a Pod. */
  merge(other: ClusterExport): void {
    // Pasted events have no names of their own, so a new paste replaces all of a Pod's events.
    if (other.sources.size > 0)
      for (const event of this.list('events')) {
        const source = other.sources.get(`${event.metadata.namespace}/${event.involvedObject.name}`);
        if (source && source !== 'node') this.store('events').delete(objectKey(event));
      }
    for (const [resource, objects] of other.#stores) {
      const store = this.store(resource);
      for (const [key, object] of objects) {
        const source = resource === 'pods' ? other.sources.get(key) : undefined;
        if (source === 'node' ? store.has(key) : source === 'message' && this.#hasSpecOf(key)) continue;
        store.set(key, object);
        if (source) this.sources.set(key, source);
        else if (resource === 'pods') this.sources.delete(key);
      }
    }
    for (const resource of other.complete) this.complete.add(resource);
    this.configuration = other.configuration ?? this.configuration;
    this.isCutOff ||= other.isCutOff;
  }

  /** A resource's objects by `namespace/name`. */
  store(resource: Resource): Map<string, DeepReadonly<KubeObject>> {
    const store = this.#stores.get(resource) ?? new Map();
    this.#stores.set(resource, store);
    return store;
  }

  list<R extends Resource>(resource: R): ExportedObject<R>[] {
    return [...this.store(resource).values()] as ExportedObject<R>[];
  }

  get<R extends Resource>(resource: R, key: string): ExportedObject<R> | undefined {
    return this.#stores.get(resource)?.get(key) as ExportedObject<R> | undefined;
  }

  /** Whether the export has no objects of a resource, and may simply have omitted them. */
  lacks(resource: Resource): boolean {
    return this.store(resource).size === 0 && !this.complete.has(resource);
  }

  /** An object's events, with the latest one last. Those of an earlier object with the same name don't count. */
  eventsOf(object: DeepReadonly<KubeObject>): ExportedObject<'events'>[] {
    const { name, namespace, uid } = object.metadata;
    const hasUid = uid !== undefined && uid !== objectKey(object);
    return this.list('events')
      .filter(
        ({ involvedObject: about, metadata }) =>
          about.name === name && about.kind === object.kind && metadata.namespace === namespace,
      )
      .filter(({ involvedObject: about }) => !hasUid || !about.uid || about.uid === uid)
      .sort((a, b) => Date.parse(a.lastTimestamp ?? '') - Date.parse(b.lastTimestamp ?? '') || 0);
  }
}

/**
 * Throws for a misspelled kind such as `node`. Skipping it like any unknown kind would give a wrong answer.
 */
function rejectMisspelled(kind: string): void {
  const letters = kind.normalize('NFKC').replace(/\W/g, '').toLowerCase();
  const meant = [...exportKinds.keys()].find((known) => known.toLowerCase() === letters);
  if (meant) throw new InputError(`The kind "${kind}" should be "${meant}".`);
}

/** Whether an object is in a third-party API group. Such groups reuse kind names, such as Longhorn's Node. */
const isCustomResource = ({ apiVersion }: Record<string, unknown>): boolean =>
  typeof apiVersion === 'string' && apiVersion.includes('.') && !apiVersion.includes('.k8s.io/');
