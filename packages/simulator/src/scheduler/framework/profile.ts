/**
 * A profile lists the plugins that the scheduler runs, and their order at each extension point. This file
 * builds the default profile, and configured-profiles.ts builds profiles from a configuration.
 * Source: pkg/scheduler/profile and framework/runtime, `NewFramework`, 1.36.4.
 */

import { deepCopy } from '../../api/object.ts';
import type { ClusterEventWithHint } from '../../plugin-api/scheduling/cluster-events.ts';
import type {
  AnyPlugin,
  Handle,
  PluginFactory,
  PluginOrFactory,
  ScorePlugin,
} from '../../plugin-api/scheduling/framework.ts';
import type { Snapshot } from '../cache/snapshot.ts';
import { createTallyCache } from '../fast-path/tallies.ts';
import { defaultPlugins } from '../plugins/registry.ts';
import { extensionPoints, type PluginOrder, type ProfilePlugin } from './extension-points.ts';

export interface ReaderPlugins {
  /**
   * Custom plugins for any extension point. If one has a built-in plugin's name, it replaces that plugin.
   */
  readonly plugins?: readonly { readonly plugin: PluginOrFactory; readonly weight?: number }[];
  /** Plugins that only score nodes. They replace built-in plugins of the same name. */
  readonly score?: readonly { readonly plugin: ScorePlugin; readonly weight?: number }[];
}

export interface Profile {
  readonly schedulerName: string;
  /** Overrides the scheduler's `percentageOfNodesToScore` for this profile. */
  readonly percentageOfNodesToScore?: number;
  readonly plugins: readonly ProfilePlugin[];
  readonly order: PluginOrder;
}

/**
 * Creates a scheduler's profiles, each with its own plugins. Throws an Error if a profile is invalid.
 * `readers` holds the custom plugins. With `snapshot`, built-in plugins can cache their Pod counts.
 */
export type MakeProfiles = (
  readers: ReaderPlugins,
  handleOf: (schedulerName: string) => Handle,
  snapshot?: Snapshot,
) => Profile[];

/** Creates one profile, `default-scheduler`, with the default plugins and any custom plugins. */
export const defaultProfiles: MakeProfiles = (readers, handleOf, snapshot) => {
  const schedulerName = 'default-scheduler';
  const customPlugins = listCustomPlugins(readers);
  const handle = handleOf(schedulerName);
  const available = availablePlugins(customPlugins);
  const plugins = available.map(({ plugin, weight, builtIn }) => ({
    ...createProfilePlugin({ plugin, builtIn }, undefined, handle, snapshot),
    weight: weight || 1,
  }));
  const namesWith = (method: keyof AnyPlugin): string[] =>
    plugins.filter(({ plugin }) => plugin[method]).map(({ plugin }) => plugin.name);
  const order = new Map(extensionPoints.map(([point, , method]) => [point, namesWith(method)]));
  // Only one plugin can sort the queue, so a custom QueueSort plugin replaces the default one.
  const sorter = plugins.slice(defaultPlugins().length).find(({ plugin }) => 'less' in plugin);
  if (sorter) order.set('queueSort', [sorter.plugin.name]);
  checkOrder(schedulerName, order);
  checkWeights(schedulerName, plugins);
  return [{ schedulerName, plugins, order }];
};

const rejectingMethods = ['preEnqueue', 'preFilter', 'filter', 'reserve', 'permit'] as const;

/**
 * Maps each plugin that can reject a Pod to the cluster changes that may trigger a retry.
 * An entry of `undefined` means "retry on every change".
 */
export const registeredEvents = (
  plugins: readonly ProfilePlugin[],
): Map<string, readonly ClusterEventWithHint[] | undefined> =>
  new Map(
    plugins
      .filter(({ plugin }) => rejectingMethods.some((method) => plugin[method]))
      .map(({ plugin, builtIn }) => {
        const events = plugin.eventsToRegister?.();
        return [plugin.name, builtIn ? events : events?.map(withCopies)];
      }),
  );

/**
 * Wraps a custom plugin's queueing hint so that it gets deep copies of its arguments. Hints run outside
 * scheduling cycles, so they can't use isolation/copies.ts.
 */
function withCopies({ hint, ...event }: ClusterEventWithHint): ClusterEventWithHint {
  return hint ? { ...event, hint: (...objects) => hint(...deepCopy(objects)) } : event;
}

export type CustomPlugin = NonNullable<ReaderPlugins['plugins']>[number];

