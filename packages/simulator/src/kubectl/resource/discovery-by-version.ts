/**
 * Legacy API discovery, which fetches each API version's resource types with a separate request.
 * Source: k8s.io/client-go/discovery/cached/memory/memcache.go, `refreshLocked`.
 */

import { apiPathOf } from '../../api/group-version.ts';
import { formatLogValue, klog } from '../errors/klog.ts';
import { isFailure } from '../errors/printed-error.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';

/** A group, as aggregated discovery describes it. */
export interface GroupDiscovery {
  readonly metadata?: { readonly name?: string };
  readonly versions?: readonly {
    readonly version: string;
    readonly resources?: readonly {
      readonly resource: string;
      readonly responseKind?: { readonly kind: string };
      readonly scope: string;
      readonly verbs?: readonly string[];
      readonly shortNames?: readonly string[];
      readonly categories?: readonly string[];
    }[];
  }[];
}

/** A response from `/api` or `/apis`: aggregated (`items`), or legacy (`versions` or `groups`). */
export interface GroupList {
  readonly items?: readonly GroupDiscovery[];
  readonly versions?: readonly string[];
  readonly groups?: readonly {
    readonly name: string;
    readonly versions?: readonly { readonly version: string }[];
  }[];
}

interface Resource {
  readonly name: string;
  readonly kind: string;
  readonly namespaced: boolean;
}

/** Returns a response's groups in the aggregated form. Those from a legacy response have no resources yet. */
export const groupsIn = ({ items, versions, groups = [] }: GroupList): readonly GroupDiscovery[] =>
  items ??
  (versions
    ? [{ versions: versions.map((version) => ({ version })) }]
    : groups.map(({ name, versions: listed = [] }) => ({ metadata: { name }, versions: listed })));

export async function fetchGroupResources(
  session: Session,
  groups: readonly GroupDiscovery[],
): Promise<GroupDiscovery[]> {
  const filled: GroupDiscovery[] = [];
  for (const group of groups) {
    const versions = [];
    for (const { version } of group.versions ?? []) {
      const listed = await fetchResources(session, [group.metadata?.name, version].filter(Boolean).join('/'));
      const resources = listed
        .filter(({ name }) => !name.includes('/'))
        .map(({ name, kind, namespaced, ...others }) => ({
          ...others,
          resource: name,
          responseKind: { kind },
          scope: namespaced ? 'Namespaced' : 'Cluster',
        }));
      versions.push({ version, resources });
    }
    filled.push({ ...group, versions });
  }
  return filled;
}

/**
 * Fetches one API version's resources. A failure is logged and gives an empty list, so other versions still
 * work.
 */
async function fetchResources(session: Session, apiVersion: string): Promise<readonly Resource[]> {
  try {
    const list = await session.request<{ resources?: readonly Resource[] } | undefined>({
      method: 'GET',
      path: `/${apiPathOf(apiVersion)}`,
      query: { timeout: '32s' },
      accept: accept.any,
      client: 'discovery',
    });
    return list?.resources ?? [];
  } catch (error) {
    if (!isFailure(error)) throw error;
    const why = `couldn't get resource list for ${apiVersion}: ${error.message}`;
    klog(session, 'E', 'memcache.go:287', `"Unhandled Error" err=${formatLogValue(why)}`);
    return [];
  }
}
