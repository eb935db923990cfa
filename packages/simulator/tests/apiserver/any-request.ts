/** Generates random API requests. Most are nearly valid, so that they get past the first checks. */
import * as fc from 'fast-check';
import type { ApiRequest } from '../../src/api/client/client.ts';
import { encodeObject } from '../../src/api/protobuf/envelope.ts';
import { packageOfGroup } from '../../src/api/protobuf/messages.ts';
import { resources as known } from '../../src/apiserver/resources/registry.ts';
import { anyMessage } from '../api/protobuf/any-message.ts';

const DEPTH = 5;

const names = fc.constantFrom(
  'nginx',
  'node-1',
  'default',
  'kubernetes',
  'a',
  'A_',
  '',
  'ü',
  'x'.repeat(300),
);
const wellTyped = {
  string: fc.oneof(
    { weight: 4, arbitrary: names },
    fc.constantFrom(
      'Always',
      'Exists',
      'In',
      'RuntimeDefault',
      'TCP',
      'Never',
      'v1',
      '10.0.0.1',
      '/a',
      'a=b',
    ),
    fc.string({ unit: 'grapheme', maxLength: 8 }),
  ),
  quantity: fc.constantFrom('1', '100m', '1Gi', '-1', '1e999999999', 'k', '', 'x', 5, null),
};
const wild = { ...wellTyped, wild: fc.oneof(fc.constant(null), fc.jsonValue({ maxDepth: 2 })) };

type Json = Record<string, unknown>;

/** Generates copies of `object` with up to three fields overridden from `other`. */
const withSomeOf = (object: Json, other: fc.Arbitrary<unknown>): fc.Arbitrary<Json> =>
  other.chain((value) =>
    fc
      .subarray(Object.entries(value as Json), { maxLength: Math.min(3, Object.keys(value as Json).length) })
      .map((fields) => ({ ...object, ...Object.fromEntries(fields) })),
  );

/** Generates objects of a kind. One in four may have fields of the wrong type. */
const anyObject = (group: string, kind: string): fc.Arbitrary<unknown> => {
  const name = `${packageOfGroup(group)}.${kind}`;
  return fc.oneof(
    { weight: 3, arbitrary: anyMessage(name, DEPTH, wellTyped) },
    { weight: 1, arbitrary: anyMessage(name, DEPTH, wild) },
  );
};

/** Pods that are valid except for a few random fields, so that they reach the later checks. */
const almostRightPod = fc
  .record({
    container: withSomeOf({ name: 'nginx', image: 'nginx' }, anyMessage('core.Container', DEPTH, wellTyped)),
    spec: withSomeOf({}, anyMessage('core.PodSpec', DEPTH, wellTyped)),
    metadata: withSomeOf({ name: 'nginx' }, anyMessage('meta.ObjectMeta', DEPTH, wellTyped)),
  })
  .map(({ container, spec, metadata }) => ({ metadata, spec: { containers: [container], ...spec } }));

const operations = fc.array(
  fc.record({
    op: fc.constantFrom('add', 'replace', 'remove', 'test', 'copy', 'move', 'x'),
    path: fc.constantFrom(
      '/metadata/labels/a',
      '/spec/containers/0',
      '/spec/containers/-',
      '/spec',
      '',
      '/a~1b',
      'x',
    ),
    from: fc.constantFrom('/spec', '/metadata', ''),
    value: fc.jsonValue(),
  }),
  { maxLength: 3 },
);

const accepts = [
  'application/yaml',
  'application/vnd.kubernetes.protobuf',
  'application/json;as=Table;v=v1;g=meta.k8s.io',
  'x',
];
const contentTypes = [
  'application/json',
  'application/yaml',
  'application/vnd.kubernetes.protobuf',
  'application/merge-patch+json',
  'application/json-patch+json',
  'application/strategic-merge-patch+json',
  'application/apply-patch+yaml',
  'x',
];
const queryNames = [
  ...['dryRun', 'fieldManager', 'force', 'fieldValidation', 'limit', 'continue', 'labelSelector'],
  ...['fieldSelector', 'resourceVersion', 'gracePeriodSeconds', 'propagationPolicy', 'timeout'],
  ...['resourceVersionMatch', 'includeObject'],
];
const queryValues = [
  'All',
  'true',
  '1',
  '0',
  'x',
  'a=b',
  'Strict',
  'Background',
  '',
  'spec.nodeName=node-1',
  '5s',
];

interface RandomRequest {
  readonly method: ApiRequest['method'];
  readonly path: string;
  readonly contentType: string;
  readonly body: unknown;
}

