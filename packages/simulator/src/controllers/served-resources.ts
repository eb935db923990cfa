/**
 * Discovers the resources that the API server serves, each in its preferred version.
 * Source: client-go discovery, `ServerPreferredResources`.
 */
import type { ApiClient } from '../api/client/client.ts';

export interface ServedResource {
  /** The plural, such as `deployments`. */
  readonly name: string;
  /** The API group, or `''` for the core group. */
  readonly group: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespaced: boolean;
  readonly verbs: readonly string[];
  readonly hasScale: boolean;
}

/** The response to aggregated discovery. Source: k8s.io/api/apidiscovery/v2. */
interface GroupDiscoveryList {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    /** The group's versions, with the preferred one first. */
    readonly versions: readonly { readonly version: string; readonly resources?: readonly Discovered[] }[];
  }[];
}

interface Discovered {
  readonly resource: string;
  readonly responseKind: { readonly kind: string };
  readonly scope: 'Cluster' | 'Namespaced';
  readonly subresources?: readonly { readonly subresource: string }[];
  readonly verbs: readonly string[];
}

const headers = { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' };

/** Asks the API server for all resources that support `delete`. */
export async function discoverDeletableResources(client: ApiClient): Promise<readonly ServedResource[]> {
  const resources: ServedResource[] = [];
  for (const path of ['/api', '/apis']) {
    const { items } = await client.request<GroupDiscoveryList>({ method: 'GET', path, headers });
    for (const { metadata, versions } of items) {
      const group = metadata.name ?? '';
      const [preferred] = versions;
      for (const { resource, responseKind, scope, verbs, subresources = [] } of preferred?.resources ?? []) {
        if (!verbs.includes('delete')) continue;
        const apiVersion = `${group && `${group}/`}${preferred?.version}`;
        const { kind } = responseKind;
        resources.push({
          name: resource,
          group,
          apiVersion,
          kind,
          namespaced: scope === 'Namespaced',
          verbs,
          hasScale: subresources.some(({ subresource }) => subresource === 'scale'),
        });
      }
    }
  }
  return resources;
}

/** The API path of a kind's objects, in one namespace or in all of them. */
export function collectionPath({ name, group, apiVersion }: ServedResource, namespace = ''): string {
  const root = group ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
  return namespace ? `${root}/namespaces/${namespace}/${name}` : `${root}/${name}`;
}
