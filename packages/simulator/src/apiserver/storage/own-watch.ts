/** Helpers for the controllers inside the API server, which watch and write storage without an API client. */

import { groupVersion } from '../../api/group-version.ts';
import type { WatchEvent } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import { EtcdError } from '../../etcd/etcd.ts';
import type { Channel } from '../../sim/channel.ts';
import type { Server } from '../request/request-context.ts';
import { storagePrefix } from './storage.ts';
import type { StoredResource } from './stored-resource.ts';

const WATCHER = 'system:apiserver';

/** Sends every object of a resource to `events`, and then every change. */
export function watchInternally(server: Server, resource: StoredResource, events: Channel<WatchEvent>): void {
  const id = server.nextWatch();
  const path = `/${resource.group ? 'apis' : 'api'}/${groupVersion(resource)}/${resource.resource}`;
  server.emit('watch.opened', { watch: id, path, watcher: WATCHER, resourceVersion: '' });
  server.storage.cache(resource).watch(
    {
      id,
      name: WATCHER,
      prefix: storagePrefix(resource),
      matches: () => true,
      view: '',
      present: (object) => object,
      events,
      bookmark: undefined,
    },
    { kind: 'current', endBookmark: false },
  );
}

/** Tries a write again every second while etcd is down. Gives up if the object is gone. */
export async function retryWhileEtcdIsDown({ sim }: Server, work: () => Promise<void>): Promise<void> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      const code = error instanceof StatusError && error.status.code;
      if (code === 404) return;
      if (code !== 504 && !(error instanceof EtcdError)) throw error;
      await sim.sleep('1s');
    }
  }
}
