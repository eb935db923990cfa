/**
 * Scheduler extenders: servers that can rule out nodes, add to the scores, take part in preemption, and bind
 * Pods. This module is only loaded if the configuration has extenders.
 * Source: pkg/scheduler/schedule_one.go (`findNodesThatPassExtenders`, `prioritizeNodes`, `extendersBinding`)
 * and scheduler.go (`buildExtenders`), 1.36.4.
 */
import { goQuote } from '../../api/encoding/go-quote.ts';
import { DecodeError } from '../../api/go-json/decode-error.ts';
import type { Diagnosis, PreemptionCandidate } from '../../plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../../plugin-api/scheduling/status.ts';
import { host } from '../../sim/host.ts';
import { STEP } from '../../sim/step.ts';
import type { SchedulerCache } from '../cache/cache.ts';
import type { CompleteConfiguration, Extender } from '../configuration/scheduler-configuration.ts';
import type { ScoreTable } from '../framework/score-table.ts';
import { processPreemption } from './extender-preemption.ts';
import type { ExtenderFilterResult } from './extender-v1.ts';
import { type ExtenderCaller, ExtenderError, HttpExtender } from './http-extender.ts';

/** The pseudo-plugin name that goes into `unschedulablePlugins` when any extender rejects a node. */
const EXTENDERS = 'Extender';

/** Scales an extender's scores (0 to 10) to the range of a plugin's (0 to 100). */
const SCALE = 10;

const SCORES_ADVICE =
  'The extender has to answer with a list such as [{ "Host": "node-1", "Score": 10 }], and each score has to be a whole number.';

export class Extenders {
  /** The extenders, with the `ignorable` ones last. */
  readonly #all: readonly HttpExtender[];

  constructor(configured: readonly Extender[]) {
    const needed = configured.filter(({ ignorable }) => !ignorable);
    const ignorable = configured.filter(({ ignorable }) => ignorable);
    this.#all = [...needed, ...ignorable].map((config) => new HttpExtender(config));
  }

  /** The extenders' names in the trace, which are their URLs. */
  get names(): string[] {
    return this.#all.map(({ config }) => config.urlPrefix);
  }

  /** Makes every cluster event retry a Pod that an extender rejected. Extenders have no queueing hints. */
  register(eventsOfProfiles: ReadonlyMap<string, Map<string, unknown>>): void {
    for (const events of eventsOfProfiles.values()) events.set(EXTENDERS, undefined);
  }

  /** Tells NodeResourcesFit to ignore the resources that are marked `ignoredByScheduler`. */
  adapt(configuration: CompleteConfiguration): CompleteConfiguration {
    const ignoredResources = (configuration.extenders ?? []).flatMap(({ managedResources = [] }) =>
      managedResources.filter(({ ignoredByScheduler }) => ignoredByScheduler).map(({ name }) => name),
    );
    if (ignoredResources.length === 0) return configuration;
    const profiles = configuration.profiles.map((profile) => ({
      ...profile,
      pluginConfig: profile.pluginConfig.map((each) =>
        each.name === 'NodeResourcesFit' ? { ...each, args: { ...each.args, ignoredResources } } : each,
      ),
    }));
    return { ...configuration, profiles };
  }

  /** Returns the nodes that all extenders accept, or an Error status if a required extender fails. */
  async filter(
    pod: ReadonlyPod,
    feasible: NodeInfo[],
    diagnosis: Diagnosis,
    caller: ExtenderCaller,
  ): Promise<NodeInfo[] | Status> {
    let remaining = feasible;
    for (const extender of this.#all) {
      const { filterVerb, ignorable, urlPrefix } = extender.config;
      if (remaining.length === 0) break;
      if (!filterVerb || !extender.isInterested(pod)) continue;
      try {
        const result = await extender.ask('filterVerb', pod, remaining, caller);
        if (result.Error) throw new ExtenderError(result.Error);
        const next = acceptedNodes(result, remaining, extender.config);
        const { nodes } = diagnosis.nodeToStatus;
        for (const [name, why] of Object.entries(result.FailedNodes ?? {}))
          nodes.set(name, Status.unschedulable(why).withPlugin(urlPrefix));
        for (const [name, why] of Object.entries(result.FailedAndUnresolvableNodes ?? {}))
          nodes.set(name, Status.unresolvable(why).withPlugin(urlPrefix));
        remaining = next;
      } catch (error) {
        if (!(error instanceof ExtenderError)) throw error;
        if (!ignorable) return Status.error(error.message);
      }
    }
    if (remaining.length !== feasible.length) diagnosis.unschedulablePlugins.add(EXTENDERS);
    return remaining;
  }

