/** Finds the scheduler plugins in a program, and sets them up as the book's scheduler does. */
import { readFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';
import { fileText } from '@one-pod/simulator/api/encoding/file-text.ts';
import { readYaml } from '@one-pod/simulator/api/go-yaml/read-yaml.ts';
import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import { loadConfiguration } from '@one-pod/simulator/internal/scheduler/configuration/configuration.ts';
import { loadConfigurationText } from '@one-pod/simulator/internal/scheduler/configuration/configuration-text.ts';
import { makeProfiles } from '@one-pod/simulator/internal/scheduler/configuration/configured-profiles.ts';
import { defaultReferences } from '@one-pod/simulator/internal/scheduler/configuration/plugin-sets.ts';
import type { SchedulerConfiguration } from '@one-pod/simulator/internal/scheduler/configuration/scheduler-configuration.ts';
import { countAllNodes } from '@one-pod/simulator/internal/scheduler/fast-path/tallies.ts';
import { extensionPoints } from '@one-pod/simulator/internal/scheduler/framework/extension-points.ts';
import { Framework } from '@one-pod/simulator/internal/scheduler/framework/framework-runtime.ts';
import { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import {
  extractConfiguration,
  withoutPlugins,
} from '@one-pod/simulator/workbench/comparison/configuration.ts';
import { pluginUsesIn } from '@one-pod/simulator/workbench/comparison/plugin-uses.ts';
import { ApiClient, type ClusterOptions, type Handle, type PluginOrFactory, parseDuration } from '#engine';
import { describeExtenderRefusal, describeInvalidWeight, isWeight } from '../../explain/extender-refusal.ts';
import type { ProgramRun } from '../program.ts';
import { RequestError } from '../server/body.ts';
import { selectExports } from '../service/select-exports.ts';
import { UserError } from '../user-error.ts';
import type { ClusterView } from './cluster-view.ts';

type SchedulerOptions = NonNullable<ClusterOptions['scheduler']>;

/** The facts about the program's plugins that are needed to configure kube-scheduler. */
export interface PluginSettings {
  readonly filters: boolean;
  /** The sum of the scoring plugins' weights. It's 0 if none scores. */
  readonly weight: number;
  /** The built-in plugins to disable, because the program has plugins with the same names. */
  readonly replaces: readonly string[];
  /** Whether the program has a scheduler configuration of its own. */
  readonly configured: boolean;
  /** The configuration from `--config`, without its entries for the program's plugins. */
  readonly kept?: SchedulerConfiguration | undefined;
  /** The profiles from `--config`, with the weights and arguments of the program's plugins. */
  readonly pluginConfiguration?: object | undefined;
}

/** The command-line options that select and configure the plugins. */
export interface PluginFlags {
  readonly file: string;
  /** The path of a configuration that replaces the program's. */
  readonly config?: string | undefined;
  /** Replaces the weight that the file gives each plugin. */
  readonly weight?: number | undefined;
}

/**
 * Sets up a scheduler framework with only the program's plugins. Throws a UserError if there are none, or if
 * they use extension points that an extender can't serve.
 */
export function setUpPlugins(
  program: ProgramRun,
  { file, config: configFile, weight }: PluginFlags,
  view: ClusterView,
): { framework: Framework; handle: Handle; settings: PluginSettings } {
  const programOptions = findSchedulerOptions(program, file);
  const options = weight
    ? {
        ...programOptions,
        score: [],
        plugins: customPlugins(programOptions).map((plugin) => ({ plugin, weight })),
      }
    : programOptions;
  const fileConfig = configFile === undefined ? undefined : readConfiguration(configFile);
  const config = fileConfig ?? options.config;
  const configuration =
    typeof config === 'string' ? loadConfigurationText(config) : loadConfiguration(config);
  const framework = new Framework(new Simulation(), [], view.nominatedPods);
  const handle = createHandle(view, framework);
  const profile = makeProfiles(configuration, options, () => handle).find(({ plugins }) =>
    plugins.some(({ builtIn }) => !builtIn),
  );
  framework.use(profile?.plugins.filter(({ builtIn }) => !builtIn) ?? [], profile?.order);
  const refusal = describeExtenderRefusal(pluginUsesIn(framework), file);
  if (refusal) throw new UserError(refusal);
  const names = framework.plugins.map(({ plugin }) => plugin.name);
  const settings = {
    filters: framework.has('preFilter') || framework.has('filter'),
    weight: framework.pluginsAt('score').reduce((sum, name) => sum + framework.weightOf(name), 0),
    replaces: names.filter((name) => defaultReferences().some((builtIn) => builtIn.name === name)),
    configured: !fileConfig && config !== undefined,
    kept: fileConfig && withoutPlugins(fileConfig, names),
    pluginConfiguration: fileConfig && {
      apiVersion: fileConfig.apiVersion,
      kind: fileConfig.kind,
      profiles: fileConfig.profiles,
    },
  };
  return { framework, handle, settings };
}

function readConfiguration(file: string): SchedulerConfiguration {
  try {
    const text = extractConfiguration(fileText(readFileSync(file)));
    loadConfigurationText(text);
    return readYaml(text).value as SchedulerConfiguration;
  } catch (error) {
    throw new UserError(`Couldn't use ${file}: ${(error as Error).message}`);
  }
}

const customPlugins = ({ plugins = [], score = [] }: SchedulerOptions): PluginOrFactory[] =>
  [...plugins, ...score].map(({ plugin }) => plugin);

/**
 * Returns the scheduler options of the program's last cluster that has custom plugins. Falls back to the
 * exported plugins.
 */
function findSchedulerOptions(program: ProgramRun, file: string): SchedulerOptions {
  const clusterOptions = program.options.findLast(
    ({ scheduler = {} }) => customPlugins(scheduler).length > 0,
  );
  if (clusterOptions?.scheduler) return clusterOptions.scheduler;
  const plugins = selectExports(program, 'plugin', isPlugin);
  const { weight } = program.exports;
  if (weight === undefined) return { plugins: plugins.map((plugin) => ({ plugin })) };
  if (!isWeight(weight)) throw new UserError(describeInvalidWeight(file, inspect(weight)));
  return { plugins: plugins.map((plugin) => ({ plugin, weight })) };
}

export const isPlugin = (value: unknown): value is PluginOrFactory =>
  isJsonObject(value) &&
  'name' in value &&
  ['create', ...extensionPoints.map(([, , method]) => method)].some(
    (method) => typeof value[method] === 'function',
  );

function throwUnavailable(what: string): never {
  throw new Error(`${what} isn't available in an extender.`);
}

function createHandle(view: ClusterView, framework: Framework): Handle {
  const { snapshot } = view.cache;
  return {
    client: readOnlyClient(view),
    nodes: () => snapshot.list,
    node: (name) => snapshot.get(name),
    nodesWithAffinity: () => snapshot.withAffinity,
    nodesWithRequiredAntiAffinity: () => snapshot.withRequiredAntiAffinity,
    tally: (tally) => countAllNodes(tally, snapshot.list),
    list: (resource) => [...(view.store(resource)?.values() ?? [])],
    get: (resource, key) => view.store(resource)?.get(key),
    sleep: (span) => sleep(parseDuration(span) / 1_000),
    runFilters: (...args) => framework.runFiltersWithNominatedPods(...args),
    runAddPod: (...args) => framework.runAddPod(...args),
    runRemovePod: (...args) => framework.runRemovePod(...args),
    // `store` throws if the Pods aren't being watched.
    nominatedPods: (nodeName) => (view.store('pods') ? view.nominatedPods(nodeName) : []),
    volumeBinder: () => throwUnavailable('handle.volumeBinder'),
    waitingPod: () => throwUnavailable('handle.waitingPod'),
    isPreempting: () => throwUnavailable('handle.isPreempting'),
    preempt: () => throwUnavailable('handle.preempt'),
  };
}

const readOnlyClient = (view: ClusterView): ApiClient =>
  new ApiClient(
    {
      async roundTrip({ method, path, query = {} }) {
        if (method !== 'GET' || !view.connection) throwUnavailable(`${method} with handle.client`);
        try {
          return { status: 200, headers: {}, body: await json(await view.connection.get(path, query)) };
        } catch (error) {
          if (!(error instanceof RequestError)) throw error;
          return { status: error.status, headers: {}, body: { code: error.status, message: error.message } };
        }
      },
      watch: () => throwUnavailable('handle.client.watch'),
    },
    'one-pod-extender',
  );
