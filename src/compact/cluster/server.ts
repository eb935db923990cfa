/**
 * The chapters' API server. It's the course's, with Kubernetes'
 * order for lists, and its defaults and messages for writes.
 */
import { apiServer, type Server } from '../api-server.ts';
import type { Resource } from '../discovery.ts';
import type { KubeObject } from '../objects.ts';
import { Status } from '../status.ts';
import { Store } from '../store.ts';
import type { Columns } from '../tables.ts';
import { Writes } from '../writes.ts';
import { checkName, decode } from './check-pod.ts';
import {
  describeKey,
  type PodRegistry,
} from './pod-registry.ts';

/** Lists, and a watch's first events, are sorted by name. */
export class SortedStore extends Store {
  override list(): KubeObject[] {
    return super
      .list()
      .sort((a, b) =>
        a.metadata.name < b.metadata.name ? -1 : 1,
      );
  }
}

class DecodedWrites extends Writes {
  #registry: PodRegistry;

  constructor(registry: PodRegistry) {
    super(registry);
    this.#registry = registry;
  }

  override create(
    resource: Resource,
    sent: KubeObject,
  ): KubeObject {
    const object = decode(sent, resource);
    const key = `${resource.name}/${object.metadata.name}`;
    // A Pod's name is only checked after `mutate`.
    if (object.kind === 'Pod')
      return this.#registry.create(key, object);
    if (!('generateName' in object.metadata)) checkName(object);
    return super.create(resource, object);
  }

  override replace(
    resource: Resource,
    key: string,
    sent: KubeObject,
  ): KubeObject {
    const object = decode(sent, resource);
    checkNameInUrl(key, object.metadata.name);
    this.#checkVersion(key, object);
    return super.replace(resource, key, object);
  }

  override replaceStatus(
    key: string,
    sent: KubeObject,
  ): KubeObject {
    const name = sent.metadata?.name;
    if (name) checkNameInUrl(key, name);
    this.#checkVersion(key, sent);
    return super.replaceStatus(key, sent);
  }

  #checkVersion(key: string, sent: KubeObject): void {
    const { metadata } = this.#registry.get(key);
    const seen = sent.metadata?.resourceVersion;
    if (seen && seen !== metadata.resourceVersion)
      throw new Status(
        'Conflict',
        'Operation cannot be fulfilled on ' +
          `${describeKey(key)}: ` +
          'the object has been modified; please apply your ' +
          'changes to the latest version and try again',
      );
  }
}

function checkNameInUrl(key: string, sentName = ''): void {
  const [, name] = key.split('/');
  if (sentName !== name)
    throw new Status(
      'BadRequest',
      `the name of the object (${sentName}) ` +
        `does not match the name on the URL (${name})`,
    );
}

export function clusterServer(
  registry: PodRegistry,
  columns: Record<string, Columns>,
): Server {
  const writes = new DecodedWrites(registry);
  const options = { columns, registry, writes };
  const server = apiServer(registry.store, options);
  return (request) => {
    const url = new URL(request.url);
    const selector = url.searchParams.get('fieldSelector');
    if (!selector || request.method !== 'GET')
      return server(request);
    // A field selector may have a value that no name has, such
    // as `a b`. queries.ts refuses that, so ask it for `_`.
    const plain = selector.replace(
      /=[^,=]*[^\w.,=!-][^,=]*(?=,|$)/g,
      '=_',
    );
    url.searchParams.set('fieldSelector', plain);
    return server(
      new Request(url, { headers: request.headers }),
    );
  };
}
