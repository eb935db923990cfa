/**
 * The discovery documents, which list the served resources. Each line of the generated table has a resource's
 * name, singular, kind, scope (N for namespaced) and verbs (`*` for all, `=` for get, patch and update),
 * followed by `+` short names, `&` categories and `#` the storage version's hash. Source:
 * k8s.io/apiserver/pkg/endpoints/discovery, kube-aggregator pkg/apiserver/handler_apis.go.
 */
import { StatusError } from '../../api/status.ts';
import { servedResources } from './generated/served-resources.ts';

export interface ServedResource {
  readonly name: string;
  readonly singularName: string;
  readonly namespaced: boolean;
  readonly group?: string;
  readonly version?: string;
  readonly kind: string;
  readonly verbs: readonly string[];
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly storageVersionHash?: string;
}

/** The served resources, keyed by group and version (such as `apps/v1`), in the server's order. */
export type ServedResources = ReadonlyMap<string, readonly ServedResource[]>;

const served = new Map<string, readonly ServedResource[]>();

const everyVerb = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'];
const subresourceVerbs = ['get', 'patch', 'update'];

/** The built-in resources, which every server has. */
export function builtInResources(): ServedResources {
  if (served.size > 0) return served;
  let resources: ServedResource[] = [];
  for (const line of servedResources.trim().split('\n')) {
    if (line.includes(' ')) resources.push(parseResource(line));
    else served.set(line, (resources = []));
  }
  return served;
}

function parseResource(line: string): ServedResource {
  const words = line.split(' ');
  const [name = ''] = words;
  const columns = name.includes('/') ? ['', ...words.slice(1)] : words.slice(1);
  const [singularName = '', spelledKind = '', scope, verbs = '', ...flags] = columns;
  const [kind = '', version, group] = spelledKind.split('/').reverse();
  const flag = (mark: string): string | undefined => flags.find((text) => text.startsWith(mark))?.slice(1);
  const [shortNames, categories, hash] = [flag('+'), flag('&'), flag('#')];
  return {
    name,
    singularName,
    namespaced: scope === 'N',
    ...(group !== undefined && { group }),
    ...(version !== undefined && { version }),
    kind,
    verbs: verbs === '*' ? everyVerb : verbs === '=' ? subresourceVerbs : verbs.split(','),
    ...(shortNames && { shortNames: shortNames.split(',') }),
    ...(categories && { categories: categories.split(',') }),
    ...(hash && { storageVersionHash: hash }),
  };
}

const split = (groupVersion: string): { group: string; version: string } => {
  const [version = '', group = ''] = groupVersion.split('/').reverse();
  return { group, version };
};

export const apiVersions = (serverAddress: string): unknown => ({
  kind: 'APIVersions',
  versions: ['v1'],
  serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress }],
});

/** Builds the discovery documents of one server. */
export class Discovery {
  readonly #served: ServedResources;

  constructor(served: ServedResources) {
    this.#served = served;
  }

  /** Every group and version: `v1`, `apps/v1` …, in the server's order. */
  get groupVersions(): readonly string[] {
    return [...this.#served.keys()];
  }

  get #groups(): readonly string[] {
    return [...new Set(this.groupVersions.map((each) => split(each).group))];
  }

  hasGroup(group: string): boolean {
    return this.#groups.includes(group);
  }

  /** The resources of a version, or undefined if there is no such version. */
  resourceList(groupVersion: string): unknown {
    const resources = this.#served.get(groupVersion);
    if (!resources) return undefined;
    const core = !groupVersion.includes('/');
    return { kind: 'APIResourceList', ...(!core && { apiVersion: 'v1' }), groupVersion, resources };
  }

  #group(name: string): object {
    const versions = this.groupVersions
      .filter((groupVersion) => split(groupVersion).group === name)
      .map((groupVersion) => ({ groupVersion, version: split(groupVersion).version }));
    return { name, versions, preferredVersion: versions[0] };
  }

  group(name: string): unknown {
    return { kind: 'APIGroup', apiVersion: 'v1', ...this.#group(name) };
  }

  groupList(): unknown {
    const groups = this.#groups.filter((name) => name !== '').map((name) => this.#group(name));
    return { kind: 'APIGroupList', apiVersion: 'v1', groups };
  }

  /** The aggregated discovery document, either for the core group or for all other groups. */
  aggregated(core: boolean): unknown {
    const items = this.#groups
      .filter((name) => (name === '') === core)
      .map((name) => ({
        metadata: name === '' ? {} : { name },
        versions: [...this.#served]
          .filter(([groupVersion]) => split(groupVersion).group === name)
          .map(([groupVersion, resources]) => ({
            version: split(groupVersion).version,
            resources: resources
              .filter((each) => !each.name.includes('/'))
              .map((each) => aggregatedOf(each, resources)),
            freshness: 'Current',
          })),
      }));
    return { kind: 'APIGroupDiscoveryList', apiVersion: 'apidiscovery.k8s.io/v2', metadata: {}, items };
  }
}

function aggregatedOf(resource: ServedResource, siblings: readonly ServedResource[]): object {
  const { name, singularName, namespaced, verbs, shortNames, categories } = resource;
  const subresources = siblings
    .filter((each) => each.name.startsWith(`${name}/`))
    .map((each) => ({
      subresource: each.name.slice(name.length + 1),
      responseKind: responseKind(each),
      verbs: each.verbs,
    }));
  return {
    resource: name,
    responseKind: responseKind(resource),
    scope: namespaced ? 'Namespaced' : 'Cluster',
    singularResource: singularName,
    verbs,
    ...(shortNames && { shortNames }),
    ...(categories && { categories }),
    ...(subresources.length > 0 && { subresources }),
  };
}

const responseKind = ({ group = '', version = '', kind }: ServedResource) => ({ group, version, kind });

export const AGGREGATED_DISCOVERY_TYPE =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
const types = 'application/json, application/yaml, application/vnd.kubernetes.protobuf';

/** Whether the client asks for aggregated discovery. Throws a 406 if it accepts no supported type. */
export function wantsAggregated(accept: string): boolean {
  if (accept === '') return false;
  for (const clause of accept.split(',')) {
    const [type = '', ...parameters] = clause.split(';').map((part) => part.trim());
    if (parameters.some((part) => part.startsWith('as='))) {
      const wanted = ['g=apidiscovery.k8s.io', 'v=v2', 'as=APIGroupDiscoveryList'];
      if (type === 'application/json' && wanted.every((part) => parameters.includes(part))) return true;
    } else if ([...types.split(', '), '*/*'].includes(type)) return false;
  }
  throw new StatusError(406, 'NotAcceptable', `only the following media types are accepted: ${types}`);
}
