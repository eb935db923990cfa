/** The sets of plugins in a profile. Source: pkg/scheduler/apis/config/v1/default_plugins.go, 1.36.4. */

import { defaultPlugins } from '../plugins/registry.ts';
import type { CompleteProfile, PluginReference } from './scheduler-configuration.ts';

export const defaultReferences = (): PluginReference[] =>
  defaultPlugins().map(({ plugin, weight = 0 }) => ({ name: plugin.name, weight }));

/** The names of all plugins that are enabled at any extension point. */
export const enabledNames = (sets: CompleteProfile['plugins']): Set<string> =>
  new Set(Object.values(sets).flatMap(({ enabled = [] }) => enabled.map(({ name }) => name)));
