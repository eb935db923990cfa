/**
 * Builds the profiles of a KubeSchedulerConfiguration. `multiPoint` enables a plugin at every extension point
 * that it implements. Settings for a specific extension point take precedence.
 * Source: pkg/scheduler/profile and framework/runtime, `NewFramework` and `expandMultiPointPlugins`, 1.36.4.
 */
import type { Handle } from '../../plugin-api/scheduling/framework.ts';
import type { Snapshot } from '../cache/snapshot.ts';
import { extensionPoints, type ProfilePlugin } from '../framework/extension-points.ts';
import {
  availablePlugins,
  type CustomPlugin,
  checkOrder,
  checkWeights,
  createProfilePlugin,
  listCustomPlugins,
  type MakeProfiles,
  type Profile,
  profileError,
} from '../framework/profile.ts';
import { asConfigured } from './missing-state.ts';
import { enabledNames } from './plugin-sets.ts';
import type { CompleteConfiguration, CompleteProfile } from './scheduler-configuration.ts';

export function makeProfiles(
  { profiles }: Pick<CompleteConfiguration, 'profiles'>,
  ...[customEntries, handleOf, snapshot]: Parameters<MakeProfiles>
): Profile[] {
  const customPlugins = listCustomPlugins(customEntries);
  const created = profiles.map((profile) =>
    makeProfile(profile, customPlugins, handleOf(profile.schedulerName), snapshot),
  );
  checkQueueSort(created, profiles);
  return created;
}

function makeProfile(
  profile: CompleteProfile,
  customPlugins: readonly CustomPlugin[],
  handle: Handle,
  snapshot: Snapshot | undefined,
): Profile {
  const { schedulerName, percentageOfNodesToScore } = profile;
  const fail = (why: string): never => {
    throw profileError(schedulerName, why);
  };
  const sets = withCustomPlugins(profile.plugins, customPlugins);
  const needed = enabledNames(sets);
  const created = new Map<string, ProfilePlugin>();
  for (const { plugin, builtIn } of availablePlugins(customPlugins)) {
    if (!needed.has(plugin.name)) continue;
    const args = profile.pluginConfig.find(({ name }) => name === plugin.name)?.args;
    created.set(plugin.name, {
      ...createProfilePlugin({ plugin, builtIn }, args, handle, snapshot),
      weight: weightOf(plugin.name, sets),
    });
  }
  const draft = { sets, created, fail };
  for (const point of extensionPoints) checkSet(draft, point);
  const order = new Map(extensionPoints.map((point) => [point[0], orderAt(draft, point)]));
  checkOrder(schedulerName, order);
  const weighted = [...(sets.score.enabled ?? []), ...(sets.multiPoint.enabled ?? [])];
  checkWeights(schedulerName, new Set(weighted.flatMap(({ name }) => created.get(name) ?? [])));
  return {
    schedulerName,
    ...(percentageOfNodesToScore !== undefined && { percentageOfNodesToScore }),
    plugins: [...created.values()].map((each) =>
      each.builtIn ? { ...each, plugin: asConfigured(each.plugin, order) } : each,
    ),
    order,
  };
}

type Sets = CompleteProfile['plugins'];

/** Adds the custom plugins. Any that the configuration doesn't mention are enabled at MultiPoint. */
function withCustomPlugins(sets: Sets, customPlugins: readonly CustomPlugin[]): Sets {
  const weights = new Map(customPlugins.map(({ plugin, weight }) => [plugin.name, weight]));
  const mentioned = new Set(
    Object.values(sets).flatMap(({ enabled = [], disabled = [] }) =>
      [...enabled, ...disabled].map(({ name }) => name),
    ),
  );
  const added = customPlugins.filter(({ plugin }) => !mentioned.has(plugin.name));
  const enabled = (sets.multiPoint.enabled ?? []).map((entry) => ({
    ...entry,
    weight: weights.get(entry.name) ?? entry.weight ?? 0,
  }));
  enabled.push(...added.map(({ plugin, weight = 1 }) => ({ name: plugin.name, weight })));
  const sorter = added.find(({ plugin }) => 'less' in plugin);
  return {
    ...sets,
    multiPoint: { ...sets.multiPoint, enabled },
    // Only one plugin can sort the queue, so a custom QueueSort plugin replaces the default one.
    ...(sorter && { queueSort: { enabled: [{ name: sorter.plugin.name }], disabled: [{ name: '*' }] } }),
  };
}

/** A plugin's weight. The setting at Score wins over MultiPoint, and a weight of 0 means 1. */
const weightOf = (name: string, { score, multiPoint }: Sets): number =>
  [...(score.enabled ?? []), ...(multiPoint.enabled ?? [])].find((entry) => entry.name === name)?.weight || 1;

/** A profile whose plugins have been created, but not yet put in order. */
interface Draft {
  readonly sets: Sets;
  readonly created: ReadonlyMap<string, ProfilePlugin>;
  fail(why: string): never;
}

type Point = (typeof extensionPoints)[number];

function checkSet({ sets, created, fail }: Draft, [point, type, method]: Point): void {
  const seen = new Set<string>();
  for (const { name } of sets[point].enabled ?? []) {
    const plugin = created.get(name)?.plugin ?? fail(`${type} "${name}" does not exist`);
    if (plugin[method] === undefined) fail(`plugin "${name}" does not extend ${type} plugin`);
    if (seen.has(name)) fail(`plugin "${name}" already registered as "${type}"`);
    seen.add(name);
  }
}

/**
 * Orders an extension point's plugins: enabled both there and at MultiPoint, only at MultiPoint, only there.
 */
function orderAt({ sets, created, fail }: Draft, [point, type, method]: Point): string[] {
  const { enabled = [], disabled = [] } = sets[point];
  const explicit = enabled.map(({ name }) => name);
  const off = new Set(disabled.map(({ name }) => name));
  if (off.has('*')) return explicit;
  const multiPoint: string[] = [];
  const overridden = new Set<string>();
  for (const { name } of sets.multiPoint.enabled ?? []) {
    const plugin = created.get(name)?.plugin ?? fail(`${type} "${name}" does not exist`);
    if (plugin[method] === undefined || off.has(name)) continue;
    if (explicit.includes(name)) overridden.add(name);
    else if (multiPoint.includes(name)) fail(`plugin "${name}" already registered as "${type}"`);
    else multiPoint.push(name);
  }
  const others = explicit.filter((name) => !overridden.has(name));
  return [...explicit.filter((name) => overridden.has(name)), ...multiPoint, ...others];
}

function checkQueueSort(created: readonly Profile[], profiles: readonly CompleteProfile[]): void {
  const argsOf = (index: number, name: string): string =>
    JSON.stringify(profiles[index]?.pluginConfig.find((config) => config.name === name)?.args ?? null);
  const first = created[0]?.order.get('queueSort')?.[0] ?? '';
  for (const [index, { schedulerName, order }] of created.entries()) {
    const sorter = order.get('queueSort')?.[0] ?? '';
    const different = 'initializing profiles: different queue sort';
    if (sorter !== first)
      throw new Error(`${different} plugins for profile "${schedulerName}": "${sorter}", first: "${first}"`);
    if (argsOf(index, sorter) !== argsOf(0, sorter))
      throw new Error(`${different} plugin args for profile "${schedulerName}"`);
  }
}