  /** Adds the extenders' scores to the plugins' scores. An extender that fails adds nothing. */
  async prioritize(
    pod: ReadonlyPod,
    nodes: readonly NodeInfo[],
    scores: ScoreTable,
    caller: ExtenderCaller,
  ): Promise<ScoreTable> {
    const totals = Array.from(scores.totals);
    const plugins = [...scores.plugins];
    const scored = new Set<string>();
    for (const extender of this.#all) {
      const { prioritizeVerb, weight = 1, urlPrefix } = extender.config;
      if (!extender.isInterested(pod)) continue;
      const raw = prioritizeVerb
        ? await fetchScores(extender, pod, nodes, caller)
        : new Map(nodes.map(({ name }) => [name, 0]));
      for (const name of raw.keys()) scored.add(name);
      if (!prioritizeVerb || raw.size === 0) continue;
      const points = nodes.map(({ name }) => raw.get(name) ?? 0);
      const normalized = points.map((each) => each * SCALE);
      plugins.push({ plugin: urlPrefix, weight, raw: points, normalized });
      for (const [index, each] of normalized.entries()) totals[index] = (totals[index] ?? 0) + each * weight;
    }
    const random = caller.sim.random('kube-scheduler extenders');
    const lots = nodes.map(({ name }) => (scored.has(name) ? random.bits() : 0));
    return { nodes: scores.nodes, plugins, totals, lots };
  }

  /** Returns the preemption candidates that all extenders accept, or an Error if a required one fails. */
  async preempt(
    pod: ReadonlyPod,
    candidates: readonly PreemptionCandidate[],
    caller: ExtenderCaller & { readonly cache: SchedulerCache },
  ): Promise<readonly PreemptionCandidate[] | Status> {
    let remaining = candidates;
    for (const extender of this.#all) {
      if (remaining.length === 0 || !extender.config.preemptVerb || !extender.isInterested(pod)) continue;
      try {
        remaining = await processPreemption(extender, pod, remaining, caller.cache.snapshot, caller);
      } catch (error) {
        if (!(error instanceof ExtenderError)) throw error;
        if (!extender.config.ignorable) return Status.error(`preemption: ${error.message}`);
      }
    }
    return remaining;
  }

  /**
   * Asks the extender with a `bindVerb` to bind the Pod. Returns undefined if the Bind plugins should do it.
   */
  async bind(
    pod: ReadonlyPod,
    node: string,
    caller: ExtenderCaller,
  ): Promise<{ plugin: string; status?: Status } | undefined> {
    const extender = this.#all.find((each) => each.config.bindVerb && each.isInterested(pod));
    if (!extender) return undefined;
    const { urlPrefix: plugin, ignorable } = extender.config;
    const { name, namespace, uid } = pod.metadata;
    const args = { PodName: name, PodNamespace: namespace, PodUID: uid, Node: node };
    try {
      const result = await extender.send('bindVerb', STEP.bind, pod, args, caller);
      if (result.Error) throw new ExtenderError(result.Error);
      return { plugin };
    } catch (error) {
      if (!(error instanceof ExtenderError)) throw error;
      return ignorable ? undefined : { plugin, status: Status.error(error.message) };
    }
  }
}

function acceptedNodes(
  result: ExtenderFilterResult,
  asked: readonly NodeInfo[],
  config: Extender,
): NodeInfo[] {
  const { nodeCacheCapable, urlPrefix } = config;
  const nodeNames = nodeCacheCapable && result.NodeNames;
  const names = nodeNames || (result.Nodes?.items ?? []).map(({ metadata }) => metadata?.name ?? '');
  const byName = new Map(asked.map((node) => [node.name, node]));
  return names.map((name) => {
    const node = byName.get(name);
    if (node) return node;
    throw new ExtenderError(
      `extender ${goQuote(urlPrefix)} claims a filtered node ${goQuote(name)} which is not found in the input node list`,
    );
  });
}

/** Asks an extender for its scores, by node name. If a node is listed twice, its scores are added. */
async function fetchScores(
  extender: HttpExtender,
  pod: ReadonlyPod,
  nodes: readonly NodeInfo[],
  caller: ExtenderCaller,
): Promise<Map<string, number>> {
  const points = new Map<string, number>();
  // Show mistakes to the reader. The real scheduler is silent, or only logs them at high verbosity.
  const report = (message: string): void => host.readerError(extender.config.urlPrefix, new Error(message));
  try {
    const list = (await extender.ask('prioritizeVerb', pod, nodes, caller)) ?? [];
    for (const { Host, Score = 0 } of list) if (Host) points.set(Host, (points.get(Host) ?? 0) + Score);
    if (list.some(({ Host }) => !Host))
      report(`The scheduler ignores a score without a Host. ${SCORES_ADVICE}`);
  } catch (error) {
    if (!(error instanceof ExtenderError)) throw error;
    const advice = error.cause instanceof DecodeError ? `. ${SCORES_ADVICE}` : '';
    report(`The scheduler goes on without this extender's scores: ${error.message}${advice}`);
  }
  return points;
}
