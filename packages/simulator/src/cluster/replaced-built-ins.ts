/**
 * Implements `cluster.replaced()`, which is called after every program that has a custom plugin. It's
 * separate from on-demand.ts, so that those programs don't have to load that larger module.
 */
import { plugins } from '../apiserver/admission/plugins/registry.ts';
import { authorizers } from '../apiserver/authorizers/registry.ts';
import { defaultPlugins } from '../scheduler/plugins/registry.ts';
import type { ClusterOptions } from './options.ts';

/** The names of the built-in scheduler plugins, admission plugins and authorizers that are replaced. */
export function replacedBuiltIns(options: ClusterOptions): string[] {
  const { admission, authorizers: customAuthorizers = [], scheduler } = options;
  const scheduling = [...(scheduler?.plugins ?? []), ...(scheduler?.score ?? [])];
  const names = [
    ...(admission?.plugins ?? []),
    ...customAuthorizers,
    ...scheduling.map(({ plugin }) => plugin),
  ].map(({ name }) => name);
  return [...defaultPlugins().map(({ plugin }) => plugin), ...plugins, ...authorizers]
    .map(({ name }) => name)
    .filter((name) => names.includes(name));
}
