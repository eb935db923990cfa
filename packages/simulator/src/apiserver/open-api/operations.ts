/**
 * Derives the OpenAPI paths and operations from the resources that discovery lists.
 * Source: k8s.io/apiserver/pkg/endpoints/{installer.go,openapi}.
 */

import type { GroupVersionKind } from '../../api/group-version.ts';
import type { ServedResource } from '../discovery/discovery.ts';
import { patchTypes } from '../endpoints/patch.ts';
import { parameters as parameterTable } from './generated/parameters.ts';

export interface Parameter {
  readonly name: string;
  readonly in: 'path' | 'query';
  readonly description?: string;
  readonly type: string;
}

export interface Operation {
  readonly method: string;
  readonly tag: string;
  readonly description: string;
  readonly id: string;
  readonly parameters: readonly Parameter[];
  /** The type of the body, and whether there must be one. */
  readonly body?: { readonly type: string; readonly required: boolean };
  readonly consumes: readonly string[];
  readonly produces: readonly string[];
  /** The name of the response's schema, or undefined for plain text. */
  readonly answer: string | undefined;
  readonly codes: readonly (keyof typeof codeNames)[];
  readonly action?: string;
  readonly kind?: GroupVersionKind;
}

export interface Path {
  readonly path: string;
  readonly operations: readonly Operation[];
  /** The parameters that all of the path's operations share. */
  readonly parameters: readonly Parameter[];
}

export const codeNames = { 200: 'OK', 201: 'Created', 202: 'Accepted' } as const;

export const META = 'io.k8s.apimachinery.pkg.apis.meta.v1.';
export const MEDIA_TYPES = ['application/json', 'application/yaml', 'application/vnd.kubernetes.protobuf'];
const STREAM_TYPES = ['application/json;stream=watch', 'application/vnd.kubernetes.protobuf;stream=watch'];
const ANY = ['*/*'];
export const METHODS = ['get', 'put', 'post', 'delete', 'options', 'head', 'patch'];

/** The resources whose DELETE is documented to return the object. */
const returnDeleted = new Set([
  ...['persistentvolumeclaims', 'persistentvolumes', 'pods', 'podtemplates', 'resourcequotas', 'services'],
  ...['serviceaccounts', 'deviceclasses', 'resourceclaims', 'resourceclaimtemplates', 'resourceslices'],
  ...['csidrivers', 'csinodes', 'storageclasses', 'volumeattachments', 'volumeattributesclasses'],
]);

const packagesByGroup: Readonly<Record<string, string>> = {
  'apiextensions.k8s.io': 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions',
  'apiregistration.k8s.io': 'io.k8s.kube-aggregator.pkg.apis.apiregistration',
};

/** The name of a built-in kind's schema. */
export function typeOf({ group, version, kind }: GroupVersionKind): string {
  return `${packagesByGroup[group] ?? `io.k8s.api.${group.split('.')[0] || 'core'}`}.${version}.${kind}`;
}

const parameterGroups = new Map<string, readonly Parameter[]>();
for (const group of parameterTable.slice(1).split('\n=')) {
  const [action = '', ...lines] = group.split('\n');
  const words = lines.map((line) => line.split(' '));
  parameterGroups.set(
    action,
    words.map(([name = '', type = '']) => ({ name, in: 'query', type })),
  );
}
/** Returns the query parameters of an action such as `list`, or a subresource such as `pods/log`. */
export const parametersOf = (name: string): readonly Parameter[] => parameterGroups.get(name) ?? [];

function textParameter(name: string, place: Parameter['in'], description: string): Parameter {
  return { name, in: place, description, type: 'string' };
}

const pretty = textParameter('pretty', 'query', 'Whether to indent the response.');
const namespace = textParameter('namespace', 'path', "The object's namespace.");
const restOfPath = textParameter('path', 'path', 'path to the resource');

/** Converts a group's name to camel case: `rbac.authorization.k8s.io` becomes `rbacAuthorization`. */
function camel(text: string): string {
  return text
    .replace(/\.k8s\.io$/, '')
    .replace(/[^a-z0-9]+(.)/gi, (_, letter: string) => letter.toUpperCase());
}
const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const article = (noun: string): string =>
  /[^s]s$/.test(noun) ? ' ' : /^[aeiou]/i.test(noun) ? ' an ' : ' a ';

/** The names for a group version. `middle` is its part of an operation ID, such as `AppsV1`. */
function namesOf(groupVersion: string) {
  const [version = '', groupName = ''] = groupVersion.split('/').reverse();
  const root = groupName === '' ? `/api/${version}/` : `/apis/${groupName}/${version}/`;
  const group = camel(groupName || 'core');
  return { groupName, version, root, tag: `${group}_${version}`, middle: capital(group) + capital(version) };
}

