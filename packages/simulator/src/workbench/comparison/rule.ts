/**
 * A `Rule` is one of the two schedulers in a comparison: its custom plugins and its configuration. It also
 * determines which of the two could have caused a change.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import { deepEqual, isJsonObject } from '../../api/object.ts';
import type { AnyPlugin, Handle } from '../../plugin-api/scheduling/framework.ts';
import { loadConfiguration } from '../../scheduler/configuration/configuration.ts';
import type { CompleteConfiguration } from '../../scheduler/configuration/scheduler-configuration.ts';
import {
  type CustomPlugin,
  instantiatePlugin,
  listCustomPlugins,
} from '../../scheduler/framework/profile.ts';
import { defaultPlugins } from '../../scheduler/plugins/registry.ts';
import type { TraceEvent } from '../../trace/events.ts';
import type { Trace } from '../../trace/trace.ts';
import type { ComparisonOptions } from './comparison.ts';
import { withoutPlugins } from './configuration.ts';
import { loadDayConfiguration } from './day-configuration.ts';

type SchedulerOptions = NonNullable<ComparisonOptions['scheduler']>;

export class Rule {
  readonly options: SchedulerOptions;
  readonly schedulerNames: readonly string[];
  readonly isConfigured: boolean;
  /** The error with which a real kube-scheduler would reject a setting that the comparison ignores. */
  readonly refusal: string | undefined;
  readonly #configurations: readonly CompleteConfiguration[];
  readonly #profile: string | undefined;
  readonly #customPlugins: readonly CustomPlugin[];
  readonly #names: readonly string[];
  /**
   * Whether a plugin replaces a built-in one, or has an extension point whose effect the trace doesn't show.
   */
  #mayActUntraced: boolean;

  /** Throws an Error with kube-scheduler's message if the configuration is invalid. */
  constructor({ config: pasted, ...readers }: SchedulerOptions = {}, profile?: string) {
    const { config, complete, refusal } = loadDayConfiguration(pasted);
    const standard = loadConfiguration();
    this.refusal = refusal;
    this.#configurations = [complete, standard];
    this.#customPlugins = listCustomPlugins(readers);
    const plugins = this.#customPlugins.map((custom) => this.#inspectOnCreate(custom));
    this.#names = plugins.map(({ plugin }) => plugin.name);
    this.#mayActUntraced = defaultPlugins().some(({ plugin }) => this.#names.includes(plugin.name));
    for (const { plugin } of plugins) if (!('create' in plugin)) this.#inspect(plugin);
    this.options = { plugins, ...(config && !deepEqual(complete, standard) && { config }) };
    this.schedulerNames = complete.profiles.map(({ schedulerName }) => schedulerName);
    this.#profile = this.schedulerNames.find((name) => name === profile);
    this.isConfigured = this.#serializeBuiltInSettings(complete) !== this.#serializeBuiltInSettings(standard);
  }

  /**
   * Returns the profile that schedules a Pod. An unknown `schedulerName` falls back to the first profile, so
   * that both schedulers place the same Pods.
   */
  profileOf({ spec: { schedulerName = '' } }: Pod): string {
    const names = this.schedulerNames;
    return this.#profile ?? (names.includes(schedulerName) ? schedulerName : (names[0] ?? ''));
  }

  /** Returns a copy of this rule, with each custom plugin passed through `replace`. */
  withPlugins(replace: (plugin: CustomPlugin['plugin']) => CustomPlugin['plugin']): Rule {
    const plugins = this.#customPlugins.map((custom) => ({ ...custom, plugin: replace(custom.plugin) }));
    return new Rule({ ...this.options, plugins }, this.#profile);
  }

  /** Whether the configuration has its own entry for this built-in plugin, or has removed the default one. */
  reconfigures(name: string): boolean {
    const [custom, standard] = this.#configurations.map(({ profiles }) => entriesFor(profiles, name));
    return !deepEqual(custom, standard);
  }

  get changesPreemption(): boolean {
    const [custom = [], standard = []] = this.#configurations.map(({ profiles }) =>
      profiles.map(({ plugins }) => plugins.postFilter),
    );
    return this.reconfigures('DefaultPreemption') || custom.some((each) => !deepEqual(each, standard[0]));
  }

  /**
   * Whether a custom plugin rejected a node, scored nodes unequally, or may have acted without a trace event.
   */
  hasActed(trace: Trace): boolean {
    if (this.#mayActUntraced || this.#names.length === 0) return this.#mayActUntraced;
    const isCustom = ({ plugin }: { readonly plugin: string }): boolean => this.#names.includes(plugin);
    return trace
      .ofKind('nodes.filtered', 'nodes.scored')
      .some(({ kind, data }) =>
        kind === 'nodes.filtered'
          ? data.refused.some(isCustom)
          : data.plugins.some((column) => isCustom(column) && new Set(column.normalized).size > 1),
      );
  }

  /** Counts the nodes that the custom filters rejected in one scheduling attempt. */
  countRejections({ data }: TraceEvent<'nodes.filtered'>): number {
    if (!data.plugins.some((plugin) => this.#names.includes(plugin))) return 0;
    return data.refused.filter(({ plugin }) => this.#names.includes(plugin)).length;
  }

  #inspectOnCreate(custom: CustomPlugin): CustomPlugin {
    const { plugin } = custom;
    if (!('create' in plugin)) return custom;
    const create = (args: Record<string, unknown>, handle: Handle): AnyPlugin =>
      this.#inspect(instantiatePlugin(plugin, args, handle));
    return { ...custom, plugin: { name: plugin.name, defaultArgs: plugin.defaultArgs, create } };
  }

  #inspect(plugin: AnyPlugin): AnyPlugin {
    const { preEnqueue, less, preFilter, postFilter, reserve, permit, preBind, bind } = plugin;
    this.#mayActUntraced ||= [preEnqueue, less, preFilter, postFilter, reserve, permit, preBind, bind].some(
      Boolean,
    );
    return plugin;
  }

  /** Serializes the settings that affect Pod placement, leaving out the entries for the custom plugins. */
  #serializeBuiltInSettings({
    profiles,
    extenders = [],
    percentageOfNodesToScore,
  }: CompleteConfiguration): string {
    const unnamed = profiles.map(({ schedulerName: _, ...profile }) => profile);
    return JSON.stringify(withoutPlugins([unnamed, extenders, percentageOfNodesToScore], this.#names));
  }
}

/**
 * Returns the distinct entries that the profiles have for a plugin, each as its path followed by its JSON.
 */
function entriesFor(profiles: CompleteConfiguration['profiles'], name: string): string[] {
  const entries = (value: unknown, path: string): string[] => {
    if (Array.isArray(value))
      return value.flatMap((each) => (each?.name === name ? path + JSON.stringify(each) : []));
    return isJsonObject(value)
      ? Object.entries(value).flatMap(([key, inner]) => entries(inner, `${path}.${key}`))
      : [];
  };
  return [...new Set(profiles.flatMap((profile) => entries(profile, '')))];
}
