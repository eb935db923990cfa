import type { Resource } from './discovery.ts';
import type { KubeObject } from './objects.ts';
import type { Registry } from './registry.ts';
import { Status } from './status.ts';
import { update } from './update.ts';
import { check } from './validation.ts';

/** The object and the version that a write is meant for. */
export interface Preconditions {
  uid?: string | undefined;
  resourceVersion?: string;
}

/** Gets each object ready for the Registry. */
export class Writes {
  #registry: Registry;
  #generated = 0;

  constructor(registry: Registry) {
    this.#registry = registry;
  }

  checkPreconditions(key: string, sent?: Preconditions): void {
    const stored = this.#registry.store.get(key)?.metadata;
    for (const [field, label] of [
      ['uid', 'UID'],
      ['resourceVersion', 'ResourceVersion'],
    ] as const)
      if (
        stored &&
        sent?.[field] &&
        sent[field] !== stored[field]
      )
        throw new Status(
          'Conflict',
          `Precondition failed: ${label} in precondition: ` +
            `${sent[field]}, ${label} in object meta: ` +
            (stored[field] ?? ''),
        );
  }

  create(resource: Resource, sent: KubeObject): KubeObject {
    const { metadata } = sent;
    if (metadata && 'generateName' in metadata)
      while (!metadata.name) {
        const number = ++this.#generated;
        const name = `${metadata.generateName}${number}`;
        const key = `${resource.name}/${name}`;
        if (!this.#registry.store.get(key))
          metadata.name = name;
      }
    check(sent, resource.kind);
    const { apiVersion, name } = resource;
    const key = `${name}/${metadata.name}`;
    const object = { apiVersion, ...sent };
    return this.#registry.create(key, object);
  }

  /** A Pod keeps its node, and any object keeps its status. */
  replace(
    resource: Resource,
    key: string,
    sent: KubeObject,
  ): KubeObject {
    check(sent, resource.kind);
    if (key !== `${resource.name}/${sent.metadata.name}`)
      throw new Status('BadRequest', "a name can't change");
    const stored = this.#registry.store.get(key);
    const nodeName = stored?.spec?.nodeName;
    if (nodeName) sent.spec = { nodeName, ...sent.spec };
    if (stored && sent.spec?.nodeName !== nodeName)
      throw new Status('BadRequest', "nodeName can't change");
    delete sent.status;
    if (stored?.status) sent.status = stored.status;
    // A copy without a version replaces whatever is there.
    sent.metadata.resourceVersion ??=
      stored?.metadata.resourceVersion ?? '';
    return this.#registry.update(key, sent);
  }

  /** This only changes the status, so it skips admission. */
  replaceStatus(key: string, sent: KubeObject): KubeObject {
    const copy = structuredClone(this.#registry.get(key));
    const seen = sent.metadata?.resourceVersion;
    if (seen) copy.metadata.resourceVersion = seen;
    copy.status = sent.status ?? {};
    update(this.#registry.store, key, copy);
    return this.#registry.get(key);
  }
}