/** Builds a read-only path, such as a discovery document. */
function readOnlyPath(
  path: string,
  tag: string,
  id: string,
  description: string,
  answer: string | undefined,
  types = MEDIA_TYPES,
): Path {
  const operation: Operation = {
    ...{ method: 'get', tag, description, id, parameters: [], produces: types, answer },
    consumes: answer === undefined ? [] : types,
    codes: [200],
  };
  return { path, operations: [operation], parameters: [] };
}

/** An operation and its path. */
export type PathOperation = readonly [path: string, operation: Operation];

/** The operations of all resources in a group version. */
export function operationsOf(
  groupVersion: string,
  resources: readonly ServedResource[],
  typeName: (kind: GroupVersionKind) => string = typeOf,
): readonly PathOperation[] {
  const { groupName, version, root, tag, middle } = namesOf(groupVersion);
  const all: PathOperation[] = [];
  for (const resource of resources) {
    const [plural = '', sub] = resource.name.split('/');
    const parent = resources.find(({ name }) => name === plural)?.kind ?? resource.kind;
    const group = resource.group ?? groupName;
    const kind = { group, version: resource.version ?? version, kind: resource.kind };
    const type = typeName(kind);
    const of = sub ? `${sub} of ` : '';
    const scope = resource.namespaced ? 'Namespaced' : '';
    const has = (verb: string): boolean => resource.verbs.includes(verb);
    const name = textParameter('name', 'path', `name of the ${resource.kind}`);
    const defaults = { tag, kind, consumes: ANY, produces: MEDIA_TYPES, answer: type, codes: [200] as const };

    const add = (
      path: string,
      verb: string,
      action: string,
      description: string,
      rest: Partial<Operation> & Pick<Operation, 'method'>,
      suffix = '',
    ): void => {
      const everywhere = suffix.endsWith('ForAllNamespaces');
      const parameters = [
        ...(action === 'connect' ? [] : [pretty]),
        ...(path.includes('{namespace}') ? [namespace] : []),
        ...(path.includes('{name}') ? [name] : []),
        ...(path.endsWith('{path}') ? [restOfPath] : []),
        ...(rest.parameters ?? []),
      ];
      const id = `${verb}${everywhere ? '' : scope}${parent}${capital(sub ?? '')}${suffix}`;
      const operation: Operation = {
        ...defaults,
        description,
        action,
        ...rest,
        id: id.replace(/^(deletecollection|[a-z]+)/, (word) =>
          word === 'deletecollection' ? `delete${middle}Collection` : word + middle,
        ),
        parameters: parameters.sort(byName),
      };
      all.push([root + path, operation]);
    };

    const collection = resource.namespaced ? `namespaces/{namespace}/${plural}` : plural;
    const item = `${collection}/{name}${sub ? `/${sub}` : ''}`;
    const write = { body: { type, required: true }, parameters: parametersOf('post') };
    if (resource.kind.endsWith('Options')) {
      const connect = (path: string, suffix: string): void => {
        for (const method of sub === 'proxy' ? METHODS : ['get', 'post']) {
          const doc = `connect ${method.toUpperCase()} requests to ${of}${parent}`;
          const overrides = {
            method,
            produces: ANY,
            answer: undefined,
            parameters: parametersOf(resource.name),
          };
          add(path, `connect${capital(method)}`, 'connect', doc, overrides, suffix);
        }
      };
      connect(item, '');
      if (sub === 'proxy') connect(`${item}/{path}`, 'WithPath');
      continue;
    }
    const produces = [...MEDIA_TYPES, ...STREAM_TYPES];
    const list = { method: 'get', produces, parameters: parametersOf('list') };
    const lists = has('watch') ? 'list or watch' : 'list';
    const deletion = { body: { type: `${META}DeleteOptions`, required: false } };
    const answer = returnDeleted.has(plural) ? type : `${META}Status`;
    const listed = { ...list, answer: `${type}List` };
    const event = { ...list, answer: `${META}WatchEvent` };
    if (has('list')) add(collection, 'list', 'list', `${lists} objects of kind ${parent}`, listed);
    if (has('create')) {
      const doc = `create${sub ? ` ${sub} of` : ''}${article(parent)}${parent}`;
      add(sub ? item : collection, 'create', 'post', doc, {
        method: 'post',
        codes: [200, 201, 202],
        ...write,
      });
    }
    if (has('deletecollection')) {
      const selection = parametersOf('list').filter(
        (each) => !/^(watch|allowWatchBookmarks)$/.test(each.name),
      );
      add(collection, 'deletecollection', 'deletecollection', `delete collection of ${parent}`, {
        ...{ method: 'delete', ...deletion, answer: `${META}Status` },
        parameters: [...selection, ...parametersOf('delete')],
      });
    }
    const log = {
      answer: undefined,
      produces: ['text/plain', ...MEDIA_TYPES],
      parameters: parametersOf('pods/log'),
    };
    const specified = `${of}the specified ${parent}`;
    if (has('get'))
      add(item, 'read', 'get', `read ${specified}`, { method: 'get', ...(sub === 'log' && log) });
    if (has('update'))
      add(item, 'replace', 'put', `replace ${specified}`, { method: 'put', codes: [200, 201], ...write });
    if (has('delete'))
      add(item, 'delete', 'delete', `delete${article(parent)}${parent}`, {
        ...{ method: 'delete', codes: [200, 202], ...deletion, answer, parameters: parametersOf('delete') },
      });
    if (has('patch'))
      add(item, 'patch', 'patch', `partially update ${specified}`, {
        ...{ method: 'patch', codes: [200, 201], body: { type: `${META}Patch`, required: true } },
        ...{ consumes: patchTypes, parameters: parametersOf('patch') },
      });
    if (resource.namespaced && has('list'))
      add(plural, 'list', 'list', `${lists} objects of kind ${parent}`, listed, 'ForAllNamespaces');
    if (!has('watch')) continue;
    const changes = `watch individual changes to a list of ${parent}. deprecated: use the 'watch' parameter with a list operation instead.`;
    add(`watch/${collection}`, 'watch', 'watchlist', changes, event, 'List');
    if (resource.namespaced)
      add(`watch/${plural}`, 'watch', 'watchlist', changes, event, 'ListForAllNamespaces');
    const one = `watch changes to an object of kind ${parent}. deprecated: use the 'watch' parameter with a list operation instead, filtered to a single item with the 'fieldSelector' parameter.`;
    add(`watch/${item}`, 'watch', 'watch', one, event);
  }
  return all;
}

