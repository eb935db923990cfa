/** How the API server writes objects and watch events for a request: as lines of JSON, or as protobuf. */
import type { ApiRequest } from '../../api/client/client.ts';
import { goJsonText } from '../../api/encoding/go-values.ts';
import type { KubeObject, WatchEvent } from '../../api/object.ts';
import { bytesOf, textOf } from '../capture/fields.ts';

export interface ResponseEncoding {
  readonly watchType: string;
  body(body: unknown): Uint8Array;
  event(event: WatchEvent): Uint8Array;
}

const PROTOBUF = 'application/vnd.kubernetes.protobuf';

/**
 * Picks JSON or protobuf from the request's Accept header. `restore` adds back a body's omitted
 * `managedFields`.
 */
export async function responseEncoding(
  request: ApiRequest,
  restore: (body: unknown) => unknown,
): Promise<ResponseEncoding> {
  const whole = <T>(body: T): T => (request.managedFields === false ? (restore(body) as T) : body);
  const plain = (body: unknown = ''): Uint8Array =>
    body instanceof Uint8Array
      ? body
      : bytesOf(typeof body === 'string' ? body : `${goJsonText(whole(body))}\n`);
  const json = { watchType: 'application/json', body: plain, event: plain };
  if (!request.headers?.accept?.includes(PROTOBUF)) return json;

  const { encodeObject, readObject } = await import('../../api/protobuf/envelope.ts');
  const { frameOf, watchesInProtobuf } = await import('../../apiserver/negotiation/protobuf-watch.ts');
  return {
    ...json,
    body(body) {
      const isObject = body instanceof Uint8Array && textOf(body.subarray(0, 4)) === 'k8s\0';
      return (isObject && encodeObject(whole<KubeObject>(readObject(body).object))) || plain(body);
    },
    ...(watchesInProtobuf(request) && {
      watchType: `${PROTOBUF};stream=watch`,
      event: (event) => frameOf(whole(event)),
    }),
  };
}
