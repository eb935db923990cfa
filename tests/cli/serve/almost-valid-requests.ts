/** Requests with a valid object that has one random field. Many are accepted, so they also reach the controllers. */

import { messageOf, messageOfKind } from '@one-pod/simulator/api/protobuf/messages.ts';
import { findMoreKind } from '@one-pod/simulator/internal/apiserver/resources/more-kinds.ts';
import { findKind } from '@one-pod/simulator/internal/apiserver/resources/registry.ts';
import { anyMessage } from '@one-pod/simulator/internal/tests/api/protobuf/any-message.ts';
import { smallObjects } from '@one-pod/simulator/internal/tests/apiserver/small-objects.ts';
import * as fc from 'fast-check';
import type { ApiRequest } from '#engine';

const values = {
  string: fc.constantFrom('a', 'x', 'nginx', 'node-1', ''),
  quantity: fc.constantFrom('1', '1Gi'),
};

/** A JSON replacer that keeps numbers below 4, so that a Deployment can't ask for a billion Pods. */
const smallNumbers = (_key: string, value: unknown): unknown =>
  typeof value === 'number' ? value % 4 : value;

function requestsFor(type: string, small: Readonly<Record<string, unknown>>): fc.Arbitrary<ApiRequest> {
  const [apiVersion = '', kind = ''] = type.split(' ');
  const { group, namespaced, resource } = findKind(apiVersion, kind) ?? findMoreKind(apiVersion, kind) ?? {};
  const path = `/api${group && 's'}/${apiVersion}${namespaced ? '/namespaces/default' : ''}/${resource}`;
  const spec = `${messageOfKind(apiVersion, kind)}Spec`;
  const [part, message] = messageOf(spec) ? ['spec', spec] : ['metadata', 'meta.ObjectMeta'];
  const valid: Record<string, object> = { metadata: { name: 'x' }, ...small };
  const methods = fc.constantFrom('POST', 'POST', 'PATCH', 'DELETE');
  return fc.tuple(methods, anyMessage(message, 3, values), fc.nat()).map(([method, random, index]) => {
    if (method === 'DELETE') return { method, path: `${path}/x` };
    const fields = Object.entries(JSON.parse(JSON.stringify(random, smallNumbers)));
    const field = Object.fromEntries(fields.splice(index % fields.length, 1));
    const body = { ...valid, [part]: { ...valid[part], ...field } };
    return { method, path: method === 'POST' ? path : `${path}/x`, body };
  });
}

export const almostValidRequest = fc.oneof(
  ...Object.entries(smallObjects)
    // Skip webhooks and APIServices, which would make the server call other programs.
    .filter(([type]) => !/Webhook|APIService/.test(type))
    .map(([type, small]) => requestsFor(type, small)),
);
