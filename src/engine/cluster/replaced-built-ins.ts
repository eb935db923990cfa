/** Every program with a plugin of its own asks this when it ends, so it loads without the other rare methods. */
import { plugins } from '../apiserver/admission/plugins/registry.ts';
import { authorizers } from '../apiserver/authorizers/registry.ts';
import { defaultPlugins } from '../scheduler/plugins/registry.ts';
import type { ClusterOptions } from './options.ts';

/** The names of the built-in scheduler plugins, admission plugins and authorizers that are replaced. */
export function replacedBuiltIns(options: ClusterOptions): string[] {
  const { admission, authorizers: own = [], scheduler } = options;
  const scheduling = [...(scheduler?.plugins ?? []), ...(scheduler?.score ?? [])];
  const names = [...(admission?.plugins ?? []), ...own, ...scheduling.map(({ plugin }) => plugin)].map(
    ({ name }) => name,
  );
  return [...defaultPlugins().map(({ plugin }) => plugin), ...plugins, ...authorizers]
    .map(({ name }) => name)
    .filter((name) => names.includes(name));
}
