/** All kinds that aren't in registry.ts, custom resources included. They load when a request asks for one of them. */

import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { notFound } from '../../api/status.ts';
import { isConditionTrue } from '../custom-resources/conditions.ts';
import { convertingStorage } from '../custom-resources/converting-storage.ts';
import { buildCustomResource } from '../custom-resources/custom-resource.ts';
import { startDefinitionController } from '../custom-resources/definition-controller.ts';
import { sortByVersionPriority } from '../custom-resources/version-priority.ts';
import { hasWebhook } from '../custom-resources/versions.ts';
import { perObject } from '../per-object.ts';
import type { RequestContext, RequestStorage, Server } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { metadataInOrder } from '../storage/metadata.ts';
import { createBootstrapObjects } from './bootstrap-objects.ts';
import { builtInKinds } from './built-in-kinds.ts';
import { aggregatedKinds } from './extensions/aggregated-kinds.ts';
import { customResourceDefinitions } from './extensions/customresourcedefinitions.ts';

type Definition = DeepReadonly<CustomResourceDefinition>;

/** Finds the request's resource. Also adds any deprecation warning, and sets a custom resource's storage. */
export function findMore(context: RequestContext): Resource | undefined {
  const { server, info, warnings } = context;
  const kinds = moreKinds(server);
  const resource = kinds.find(info.group, info.resource, info.version);
  // A custom resource without this subresource answers as if the object were missing.
  if (resource?.goType && info.subresource && !ownValue(resource.subresources, info.subresource))
    throw notFound(resource, info.name);
  if (resource?.deprecated) warnings.push(resource.deprecated);
  if (resource?.goType) context.storage = kinds.storageOf(resource);
  return resource;
}

export function moreKinds(server: Server): MoreKinds {
  server.moreKinds ??= new MoreKinds(server);
  return server.moreKinds as MoreKinds;
}

/** Finds a resource by apiVersion and kind. Custom resources are looked up in `definitions`. */
export const findMoreKind = (
  apiVersion: string,
  kind: string,
  definitions: readonly Definition[] = [],
): Resource | undefined =>
  [...builtInKinds, ...definitions.flatMap(versionsOf)].find(
    (known) => known.kind === kind && groupVersion(known) === apiVersion,
  );

/** The resources of a definition, one for each version that is served, the preferred one first. */
const versionsOf: (definition: Definition) => readonly Resource[] = perObject((definition) => {
  const served = definition.spec?.versions.filter((version) => version.served) ?? [];
  return sortByVersionPriority(served).map((version) =>
    buildCustomResource(definition, version, () => versionsOf(definition)),
  );
});

/** One API server's state for the kinds outside registry.ts. The first request for such a kind creates it. */
class MoreKinds {
  readonly #server: Server;
  readonly #converting = new WeakMap<Resource, RequestStorage>();
  readonly #initialized = new Set<Resource>();

  constructor(server: Server) {
    this.#server = server;
  }

  /** Finds a resource. Without a version, it returns the version that the server prefers. */
  find(group: string, plural: string, version?: string): Resource | undefined {
    const matches = (known: Resource): boolean =>
      known.resource === plural &&
      known.group === group &&
      (version === undefined || known.version === version);
    const resource = builtInKinds.find(matches);
    if (resource) this.#initialize(resource);
    const custom = resource ? undefined : this.custom().find(matches);
    if (custom) this.#server.storage.cache(custom);
    return resource ?? custom ?? this.aggregated().find(matches);
  }

  findKind(apiVersion: string, kind: string): Resource | undefined {
    const resource = findMoreKind(apiVersion, kind, this.definitions());
    return resource && this.find(resource.group, resource.resource, resource.version);
  }

  /** The custom resources that are served now. */
  custom(): readonly Resource[] {
    return this.definitions().flatMap(versionsOf);
  }

  /** The CustomResourceDefinitions that are established. */
  definitions(): readonly Definition[] {
    const all = this.#server.storage.cachedList(customResourceDefinitions as Resource, '');
    return (all as KubeObject[] as CustomResourceDefinition[]).filter((each) =>
      isConditionTrue(each, 'Established'),
    );
  }

  /** The storage for a custom resource. It calls the conversion webhook if the definition has one. */
  storageOf(resource: Resource): RequestStorage {
    const definition = this.definitions().find((each) => versionsOf(each).includes(resource));
    if (!definition || !hasWebhook(definition)) return this.#server.storage;
    const storage = this.#converting.get(resource) ?? convertingStorage(this.#server, definition, resource);
    this.#converting.set(resource, storage);
    return storage;
  }

  /** The resources that aggregated API servers serve. */
  aggregated(): readonly Resource[] {
    return aggregatedKinds(this.#server);
  }

  /** Starts caching a kind on its first use, and creates its bootstrap objects. */
  #initialize(resource: Resource): void {
    // Skip kinds that are never stored, such as TokenReview and ComponentStatus.
    if (resource.answer || resource.connect || this.#initialized.has(resource)) return;
    this.#initialized.add(resource);
    const { sim, storage } = this.#server;
    if (resource.storedAs) return;
    const isNew = storage.cachedList(resource, '').length === 0;
    for (const object of isNew ? createBootstrapObjects(resource.kind, sim.seed) : []) {
      const metadata = metadataInOrder({
        ...object.metadata,
        ...(resource.kind !== 'ServiceCIDR' && { generation: 1 }),
      });
      storage.load(resource, { ...object, metadata }, storage.revision);
    }
    if (resource.kind === 'CustomResourceDefinition')
      startDefinitionController(this.#server, resource, (definition) =>
        isConditionTrue(definition, 'Established') ? versionsOf(definition)[0] : undefined,
      );
  }
}
