/** Lists a server's built-in, custom and aggregated resources for discovery. */
import { base64OfBytes } from '../../api/encoding/base64.ts';
import { sha256 } from '../../api/encoding/sha256.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { Server } from '../request/request-context.ts';
import type { StoredResource } from '../storage/stored-resource.ts';
import { builtInResources, type ServedResource, type ServedResources } from './discovery.ts';

const verbs = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'];
const subresourceVerbs = ['get', 'patch', 'update'];

export function listServedResources({ moreKinds }: Pick<Server, 'moreKinds'>): ServedResources {
  const custom = moreKinds?.custom() ?? [];
  const aggregated = moreKinds?.aggregated() ?? [];
  if (custom.length + aggregated.length === 0) return builtInResources();
  const served = new Map(builtInResources());
  const add = (name: string, ...lines: ServedResource[]) =>
    served.set(name, [...(served.get(name) ?? []), ...lines]);
  const byGroup = [...custom].sort((a, b) => (a.group < b.group ? -1 : a.group > b.group ? 1 : 0));
  for (const resource of byGroup) add(groupVersion(resource), ...discoveryEntriesOf(resource));
  for (const resource of aggregated) {
    const { resource: name, namespaced, kind, verbs = [] } = resource;
    add(groupVersion(resource), { name, singularName: '', namespaced, kind, verbs });
  }
  return served;
}

function discoveryEntriesOf(resource: StoredResource): ServedResource[] {
  const { resource: name, singular = '', namespaced, kind, shortNames, categories, subresources } = resource;
  return [
    {
      ...{ name, singularName: singular, namespaced, kind, verbs },
      ...(shortNames && { shortNames }),
      ...(categories && { categories }),
      storageVersionHash: hashOf(resource.storedAs?.resource ?? resource),
    },
    ...Object.keys(subresources ?? {}).map((subresource) => ({
      ...{ name: `${name}/${subresource}`, singularName: '', namespaced },
      ...(subresource === 'scale' ? { group: 'autoscaling', version: 'v1', kind: 'Scale' } : { kind }),
      verbs: subresourceVerbs,
    })),
  ];
}

/** Computes a storageVersionHash. Source: k8s.io/apiserver/pkg/endpoints/discovery/storageversionhash.go. */
const hashOf = ({ group, version, kind }: StoredResource): string =>
  base64OfBytes(sha256(utf8(`${group}/${version}/${kind}`)).slice(0, 8));
