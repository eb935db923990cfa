/** Finds the scheduler plugins in a program, and sets them up as the book's scheduler does. */
import { readFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';
import { ApiClient, type ClusterOptions, type Handle, type PluginOrFactory, parseDuration } from '#engine';
import { readYaml } from '../../engine/api/go-yaml/read-yaml.ts';
import { loadConfiguration } from '../../engine/scheduler/configuration/configuration.ts';
import { loadConfigurationText } from '../../engine/scheduler/configuration/configuration-text.ts';
import { makeProfiles } from '../../engine/scheduler/configuration/configured-profiles.ts';
import { defaultReferences } from '../../engine/scheduler/configuration/plugin-sets.ts';
import type { SchedulerConfiguration } from '../../engine/scheduler/configuration/scheduler-configuration.ts';
import { countAnew } from '../../engine/scheduler/fast-path/tallies.ts';
import { type ExtensionPoint, points } from '../../engine/scheduler/framework/extension-points.ts';
import { Framework } from '../../engine/scheduler/framework/framework-runtime.ts';
import { Simulation } from '../../engine/sim/simulation.ts';
import { configurationIn, withoutPlugins } from '../../engine/workbench/comparison/configuration.ts';
import type { ProgramRun } from '../program.ts';
import { RequestError } from '../server/body.ts';
import { exported } from '../service/exported.ts';
import { isObject } from '../service/json.ts';
import { UserError } from '../user-error.ts';
import type { ClusterView } from './cluster-view.ts';

type SchedulerOptions = NonNullable<ClusterOptions['scheduler']>;

/** What kube-scheduler's configuration has to say about the plugins. */
export interface PluginSettings {
  readonly filters: boolean;
  /** The sum of the scoring plugins' weights. It's 0 if none scores. */
  readonly weight: number;
  /** The built-in plugins with the same names. */
  readonly replaces: readonly string[];
  /** Whether the program has a scheduler configuration of its own. */
  readonly configured: boolean;
  /** The configuration from `--config`, without its entries for the program's plugins. */
  readonly kept?: SchedulerConfiguration | undefined;
}

const servedPoints: readonly ExtensionPoint[] = ['preFilter', 'filter', 'preScore', 'score'];

/** Throws a UserError if the program has no plugins, or they use other extension points. */
export function pluginsIn(
  program: ProgramRun,
  file: string,
  view: ClusterView,
  configFile?: string,
): { framework: Framework; handle: Handle; settings: PluginSettings } {
  const options = schedulerOptionsIn(program, file);
  const given = configFile === undefined ? undefined : readConfiguration(configFile);
  const config = given ?? options.config;
  const configuration =
    typeof config === 'string' ? loadConfigurationText(config) : loadConfiguration(config);
  const framework = new Framework(new Simulation(), [], view.nominatedPods);
  const handle = handleOn(view, framework);
  const profile = makeProfiles(configuration, options, () => handle).find(({ plugins }) =>
    plugins.some(({ builtIn }) => !builtIn),
  );
  framework.use(profile?.plugins.filter(({ builtIn }) => !builtIn) ?? [], profile?.order);
  rejectOtherPoints(framework);
  const names = framework.plugins.map(({ plugin }) => plugin.name);
  const settings = {
    filters: framework.has('preFilter') || framework.has('filter'),
    weight: framework.pluginsAt('score').reduce((sum, name) => sum + framework.weightOf(name), 0),
    replaces: names.filter((name) => defaultReferences().some((builtIn) => builtIn.name === name)),
    configured: !given && config !== undefined,
    kept: given && withoutPlugins(given, names),
  };
  if (!settings.filters && settings.weight === 0)
    throw new UserError(
      `${file} has no plugin that filters or scores. Export one: export const plugin = { name: 'Yours', score(pod, node) { … } }.`,
    );
  return { framework, handle, settings };
}

function readConfiguration(file: string): SchedulerConfiguration {
  try {
    const bytes = readFileSync(file);
    const text = configurationIn(bytes.toString(bytes[0] === 0xff ? 'utf16le' : 'utf8'));
    loadConfigurationText(text);
    return readYaml(text).value as SchedulerConfiguration;
  } catch (error) {
    throw new UserError(`Couldn't use ${file}: ${(error as Error).message}`);
  }
}

const ownPlugins = ({ plugins = [], score = [] }: SchedulerOptions): PluginOrFactory[] =>
  [...plugins, ...score].map(({ plugin }) => plugin);

/** Those of the last cluster that has plugins, or else the exported plugins. */
function schedulerOptionsIn(program: ProgramRun, file: string): SchedulerOptions {
  const found = program.options.findLast(({ scheduler = {} }) => ownPlugins(scheduler).length > 0);
  if (found?.scheduler) return found.scheduler;
  const plugins = exported(program, 'plugin', isPlugin);
  const { weight } = program.exports;
  if (weight === undefined) return { plugins: plugins.map((plugin) => ({ plugin })) };
  if (typeof weight !== 'number' || !Number.isSafeInteger(weight) || weight < 0)
    throw new UserError(
      `The weight in ${file} is ${inspect(weight)}. It has to be a positive whole number: export const weight = 3.`,
    );
  return { plugins: plugins.map((plugin) => ({ plugin, weight })) };
}

const isPlugin = (value: unknown): value is PluginOrFactory =>
  isObject(value) &&
  'name' in value &&
  ['create', ...points.map(([, , method]) => method)].some((method) => typeof value[method] === 'function');

function rejectOtherPoints(framework: Framework): void {
  const mistakes = framework.plugins.flatMap(({ plugin: { name } }) => {
    const used = points
      .filter(
        ([point, , method]) => !servedPoints.includes(point) && framework.pluginsAt(method).includes(name),
      )
      .map(([, type]) => type.replace(/Plugin$/, ''));
    return used.length > 0 ? [`${name} uses ${new Intl.ListFormat('en').format(used)}.`] : [];
  });
  if (mistakes.length > 0)
    throw new UserError(
      `${mistakes.join(' ')} This extender can only serve PreFilter, Filter, PreScore, Score and NormalizeScore. Remove the other methods, or build your plugin into kube-scheduler.`,
    );
}

function unavailable(what: string): never {
  throw new Error(`${what} isn't available in an extender.`);
}

function handleOn(view: ClusterView, framework: Framework): Handle {
  const { snapshot } = view.cache;
  return {
    client: readOnlyClient(view),
    nodes: () => snapshot.list,
    node: (name) => snapshot.get(name),
    nodesWithAffinity: () => snapshot.withAffinity,
    nodesWithRequiredAntiAffinity: () => snapshot.withRequiredAntiAffinity,
    tally: (tally) => countAnew(tally, snapshot.list),
    list: (resource) => [...(view.store(resource)?.values() ?? [])],
    get: (resource, key) => view.store(resource)?.get(key),
    sleep: (span) => sleep(parseDuration(span) / 1_000),
    runFilters: (...args) => framework.runFiltersWithNominatedPods(...args),
    runAddPod: (...args) => framework.runAddPod(...args),
    runRemovePod: (...args) => framework.runRemovePod(...args),
    nominatedPods: view.nominatedPods,
    volumeBinder: () => unavailable('handle.volumeBinder'),
    waitingPod: () => unavailable('handle.waitingPod'),
    isPreempting: () => unavailable('handle.isPreempting'),
    preempt: () => unavailable('handle.preempt'),
  };
}

const readOnlyClient = (view: ClusterView): ApiClient =>
  new ApiClient(
    {
      async roundTrip({ method, path, query = {} }) {
        if (method !== 'GET' || !view.connection) unavailable(`${method} with handle.client`);
        try {
          return { status: 200, headers: {}, body: await json(await view.connection.get(path, query)) };
        } catch (error) {
          if (!(error instanceof RequestError)) throw error;
          return { status: error.status, headers: {}, body: { code: error.status, message: error.message } };
        }
      },
      watch: () => unavailable('handle.client.watch'),
    },
    'one-pod-extender',
  );
