/**
 * The plugins of a profile before anybody has configured it: the default ones at MultiPoint.
 * Source: pkg/scheduler/apis/config/v1/default_plugins.go, 1.36.4.
 */

import { defaultPlugins } from '../plugins/registry.ts';
import type { PluginReference, PluginSet, PluginSetName } from './scheduler-configuration.ts';
import { pluginSets } from './scheduler-configuration.ts';

export const defaultReferences = (): PluginReference[] =>
  defaultPlugins().map(({ plugin, weight = 0 }) => ({ name: plugin.name, weight }));

/** One set for each extension point. */
export const eachSet = (make: (point: PluginSetName) => PluginSet): Record<PluginSetName, PluginSet> =>
  Object.fromEntries(pluginSets.map((point) => [point, make(point)])) as Record<PluginSetName, PluginSet>;
