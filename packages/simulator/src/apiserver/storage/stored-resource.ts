/** What the storage layer needs to know about a resource: its names, and where its objects are stored. */
import type { GoType } from '../../api/go-types/go-types.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';

export interface StoredResource {
  /** The API group, such as `apps`, or `''` for the core group. */
  readonly group: string;
  readonly version: string;
  /** The plural name that's used in URLs, such as `pods`. */
  readonly resource: string;
  readonly kind: string;
  readonly singular?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly namespaced: boolean;
  /** The subresources by name, such as `status`. */
  readonly subresources?: Readonly<Record<string, unknown>>;
  /** The type of a custom resource's objects. The built-in types are in api/go-types. */
  readonly goType?: GoType;
  /** Returns this resource in each of its API versions. `storedAs` converts objects between the versions. */
  versions?(): readonly StoredResource[];
  /** The resource's prefix under /registry/, if that isn't its plural. For Nodes, it's `minions`. */
  readonly storagePrefix?: string;
  /** The seconds until etcd deletes an object, such as an Event. If unset, objects don't expire. */
  readonly ttlSeconds?: number;
  /** The field that the watch cache uses as an index, such as `spec.nodeName`, and a function that reads it. */
  readonly trigger?: { readonly field: string; of(object: DeepReadonly<KubeObject>): string };
  /**
   * The resource whose storage this one shares, and the conversions between them. For example, the Events of
   * `events.k8s.io` are stored as core Events.
   */
  readonly storedAs?: {
    readonly resource: StoredResource;
    toStorage(object: DeepReadonly<KubeObject>): KubeObject;
    fromStorage(object: DeepReadonly<KubeObject>): KubeObject;
  };
}

/** Converts a stored object to the requested group and version. */
export const toRequestedVersion = (resource: StoredResource, object: KubeObject): KubeObject =>
  resource.storedAs ? resource.storedAs.fromStorage(object) : object;