const resources = await Promise.all(known.map((resource) => resource.loadWhole?.() ?? resource));

/** For each resource, a generator of requests that mostly use the names of existing objects. */
const targets = resources.map((resource): fc.Arbitrary<RandomRequest> => {
  const { group, version, resource: plural, kind, namespaced, subresources = {} } = resource;
  const apiVersion = group === '' ? version : `${group}/${version}`;
  const object = (
    plural === 'pods' ? fc.oneof(almostRightPod, anyObject(group, kind)) : anyObject(group, kind)
  ).map((value) => ({ apiVersion, kind, ...(value as Json) }));
  const collection = fc
    .oneof({ weight: 8, arbitrary: fc.constant('default') }, fc.constantFrom('nowhere', ''))
    .map((namespace) => {
      const root = group === '' ? `/api/${version}` : `/apis/${apiVersion}`;
      return `${root}${namespaced && namespace ? `/namespaces/${namespace}` : ''}/${plural}`;
    });
  const below = fc
    .tuple(
      collection,
      fc.oneof({ weight: 8, arbitrary: fc.constantFrom('nginx', 'node-1', 'default') }, fc.webSegment()),
      fc.constantFrom('', '', ...Object.keys(subresources), 'status'),
    )
    .map(([path, name, subresource]) => `${path}/${name}${subresource && `/${subresource}`}`);
  const json = fc.oneof(
    { weight: 4, arbitrary: fc.constant('application/json') },
    fc.constantFrom('application/yaml', 'application/vnd.kubernetes.protobuf'),
  );
  const to = (
    method: ApiRequest['method'],
    path: fc.Arbitrary<string>,
    contentType: fc.Arbitrary<string>,
    body: fc.Arbitrary<unknown>,
  ): fc.Arbitrary<RandomRequest> => fc.record({ method: fc.constant(method), path, contentType, body });
  return fc.oneof(
    { weight: 4, arbitrary: to('POST', collection, json, object) },
    { weight: 2, arbitrary: to('PUT', below, json, object) },
    {
      weight: 4,
      arbitrary: to(
        'PATCH',
        below,
        fc.constantFrom(...contentTypes.slice(3, 7)),
        fc.oneof(object, operations),
      ),
    },
    to('POST', below, json, object),
    to('DELETE', below, json, fc.oneof(fc.constant(undefined), anyMessage('meta.DeleteOptions', 2, wild))),
    to('DELETE', collection, json, fc.constant(undefined)),
    to('GET', fc.oneof(collection, below), json, fc.constant(undefined)),
  );
});
const anything: fc.Arbitrary<RandomRequest> = fc.record({
  method: fc.constantFrom<ApiRequest['method']>('POST', 'PUT', 'PATCH', 'DELETE', 'GET', 'HEAD'),
  path: fc.oneof(
    fc.webPath(),
    fc.constantFrom('/api', '/apis', '/version', '/healthz', '/openapi/v3', '', '/api/v1/pods'),
  ),
  contentType: fc.constantFrom(...contentTypes),
  body: fc.oneof(fc.jsonValue(), operations),
});

export const anyRequest = fc
  .record({
    sent: fc.oneof({ weight: 8, arbitrary: fc.oneof(...targets) }, { weight: 1, arbitrary: anything }),
    text: fc.oneof(
      { weight: 12, arbitrary: fc.constant(undefined) },
      fc.string(),
      fc.json(),
      fc.constantFrom('null', '[]', '{}', '[null]'),
    ),
    accept: fc.oneof({ weight: 4, arbitrary: fc.constant('') }, fc.constantFrom(...accepts)),
    query: fc.dictionary(fc.constantFrom(...queryNames), fc.constantFrom(...queryValues), { maxKeys: 1 }),
  })
  .map(({ sent: { method, path, contentType, body }, text, accept, query }): ApiRequest => {
    const bytes = contentType.endsWith('protobuf') ? protobufOf(body) : undefined;
    return {
      method,
      path,
      query,
      headers: { 'content-type': contentType, ...(accept && { accept }) },
      ...(text !== undefined
        ? { bodyText: text }
        : bytes
          ? { bodyBytes: bytes }
          : body !== undefined && { body }),
    };
  });

function protobufOf(object: unknown): Uint8Array | undefined {
  const { apiVersion, kind } = (object ?? {}) as { apiVersion?: unknown; kind?: unknown };
  if (typeof apiVersion !== 'string' || typeof kind !== 'string') return undefined;
  try {
    return encodeObject(object as { apiVersion: string; kind: string });
  } catch {
    // Protobuf can't encode a value of the wrong type.
    return undefined;
  }
}