const byName = (one: Parameter, other: Parameter): number =>
  one.name === other.name ? (one.in < other.in ? -1 : 1) : one.name < other.name ? -1 : 1;

/** Groups operations by path, and moves the parameters that they all share to the path. */
export function pathsOf(all: readonly PathOperation[]): readonly Path[] {
  const byPath = new Map<string, Operation[]>();
  for (const [path, operation] of all) byPath.set(path, [...(byPath.get(path) ?? []), operation]);
  return [...byPath].map(([path, operations]) => {
    const isShared = (candidate: Parameter): boolean =>
      operations.every(({ parameters }) =>
        parameters.some((each) => each.name === candidate.name && each.in === candidate.in),
      );
    // If operations describe a parameter differently, the last description wins.
    const parameters = operations.at(-1)?.parameters.filter(isShared) ?? [];
    const trimmed = operations.map((operation) => ({
      ...operation,
      parameters: operation.parameters.filter((parameter) => !isShared(parameter)),
    }));
    trimmed.sort((one, other) => METHODS.indexOf(one.method) - METHODS.indexOf(other.method));
    return { path, parameters, operations: trimmed };
  });
}

/** The path that lists the resources of a version. */
export function resourceList(groupVersion: string): Path {
  const { root, tag, middle } = namesOf(groupVersion);
  const id = `get${middle}APIResources`;
  return readOnlyPath(root, tag, id, 'get available resources', `${META}APIResourceList`);
}

/** The path that describes a group. */
export function groupPath(groupName: string): Path {
  const tag = camel(groupName || 'core');
  const id = `get${capital(camel(groupName))}APIGroup`;
  return readOnlyPath(`/apis/${groupName}/`, tag, id, 'get information of a group', `${META}APIGroup`);
}

/** The paths that belong to no group. */
export const generalPaths: Readonly<Record<string, Path>> = {
  '.well-known/openid-configuration': readOnlyPath(
    '/.well-known/openid-configuration/',
    'WellKnown',
    'getServiceAccountIssuerOpenIDConfiguration',
    "get service account issuer OpenID configuration, also known as the 'OIDC discovery doc'",
    undefined,
    ['application/json'],
  ),
  api: readOnlyPath(
    '/api/',
    'core',
    'getCoreAPIVersions',
    'get available API versions',
    `${META}APIVersions`,
  ),
  apis: readOnlyPath('/apis/', 'apis', 'getAPIVersions', 'get available API versions', `${META}APIGroupList`),
  'openid/v1/jwks': readOnlyPath(
    '/openid/v1/jwks/',
    'openid',
    'getServiceAccountIssuerOpenIDKeyset',
    'get service account issuer OpenID JSON Web Key Set (contains public token verification keys)',
    undefined,
    ['application/jwk-set+json'],
  ),
  version: readOnlyPath(
    '/version/',
    'version',
    'getCodeVersion',
    'get the version information for this server',
    'io.k8s.apimachinery.pkg.version.Info',
    ['application/json'],
  ),
};

/** The names of the request and response schemas that these paths use. */
export const typesOf = (paths: readonly Path[]): readonly string[] => [
  ...new Set(
    paths.flatMap(({ operations }) =>
      operations.flatMap(({ answer, body }) => [answer ?? [], body?.type ?? []].flat()),
    ),
  ),
];
