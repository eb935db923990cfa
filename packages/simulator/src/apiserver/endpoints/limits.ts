/** Limits on the size of an object, and on the number of objects in the cluster. */

import { utf8 } from '../../api/encoding/utf8.ts';
import type { KubeObject } from '../../api/object.ts';
import { forbidden, StatusError } from '../../api/status.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';

/** etcd's --max-request-bytes. */
const ETCD_BYTES_MAX = 1_572_864;
/** The largest request that etcd's gRPC client will send. */
const GRPC_BYTES_MAX = 2_097_152;

/** The simulator's own limits, which keep a typo in `--replicas` from using up your memory. */
const PODS_MAX = 10_000;
const OBJECTS_PER_KIND_MAX = 100_000;

/** Throws a 500 if the object is too big for etcd. Skips `typed` requests, which cluster components send. */
export async function checkStoredSize({ request, server }: RequestContext, object: KubeObject) {
  if (request.typed) return;
  const json = JSON.stringify(object);
  // Skip the exact measurement for a small object. A string's UTF-8 size is at most 3 times its `length`.
  if (json.length * 3 <= ETCD_BYTES_MAX) return;
  const { encodeObject } = await server.sim.load(() => import('../../api/protobuf/envelope.ts'));
  // `encodeObject` returns undefined for custom resources, which are stored as JSON.
  const { length } = encodeObject(object) ?? utf8(json);
  if (length > GRPC_BYTES_MAX) {
    const why = `trying to send message larger than max (${length} vs. ${GRPC_BYTES_MAX})`;
    throw new StatusError(500, '', `rpc error: code = ResourceExhausted desc = ${why}`);
  }
  if (length > ETCD_BYTES_MAX) throw new StatusError(500, '', 'etcdserver: request is too large');
}

/** Throws a 403 if there's no room for another object of this kind. */
export function checkObjectCount({ server }: RequestContext, resource: Resource, object: KubeObject): void {
  const limit = resource.group === '' && resource.resource === 'pods' ? PODS_MAX : OBJECTS_PER_KIND_MAX;
  if (server.storage.cache(resource).size < limit) return;
  const why = `this simulated cluster can't hold more than ${limit} ${resource.resource}. Scale down or delete some first.`;
  throw forbidden(resource, object.metadata.name ?? '', why);
}
