/**
 * An object that Kustomize is transforming, along with its earlier names.
 * Source: sigs.k8s.io/kustomize/api/resource and resmap.
 */

import type { KubeObject } from '../../api/object.ts';
import { parseLabelSelector } from '../../api/parse-label-selector.ts';
import { CommandError } from '../errors/errors.ts';
import { resourceTypes } from '../resource/resources.ts';
import type { PatchTarget } from './kustomization.ts';

export interface ResourceId {
  readonly name: string;
  /** The namespace, or `default` if the object has none. */
  readonly namespace: string;
}

export class Resource {
  object: KubeObject;
  /** The object's earlier names and namespaces, oldest first. Patches and references can still use them. */
  readonly earlierIds: ResourceId[] = [];
  readonly prefixes: string[] = [];
  readonly suffixes: string[] = [];
  needsHash = false;

  constructor(object: KubeObject) {
    // Copy through JSON, because a YAML alias can make two fields share one value.
    this.object = JSON.parse(JSON.stringify(object));
  }

  get kind(): string {
    return this.object.kind;
  }

  get group(): string {
    return groupOf(this.object);
  }

  get version(): string {
    return versionOf(this.object);
  }

  get isNamespaced(): boolean {
    return !resourceTypes.some(({ kind, namespaced }) => kind === this.kind && !namespaced);
  }

  get id(): ResourceId {
    const { name = '', namespace } = this.object.metadata;
    return { name, namespace: (this.isNamespaced && namespace) || 'default' };
  }

  get ids(): ResourceId[] {
    return [...this.earlierIds, this.id];
  }

  /** Returns the ID that Kustomize prints in errors, such as `Deployment.v1.apps/web.[noNs]`. */
  toString(): string {
    return formatResourceId(this.object);
  }

  rename(change: Partial<ResourceId>): void {
    this.earlierIds.push(this.id);
    Object.assign(this.object.metadata, change);
  }

  /** Whether this is, or once was, the object that a patch or a generator names. */
  isNamedBy(other: KubeObject): boolean {
    const wanted = new Resource(other).id;
    return (
      this.kind === other.kind &&
      (!other.apiVersion || other.apiVersion === this.object.apiVersion) &&
      this.ids.some(({ name, namespace }) => name === wanted.name && namespace === wanted.namespace)
    );
  }

  /**
   * Whether a patch's `target` selects this resource. Its fields are regular expressions, except for the
   * selectors.
   */
  matches(target: PatchTarget): boolean {
    const fits = (pattern: string | undefined, ...texts: string[]): boolean =>
      !pattern || texts.some((text) => new RegExp(`^(?:${pattern})$`).test(text));
    const [original = this.id] = this.earlierIds;
    const { labels = {}, annotations = {} } = this.object.metadata;
    try {
      return (
        (['group', 'version', 'kind'] as const).every((key) => fits(target[key], this[key])) &&
        (['name', 'namespace'] as const).every((key) => fits(target[key], original[key], this.id[key])) &&
        parseLabelSelector(target.labelSelector ?? '').matches(labels ?? {}) &&
        parseLabelSelector(target.annotationSelector ?? '').matches(annotations ?? {})
      );
    } catch (error) {
      throw new CommandError(`invalid target ${JSON.stringify(target)}: ${(error as Error).message}`);
    }
  }
}

const groupOf = ({ apiVersion = '' }: Partial<KubeObject>): string =>
  String(apiVersion).replace(/\/?[^/]*$/, '');

const versionOf = ({ apiVersion = '' }: Partial<KubeObject>): string =>
  String(apiVersion).replace(/.*\//, '');

export const formatResourceId = (object: KubeObject): string =>
  `${object.kind}.${versionOf(object) || '[noVer]'}.${groupOf(object) || '[noGrp]'}/${object.metadata.name}.${object.metadata.namespace || '[noNs]'}`;
