/** Looks up a kind's names in the discovery table. */
import { builtInResources } from '../discovery/discovery.ts';
import type { Resource } from '../resource.ts';

type Names = Pick<
  Resource,
  'group' | 'version' | 'resource' | 'kind' | 'singular' | 'namespaced' | 'shortNames' | 'categories'
>;

/** Returns a built-in resource's names and scope. For example: `resourceNames('batch/v1', 'jobs')`. */
export function resourceNames(groupVersion: string, resource: string): Names {
  const entry = builtInResources()
    .get(groupVersion)
    ?.find(({ name }) => name === resource);
  if (!entry) throw new Error(`discovery has no ${resource} in ${groupVersion}`);
  const [version = '', group = ''] = groupVersion.split('/').reverse();
  const { kind, singularName, namespaced, shortNames, categories } = entry;
  return {
    group,
    version,
    resource,
    kind,
    singular: singularName,
    namespaced,
    ...(shortNames && { shortNames }),
    ...(categories && { categories }),
  };
}
