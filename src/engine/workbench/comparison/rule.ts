/** One side of a comparison: its plugins and its configuration, and which of the two can take credit for a change. */

import type { Pod } from '../../api/generated/core-v1.ts';
import { deepEqual, isJsonObject } from '../../api/object.ts';
import type { AnyPlugin, Handle } from '../../plugin-api/scheduling/framework.ts';
import { loadConfiguration } from '../../scheduler/configuration/configuration.ts';
import type { CompleteConfiguration } from '../../scheduler/configuration/scheduler-configuration.ts';
import { instance, type OwnPlugin, ownPlugins } from '../../scheduler/framework/profile.ts';
import { defaultPlugins } from '../../scheduler/plugins/registry.ts';
import type { TraceEvent } from '../../trace/events.ts';
import type { Trace } from '../../trace/trace.ts';
import type { ComparisonOptions } from './comparison.ts';
import { withoutPlugins } from './configuration.ts';
import { loadForDay } from './day-configuration.ts';

type SchedulerOptions = NonNullable<ComparisonOptions['scheduler']>;

export class Rule {
  readonly options: SchedulerOptions;
  readonly schedulerNames: readonly string[];
  readonly isConfigured: boolean;
  /** Why a real kube-scheduler would refuse the configuration, if only for a setting that a day doesn't use. */
  readonly refusal: string | undefined;
  readonly #configurations: readonly CompleteConfiguration[];
  readonly #profile: string | undefined;
  readonly #given: readonly OwnPlugin[];
  readonly #names: readonly string[];
  /** A plugin replaces a built-in one, or has an extension point whose effect the trace doesn't show. */
  #actsUnseen: boolean;

  /** Throws an Error with kube-scheduler's message if the configuration is invalid. */
  constructor({ config: pasted, ...readers }: SchedulerOptions = {}, profile?: string) {
    const { config, complete, refusal } = loadForDay(pasted);
    const standard = loadConfiguration();
    this.refusal = refusal;
    this.#configurations = [complete, standard];
    this.#given = ownPlugins(readers);
    const plugins = this.#given.map((own) => this.#watched(own));
    this.#names = plugins.map(({ plugin }) => plugin.name);
    this.#actsUnseen = defaultPlugins().some(({ plugin }) => this.#names.includes(plugin.name));
    for (const { plugin } of plugins) if (!('create' in plugin)) this.#inspect(plugin);
    this.options = { plugins, ...(config && !deepEqual(complete, standard) && { config }) };
    this.schedulerNames = complete.profiles.map(({ schedulerName }) => schedulerName);
    this.#profile = this.schedulerNames.find((name) => name === profile);
    this.isConfigured = this.#apartFromOwn(complete) !== this.#apartFromOwn(standard);
  }

  /** A Pod that names a scheduler that isn't there goes to the first profile, so both sides place the same Pods. */
  profileOf({ spec: { schedulerName = '' } }: Pod): string {
    const names = this.schedulerNames;
    return this.#profile ?? (names.includes(schedulerName) ? schedulerName : (names[0] ?? ''));
  }

  /** The same rule, with a stand-in for each custom plugin. */
  withPlugins(replace: (plugin: OwnPlugin['plugin']) => OwnPlugin['plugin']): Rule {
    const plugins = this.#given.map((own) => ({ ...own, plugin: replace(own.plugin) }));
    return new Rule({ ...this.options, plugins }, this.#profile);
  }

  /** Whether the configuration has its own entry for this built-in plugin, or has removed the default one. */
  changes(name: string): boolean {
    const [own, standard] = this.#configurations.map(({ profiles }) => entriesFor(profiles, name));
    return !deepEqual(own, standard);
  }

  get changesPreemption(): boolean {
    const [own = [], standard = []] = this.#configurations.map(({ profiles }) =>
      profiles.map(({ plugins }) => plugins.postFilter),
    );
    return this.changes('DefaultPreemption') || own.some((each) => !deepEqual(each, standard[0]));
  }

  hasActed(trace: Trace): boolean {
    if (this.#actsUnseen || this.#names.length === 0) return this.#actsUnseen;
    const isOwn = ({ plugin }: { readonly plugin: string }): boolean => this.#names.includes(plugin);
    return trace
      .ofKind('nodes.filtered', 'nodes.scored')
      .some(({ kind, data }) =>
        kind === 'nodes.filtered'
          ? data.refused.some(isOwn)
          : data.plugins.some((column) => isOwn(column) && new Set(column.normalized).size > 1),
      );
  }

  /** How many nodes the custom filters rejected in one try. */
  refusalsIn({ data }: TraceEvent<'nodes.filtered'>): number {
    if (!data.plugins.some((plugin) => this.#names.includes(plugin))) return 0;
    return data.refused.filter(({ plugin }) => this.#names.includes(plugin)).length;
  }

  #watched(own: OwnPlugin): OwnPlugin {
    const { plugin } = own;
    if (!('create' in plugin)) return own;
    const create = (args: Record<string, unknown>, handle: Handle): AnyPlugin =>
      this.#inspect(instance(plugin, args, handle));
    return { ...own, plugin: { name: plugin.name, defaultArgs: plugin.defaultArgs, create } };
  }

  #inspect(plugin: AnyPlugin): AnyPlugin {
    const { preEnqueue, less, preFilter, postFilter, reserve, permit, preBind, bind } = plugin;
    this.#actsUnseen ||= [preEnqueue, less, preFilter, postFilter, reserve, permit, preBind, bind].some(
      Boolean,
    );
    return plugin;
  }

  /** What a configuration says about placing Pods, without its entries for the custom plugins. */
  #apartFromOwn({ profiles, extenders = [], percentageOfNodesToScore }: CompleteConfiguration): string {
    const unnamed = profiles.map(({ schedulerName: _, ...profile }) => profile);
    return JSON.stringify(withoutPlugins([unnamed, extenders, percentageOfNodesToScore], this.#names));
  }
}

/** The different entries that the profiles have for a plugin, each with the path to it. */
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