/** Lists the custom plugins. Throws an Error unless each plugin has a unique name. */
export function listCustomPlugins({ plugins = [], score = [] }: ReaderPlugins): CustomPlugin[] {
  const customPlugins = [...plugins, ...score];
  const seen = new Set<string>();
  for (const { name } of customPlugins.map(({ plugin }) => plugin)) {
    if (typeof name !== 'string' || name === '')
      throw new Error(`One of your scheduler plugins doesn't have a name. Write { name: 'MyPlugin', … }.`);
    if (seen.has(name))
      throw new Error(`There are two scheduler plugins called "${name}". Give each plugin its own name.`);
    seen.add(name);
  }
  return customPlugins;
}

/** Merges the default plugins with the custom plugins. If two share a name, the custom one wins. */
export function availablePlugins(
  customPlugins: readonly CustomPlugin[],
): { plugin: PluginOrFactory; weight: number | undefined; builtIn: boolean }[] {
  const byName = new Map(
    defaultPlugins().map(({ plugin, weight }) => [plugin.name, { plugin, weight, builtIn: true }]),
  );
  for (const { plugin, weight = byName.get(plugin.name)?.weight } of customPlugins)
    byName.set(plugin.name, { plugin, weight, builtIn: false });
  return [...byName.values()];
}

export const profileError = (schedulerName: string, why: string): Error =>
  new Error(`initializing profiles: creating profile for scheduler name ${schedulerName}: ${why}`);

export function checkOrder(schedulerName: string, order: PluginOrder): void {
  const profile = `for profile with scheduler name "${schedulerName}"`;
  const sorters = order.get('queueSort')?.length ?? 0;
  if (sorters !== 1)
    throw profileError(schedulerName, `only one queue sort plugin required ${profile}, but got ${sorters}`);
  if (order.get('bind')?.length === 0)
    throw profileError(schedulerName, `at least one bind plugin is needed ${profile}`);
}

/**
 * Throws if the running total of the Score plugins' weights is negative before the last one is added.
 * kube-scheduler reports that as an overflow.
 */
export function checkWeights(schedulerName: string, plugins: Iterable<ProfilePlugin>): void {
  let total = 0;
  for (const { plugin, weight } of plugins) {
    if (!plugin.score) continue;
    if (total < 0)
      throw profileError(schedulerName, 'score plugins: total score of Score plugins could overflow');
    total += weight;
  }
}

type PluginArgs = Readonly<Record<string, unknown>> | undefined;

/**
 * Creates one of a profile's plugins. Plugins count Pods with `handle.tally`. If you pass a `snapshot`, a built-in
 * plugin's `tally` only recounts the Pods on nodes that have changed.
 */
export function createProfilePlugin(
  { plugin, builtIn }: { readonly plugin: PluginOrFactory; readonly builtIn: boolean },
  args: PluginArgs,
  handle: Handle,
  snapshot: Snapshot | undefined,
): Omit<ProfilePlugin, 'weight'> {
  if (!isFactory(plugin)) return { plugin, builtIn };
  if (builtIn) {
    const pluginHandle = snapshot ? { ...handle, tally: createTallyCache(snapshot) } : handle;
    return { plugin: instantiatePlugin(plugin, args, pluginHandle), builtIn };
  }
  // A factory may store the handle's methods. Give it forwarders to `target`, so that `Framework.isolate` can
  // still replace the methods later.
  const target: Handle = { ...handle, nodes: () => [...handle.nodes()] };
  const forwarding = Object.entries(target).map(([name, member]) => [
    name,
    typeof member === 'function'
      ? (...values: unknown[]) => Reflect.get(target, name).apply(target, values)
      : member,
  ]);
  return { plugin: instantiatePlugin(plugin, args, Object.fromEntries(forwarding)), builtIn, handle: target };
}

/** Creates a plugin from its factory. */
export function instantiatePlugin(plugin: PluginOrFactory, args: PluginArgs, handle: Handle): AnyPlugin {
  if (!isFactory(plugin)) return plugin;
  const created = plugin.create({ ...(plugin.defaultArgs as object), ...args }, handle);
  if (typeof created !== 'object' || created === null || 'then' in created)
    throw new Error(
      `The create method of ${plugin.name} has to return an object, such as { score() { … } }, and can't be async.`,
    );
  return (created.name ? created : Object.assign(created, { name: plugin.name })) as AnyPlugin;
}

const isFactory = (plugin: PluginOrFactory): plugin is PluginFactory =>
  'create' in plugin && typeof plugin.create === 'function';
