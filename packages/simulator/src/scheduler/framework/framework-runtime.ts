/**
 * Runs a profile's plugins at each extension point, and reports their errors with the real framework's messages.
 * Source: pkg/scheduler/framework/runtime/framework.go, 1.36.4.
 */

import type {
  AnyPlugin,
  Awaitable,
  CycleState,
  Handle,
  NodeToStatus,
  PluginNodeScore,
  PostFilterResult,
  PreFilterResult,
} from '../../plugin-api/scheduling/framework.ts';
import { type NodeInfo, type PodInfo, podInfoOf } from '../../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../../plugin-api/scheduling/status.ts';
import { host } from '../../sim/host.ts';
import { isThenable, type Simulation } from '../../sim/simulation.ts';
import type { Snapshot } from '../cache/snapshot.ts';
import { PASSES, UNKNOWN, type VerdictColumn } from '../fast-path/columns.ts';
import { nameList, rangeOf } from '../fast-path/compact-lists.ts';
import { FastPath } from '../fast-path/fast-path.ts';
import type { isolatedPlugin } from '../isolation/isolated-plugin.ts';
import { defaultPlugins } from '../plugins/registry.ts';
import type { PluginError } from '../trace-events.ts';
import { companions, extensionPoints, type PluginOrder, type ProfilePlugin } from './extension-points.ts';
import type { PermitWait } from './permit-wait.ts';
import {
  PluginFailure,
  reportThrownError,
  scoreOutOfRange,
  wrongAnswer,
  wrongScore,
  wrongStatus,
} from './plugin-errors.ts';
import { type PluginScores, type ScoreTable, scoreColumn, scoreTable } from './score-table.ts';
import { followsSharedRule } from './shared-rules.ts';

export const MAX_NODE_SCORE = 100;

/** The result of calling a plugin. Undefined means Success. */
type PluginStatus = Status | undefined;

/** The Pod and the nodes that are being scored. */
interface Scoring {
  readonly pod: ReadonlyPod;
  readonly nodes: readonly NodeInfo[];
  /** Each node's position in the snapshot. */
  readonly positions: Float64Array;
  readonly state: CycleState;
}

/** A Filter plugin, with its cached answers (`known`) to whether the current Pod fits each node. */
interface FilterStep {
  readonly plugin: Having<'filter'>;
  readonly known: VerdictColumn | undefined;
}

type Having<K extends keyof AnyPlugin> = AnyPlugin & Required<Pick<AnyPlugin, K>>;

export class Framework {
  plugins!: readonly ProfilePlugin[];
  /** The names of the custom plugins, except for those that replace a built-in plugin. */
  added: readonly string[] = [];
  readonly #sim: Simulation;
  readonly #nominated: Handle['nominatedPods'];
  readonly #customNames = new Set<string>();
  readonly #byName = new Map<string, ProfilePlugin>();
  #filters!: readonly FilterStep[];
  readonly #byPoint = new Map<keyof AnyPlugin, readonly AnyPlugin[]>();
  readonly #waiting = new Map<string, PermitWait>();
  /** The uids of the Pods in PreBind. The value is an error once preemption has canceled the Pod's binding. */
  readonly #inPreBind = new Map<string, PluginStatus>();
  readonly #snapshot: Snapshot | undefined;
  #order: PluginOrder | undefined;
  #signers: readonly Having<'signPod'>[] | 'none' | undefined;
  #fastPath: FastPath | undefined;
  #isolated: typeof isolatedPlugin | undefined;
  #hasExplainedNaN = false;
  readonly #scratch = new Map<string, Float64Array>();

  /**
   * @param snapshot the scheduler's node list. Passing it turns on caching of the plugins' results.
   * @param order the order of the plugins at each extension point. The default is the order of `plugins`.
   */
  constructor(
    sim: Simulation,
    plugins: readonly ProfilePlugin[],
    nominatedPods: Handle['nominatedPods'],
    snapshot?: Snapshot,
    order?: PluginOrder,
  ) {
    this.#sim = sim;
    this.#snapshot = snapshot;
    this.#nominated = nominatedPods;
    this.use(plugins, order);
  }

  /** Replaces the profile's plugins. Pods that are waiting in Permit keep waiting. */
  use(plugins: readonly ProfilePlugin[], order?: PluginOrder): void {
    this.#fastPath = this.#snapshot && new FastPath(this.#snapshot, plugins);
    this.#order = order;
    this.plugins = plugins;
    this.#signers = undefined;
    for (const known of [this.#byPoint, this.#byName, this.#customNames]) known.clear();
    for (const each of plugins) {
      const { name } = each.plugin;
      // Record a custom plugin's calls, except in a dry run such as `whatIf`, which has no snapshot.
      const recorder = !each.builtIn && this.#snapshot && host.calls;
      const plugin = !each.builtIn && this.#isolated ? this.#isolated(each.plugin, each.handle) : each.plugin;
      this.#byName.set(name, { ...each, plugin: recorder ? recorder.wrapPlugin(plugin) : plugin });
      if (!each.builtIn) this.#customNames.add(name);
    }
    this.#filters = this.#at('filter').map((plugin) => ({ plugin, known: undefined }));
    this.added = [...this.#customNames].filter(
      (name) => !defaultPlugins().some(({ plugin }) => plugin.name === name),
    );
  }

  /**
   * Loads the code that gives custom plugins copies of the scheduler's data, and wraps those plugins. `use`
   * is synchronous and can't load it, so `runPreFilter` and `runPreScore` call this first.
   */
  async isolate(): Promise<void> {
    if (this.#isolated || this.#customNames.size === 0) return;
    this.#isolated = (await this.#sim.load(() => import('../isolation/isolated-plugin.ts'))).isolatedPlugin;
    this.use(this.plugins, this.#order);
  }

  /** The names of the custom plugins that replace a built-in plugin listed in shared-rules.ts. */
  get swapped(): string[] {
    return [...this.#customNames].filter(followsSharedRule);
  }

  /** The names of the plugins at an extension point, in the order in which they run. */
  pluginsAt(point: keyof AnyPlugin): string[] {
    return this.#at(point).map(({ name }) => name);
  }

  /** The weight by which a plugin's normalized score is multiplied. */
  weightOf(plugin: string): number {
    return this.#byName.get(plugin)?.weight ?? 1;
  }

  has(point: keyof AnyPlugin): boolean {
    return this.#at(point).length > 0;
  }

  /**
   * Returns the Pod's signature: the fields that the plugins read, as JSON. Pods with equal signatures can
   * share one ranking of the nodes. Returns undefined if a Filter or Score plugin can't list its fields.
   */
  signPod(pod: ReadonlyPod): string | undefined {
    const signers = (this.#signers ??= this.#findSigners());
    if (signers === 'none') return undefined;
    const signature = new Map<string, unknown>([['v1.Pod.Spec.SchedulerName', pod.spec.schedulerName]]);
    for (const plugin of signers) {
      const fragments = this.#guard(plugin.name, () => plugin.signPod(pod));
      if (fragments instanceof Status) return undefined;
      for (const { key, value } of fragments) signature.set(key, value);
    }
    return JSON.stringify([...signature]);
  }

  #findSigners(): readonly Having<'signPod'>[] | 'none' {
    const methods = ['preFilter', 'filter', 'preScore', 'score'] as const;
    const plugins = new Set<AnyPlugin>(methods.flatMap((method) => [...this.#at(method)]));
    const signers = [...plugins].filter((each): each is Having<'signPod'> => each.signPod !== undefined);
    return signers.length === plugins.size ? signers : 'none';
  }

  /**
   * Runs the PreEnqueue plugins. Returns the first rejection, or undefined if the Pod may enter the queue.
   */
  runPreEnqueue(pod: ReadonlyPod): PluginStatus {
    for (const plugin of this.#at('preEnqueue')) {
      const answer = this.#guard(plugin.name, () => plugin.preEnqueue(pod));
      const status = isThenable(answer)
        ? wrongAnswer(plugin.name, 'preEnqueue', 'a promise', "it can't return one. Remove async")
        : this.#toStatus(plugin.name, 'preEnqueue', answer);
      if (status) return status.withPlugin(plugin.name);
    }
    return undefined;
  }

  get less(): Having<'less'>['less'] {
    if (!this.has('less')) throw new Error('no queue sort plugin is enabled: a profile needs exactly one');
    return (a, b) => this.#at('less').at(-1)?.less(a, b) ?? false;
  }

  /**
   * Runs the PreFilter plugins. Some of them may limit the search to certain nodes. In the result,
   * `narrowedBy` names those plugins, and `nodeNames` holds the nodes that all of them allow.
   */
  async runPreFilter(
    pod: ReadonlyPod,
    nodes: readonly NodeInfo[],
    state: CycleState,
    each?: (plugin: string, answer: Status | PreFilterResult) => void,
  ): Promise<{ status?: Status; nodeNames?: ReadonlySet<string>; narrowedBy: string[] }> {
    await this.isolate();
    const skipped = new Set<string>();
    const narrowedBy: string[] = [];
    let nodeNames: ReadonlySet<string> | undefined;
    let refusal: PluginStatus;
    for (const plugin of this.#at('preFilter')) {
      const answer = await this.#settle(plugin.name, () => plugin.preFilter(pod, nodes, state));
      if (isPreFilterResult(answer)) {
        each?.(plugin.name, answer);
        narrowedBy.push(plugin.name);
        const allowed = answer.nodeNames;
        nodeNames = nodeNames ? new Set([...nodeNames].filter((name) => allowed.has(name))) : allowed;
        if (nodeNames.size === 0) return { status: emptyNodeSet(narrowedBy), nodeNames, narrowedBy };
        continue;
      }
      const status = this.#toStatus(plugin.name, 'preFilter', answer)?.withPlugin(plugin.name);
      if (!status) continue;
      each?.(plugin.name, status);
      if (status.code === 'Skip') skipped.add(plugin.name);
      else if (status.code === 'UnschedulableAndUnresolvable') return { status, narrowedBy };
      else if (status.code === 'Unschedulable') refusal = status;
      else return { status: pluginFailure('PreFilter', plugin.name, status), narrowedBy };
    }
    state.skippedFilterPlugins = skipped;
    return { ...(refusal && { status: refusal }), ...(nodeNames && { nodeNames }), narrowedBy };
  }

  /**
   * Runs the Filter plugins on one node. Pods of equal or higher priority may be waiting for that node.
   * If so, `pod` must pass twice: with those Pods (they need room) and without them (they may never arrive).
   */
  runFiltersWithNominatedPods(pod: ReadonlyPod, node: NodeInfo, state: CycleState): Awaitable<PluginStatus> {
    const waiting = this.#nominated(node.name);
    if (waiting.length === 0) return this.runFilters(pod, node, state);
    const priority = pod.spec.priority ?? 0;
    const nominated = waiting.filter(
      (other) => (other.spec.priority ?? 0) >= priority && other.metadata.uid !== pod.metadata.uid,
    );
    if (nominated.length === 0) return this.runFilters(pod, node, state);
    return this.#filterTwice(pod, node, state, nominated);
  }

  async #filterTwice(
    pod: ReadonlyPod,
    node: NodeInfo,
    state: CycleState,
    nominated: readonly ReadonlyPod[],
  ): Promise<PluginStatus> {
    const nodeWithNominated = node.clone();
    const stateWithNominated = state.clone();
    for (const other of nominated) {
      const info = podInfoOf(other);
      nodeWithNominated.addPod(info);
      const status = await this.runAddPod(pod, info, nodeWithNominated, stateWithNominated);
      if (status) return status;
    }
    return (
      (await this.runFilters(pod, nodeWithNominated, stateWithNominated)) ?? this.runFilters(pod, node, state)
    );
  }

  /** Runs the Filter plugins on one node. Returns the first rejection, or undefined if the Pod fits. */
  runFilters(pod: ReadonlyPod, node: NodeInfo, state: CycleState): Awaitable<PluginStatus> {
    return this.#filter(this.#filters, 0, pod, node, state);
  }

  /** Returns a function that checks whether `pod` fits a node, using cached Filter results if possible. */
  createFilter(pod: ReadonlyPod, state: CycleState): (node: NodeInfo) => Awaitable<PluginStatus> {
    const steps = this.#filters
      .filter(({ plugin }) => !state.skippedFilterPlugins.has(plugin.name))
      .map(({ plugin }) => ({ plugin, known: this.#fastPath?.verdicts(plugin, pod) }));
    return (node) =>
      this.#nominated(node.name).length === 0
        ? this.#filter(steps, 0, pod, node, state)
        : this.runFiltersWithNominatedPods(pod, node, state);
  }

  #filter(
    steps: readonly FilterStep[],
    from: number,
    pod: ReadonlyPod,
    node: NodeInfo,
    state: CycleState,
  ): Awaitable<PluginStatus> {
    for (let index = from; index < steps.length; index++) {
      const { plugin, known } = steps[index] as FilterStep;
      const code = known?.codes[node.position] ?? UNKNOWN;
      if (code === PASSES) continue;
      if (code !== UNKNOWN) return known?.refusals.status(code);
      if (state.skippedFilterPlugins.has(plugin.name)) continue;
      let answer: ReturnType<typeof plugin.filter>;
      try {
        answer = plugin.filter(pod, node, state);
      } catch (error) {
        answer = reportThrownError(plugin.name, error);
      }
      if (answer === undefined) {
        known?.store(node.position, undefined);
        continue;
      }
      if (isThenable(answer)) {
        const pending = answer;
        return this.#settle(plugin.name, () => pending).then(
          (settled) =>
            this.#refusal(plugin.name, settled) ?? this.#filter(steps, index + 1, pod, node, state),
        );
      }
      const refusal = this.#refusal(plugin.name, answer);
      known?.store(node.position, refusal);
      if (refusal) return refusal;
    }
    return undefined;
  }

  #refusal(plugin: string, answer: unknown): PluginStatus {
    const status = this.#toStatus(plugin, 'filter', answer);
    if (!status || status.rejected) return status?.withPlugin(plugin);
    const failure = wrapError(`running ${quoted(plugin)} filter plugin`, status).withPlugin(plugin);
    return new PluginFailure(failure, 'Filter', plugin, status);
  }

  runAddPod(pod: ReadonlyPod, added: PodInfo, node: NodeInfo, state: CycleState): Promise<PluginStatus> {
    return this.#updateState('AddPod', 'addPod', [pod, added, node, state]);
  }

  runRemovePod(pod: ReadonlyPod, removed: PodInfo, node: NodeInfo, state: CycleState): Promise<PluginStatus> {
    return this.#updateState('RemovePod', 'removePod', [pod, removed, node, state]);
  }

  /** Tells the PreFilter plugins to pretend that `other` was added to `node`, or removed from it. */
  async #updateState(
    name: string,
    point: 'addPod' | 'removePod',
    change: [pod: ReadonlyPod, other: PodInfo, node: NodeInfo, state: CycleState],
  ): Promise<PluginStatus> {
    const [, , , state] = change;
    state.ownData();
    for (const plugin of this.#at(point)) {
      if (state.skippedFilterPlugins.has(plugin.name)) continue;
      const status = await this.#run(plugin.name, point, () => plugin[point]?.(...change));
      if (status) return wrapError(`running ${name} on PreFilter plugin ${quoted(plugin.name)}`, status);
    }
    return undefined;
  }

  /** Runs the PostFilter plugins until one succeeds, and collects the reasons of those that couldn't help. */
  async runPostFilter(
    pod: ReadonlyPod,
    nodes: NodeToStatus,
    state: CycleState,
  ): Promise<{ status: Status; result?: PostFilterResult }> {
    const { runPostFilter } = await this.#sim.load(() => import('../preemption/post-filter.ts'));
    return runPostFilter(this.#at('postFilter'), (plugin) =>
      this.#settle(plugin.name, () => plugin.postFilter(pod, nodes, state)),
    );
  }

  async runPreScore(pod: ReadonlyPod, nodes: readonly NodeInfo[], state: CycleState): Promise<PluginStatus> {
    await this.isolate();
    const skipped = new Set<string>();
    for (const plugin of this.#at('preScore')) {
      const status = await this.#run(plugin.name, 'preScore', () => plugin.preScore(pod, nodes, state));
      if (status?.code === 'Skip') skipped.add(plugin.name);
      else if (status) return pluginFailure('PreScore', plugin.name, status);
    }
    state.skippedScorePlugins = skipped;
    return undefined;
  }

  /** Runs Score and NormalizeScore, applies the weights, and adds up each node's total. */
  async runScore(
    pod: ReadonlyPod,
    nodes: readonly NodeInfo[],
    state: CycleState,
  ): Promise<ScoreTable | Status> {
    const plugins = this.#at('score').filter(({ name }) => !state.skippedScorePlugins.has(name));
    const positions = this.#scratchArray('positions', nodes.length);
    for (let index = 0; index < nodes.length; index++) positions[index] = nodes[index]?.position ?? -1;
    const scoring = { pod, nodes, positions, state };
    const failed = (what: string, plugin: string, error: Status): Status =>
      new PluginFailure(
        wrapError(`${what}: plugin ${quoted(plugin)} failed with`, error),
        'Score',
        plugin,
        error,
      );
    const raws = new Map<Having<'score'>, Float64Array>();
    for (const plugin of plugins) {
      const raw = this.#scratchArray(`${plugin.name} raw`, nodes.length);
      const error = await this.#rawScores(plugin, scoring, raw);
      if (error) return failed('running Score plugins', plugin.name, error);
      raws.set(plugin, raw);
    }
    const scores: PluginScores[] = [];
    for (const [plugin, raw] of raws) {
      const normalized = await this.#normalize(plugin, scoring, raw);
      if (normalized instanceof Status)
        return failed('running Normalize on Score plugins', plugin.name, normalized);
      scores.push({ plugin: plugin.name, weight: this.weightOf(plugin.name), raw, normalized });
    }
    const totals = this.#scratchArray('totals', nodes.length).fill(0);
    for (const { plugin, weight, raw, normalized } of scores) {
      const { least, most } = rangeOf(normalized);
      if (least < 0 || most > MAX_NODE_SCORE) {
        const score = least < 0 ? least : most;
        if (normalized === raw) host.calls?.blame(plugin, nodes[raw.indexOf(score)]?.name ?? '');
        const error = scoreOutOfRange(plugin, score, MAX_NODE_SCORE, normalized !== raw);
        const failure = wrapError('applying score defaultWeights on Score plugins', error);
        return new PluginFailure(failure, 'Score', plugin, error);
      }
      for (let index = 0; index < totals.length; index++)
        totals[index] = (totals[index] ?? 0) + (normalized[index] ?? 0) * weight;
    }
    return scoreTable(nameList(this.#snapshot, nodes), scores.map(scoreColumn), totals);
  }

  /** Fills `raw` with the plugin's scores. The plugin isn't called for nodes with a cached score. */
  async #rawScores(plugin: Having<'score'>, scoring: Scoring, raw: Float64Array): Promise<PluginStatus> {
    const { pod, nodes, positions, state } = scoring;
    this.#enter(plugin.name);
    const known = this.#fastPath?.scores(plugin, pod)?.scores;
    for (let index = 0; index < nodes.length; index++) {
      const before = known?.[positions[index] ?? -1];
      if (before !== undefined && !Number.isNaN(before)) {
        raw[index] = before;
        continue;
      }
      const node = nodes[index] as NodeInfo;
      let score: Awaitable<number | Status>;
      try {
        score = plugin.score(pod, node, state);
      } catch (error) {
        return reportThrownError(plugin.name, error);
      }
      const cause =
        typeof score === 'number' && !Number.isFinite(score)
          ? await this.#explainNaN(plugin.name, scoring, node)
          : '';
      if (typeof score !== 'number') {
        const pending = score;
        const settled = isThenable(pending) ? await this.#settle(plugin.name, () => pending) : pending;
        if (settled instanceof Status) return settled;
        score = settled;
      }
      const error = wrongScore(plugin.name, score, node.name, 'score', cause);
      if (error) return error;
      raw[index] = score;
      if (known) known[node.position] = score;
    }
    return undefined;
  }

  /** Finds the likely cause of a score of NaN. That takes an extra call of the plugin, so it's only done once. */
  async #explainNaN(name: string, { pod, state }: Scoring, node: NodeInfo): Promise<string> {
    const plugin = this.plugins.find((each) => each.plugin.name === name)?.plugin;
    if (!plugin || this.#hasExplainedNaN) return '';
    this.#hasExplainedNaN = true;
    const { explainScore } = await this.#sim.load(() => import('../isolation/explain-nan.ts'));
    return explainScore(plugin, pod, node, state);
  }

  async #normalize(plugin: AnyPlugin, scoring: Scoring, raw: Float64Array): Promise<Float64Array | Status> {
    const { pod, nodes, state } = scoring;
    if (!plugin.normalizeScore) return raw;
    // With `byValue`, pass each distinct score to the plugin only once. Without it, use a dummy range, so
    // that the `least === most` shortcuts below never apply.
    const byValue = this.#fastPath?.normalizesByValue(plugin) ?? false;
    const { least, most } = byValue ? rangeOf(raw) : { least: 0, most: 1 };
    const entryOf = byValue && least !== most ? new Map<number, PluginNodeScore>() : undefined;
    const scores: PluginNodeScore[] = [];
    const entries = least === most ? Math.min(1, raw.length) : raw.length;
    for (let index = 0; index < entries; index++) {
      const score = raw[index] ?? 0;
      if (entryOf?.has(score)) continue;
      const entry = { name: nodes[index]?.name ?? '', score };
      scores.push(entry);
      entryOf?.set(score, entry);
    }
    const status = await this.#run(plugin.name, 'normalizeScore', () =>
      plugin.normalizeScore?.(scores, pod, state),
    );
    if (status) return status;
    for (const { name, score } of scores) {
      const error = wrongScore(plugin.name, score, name, 'normalizeScore');
      if (error) return error;
    }
    const normalized = this.#scratchArray(`${plugin.name} normalized`, raw.length);
    if (least === most) return normalized.fill(scores[0]?.score ?? 0);
    for (let index = 0; index < raw.length; index++)
      normalized[index] = (entryOf ? entryOf.get(raw[index] ?? 0) : scores[index])?.score ?? 0;
    return normalized;
  }

  /** A scratch array that's reused in every cycle. */
  #scratchArray(use: string, length: number): Float64Array {
    let memory = this.#scratch.get(use);
    if (!memory || memory.length < length) this.#scratch.set(use, (memory = new Float64Array(length)));
    return memory.length === length ? memory : memory.subarray(0, length);
  }

  async runReserve(pod: ReadonlyPod, nodeName: string, state: CycleState): Promise<PluginStatus> {
    for (const plugin of this.#at('reserve')) {
      const status = await this.#run(plugin.name, 'reserve', () => plugin.reserve(pod, nodeName, state));
      if (status) return rejectionOrFailure('Reserve', plugin.name, status);
    }
    return undefined;
  }

  /** Calls Unreserve on all plugins, last to first. That includes plugins that never got a Reserve call. */
  async runUnreserve(pod: ReadonlyPod, nodeName: string, state: CycleState): Promise<void> {
    for (const plugin of this.#at('unreserve').toReversed())
      await this.#settle(plugin.name, () => plugin.unreserve(pod, nodeName, state));
  }

  /** Runs the Permit plugins. Returns undefined if all approve the Pod, or else a Status such as `Wait`. */
  async runPermit(pod: ReadonlyPod, nodeName: string, state: CycleState): Promise<PluginStatus> {
    const waits = new Map<string, string | number | undefined>();
    for (const plugin of this.#at('permit')) {
      const answer = await this.#settle(plugin.name, () => plugin.permit(pod, nodeName, state));
      const timed = isTimed(answer) ? answer : undefined;
      const status = this.#toStatus(plugin.name, 'permit', timed ? timed.status : answer);
      if (!status) continue;
      if (status.code !== 'Wait') return rejectionOrFailure('Permit', plugin.name, status);
      waits.set(plugin.name, timed?.timeout);
    }
    if (waits.size === 0) return undefined;
    const { PermitWait } = await this.#sim.load(() => import('./permit-wait.ts'));
    this.#waiting.set(pod.metadata.uid ?? '', new PermitWait(this.#sim, pod, waits));
    return Status.wait(
      `one or more plugins asked to wait and no plugin rejected pod ${quoted(pod.metadata.name ?? '')}`,
    );
  }

  /** Blocks the binding cycle until every plugin that asked to wait has allowed the Pod, or one has rejected it. */
  async waitOnPermit(pod: ReadonlyPod): Promise<PluginStatus> {
    const wait = this.#waiting.get(pod.metadata.uid ?? '');
    if (!wait) return undefined;
    const status = await wait.settled();
    this.#waiting.delete(pod.metadata.uid ?? '');
    return status;
  }

  waitingPod(uid: string): PermitWait | undefined {
    return this.#waiting.get(uid);
  }

  /**
   * Asks the PreBind plugins whether any of them has work to do.
   * If a plugin returns Skip, its PreBind won't run.
   */
  async runPreBindPreFlights(pod: ReadonlyPod, node: string, state: CycleState): Promise<Status | boolean> {
    const skipped = new Set<string>();
    const plugins = this.#at('preBind');
    for (const plugin of plugins) {
      const status = await this.#run(plugin.name, 'preBindPreFlight', () =>
        plugin.preBindPreFlight?.(pod, node, state),
      );
      if (!status) continue;
      if (status.code === 'Skip') skipped.add(plugin.name);
      else if (status.code === 'Error')
        return wrapError(`running PreBindPreFlight ${quoted(plugin.name)}`, status);
      else
        return Status.error(
          `PreBindPreFlight ${plugin.name} returned "${status.code}", which is unsupported. It is supposed to return Success, Skip, or Error status`,
        );
    }
    state.skippedPreBindPlugins = skipped;
    return skipped.size < plugins.length;
  }

  /** Runs the PreBind plugins. If the binding is canceled meanwhile, it fails once the plugins have returned. */
  async runPreBind(pod: ReadonlyPod, nodeName: string, state: CycleState): Promise<PluginStatus> {
    const { uid = '' } = pod.metadata;
    this.#inPreBind.set(uid, undefined);
    try {
      for (const plugin of this.#at('preBind')) {
        if (state.skippedPreBindPlugins.has(plugin.name)) continue;
        const status = await this.#run(plugin.name, 'preBind', () => plugin.preBind(pod, nodeName, state));
        if (status) return rejectionOrFailure('PreBind', plugin.name, status);
      }
      return this.cancellationOf(pod);
    } finally {
      this.#inPreBind.delete(uid);
    }
  }

  /** Cancels a preempted Pod's binding. Returns false unless the Pod is waiting in Permit or is in PreBind. */
  cancelBinding({ metadata: { uid = '' } }: ReadonlyPod): boolean {
    if (!this.#inPreBind.has(uid)) return this.#waiting.get(uid)?.preempt() ?? false;
    this.#inPreBind.set(uid, Status.error('preempted by DefaultPreemption'));
    return true;
  }

  /** Returns an error if the Pod is in PreBind, and its binding has been canceled. */
  cancellationOf(pod: ReadonlyPod): PluginStatus {
    return this.#inPreBind.get(pod.metadata.uid ?? '');
  }

  /** Runs the Bind plugins until one handles the Pod. The result has that plugin's name, for the trace. */
  async runBind(
    pod: ReadonlyPod,
    nodeName: string,
    state: CycleState,
  ): Promise<{ plugin: string; status?: Status }> {
    for (const plugin of this.#at('bind')) {
      const status = await this.#run(plugin.name, 'bind', () => plugin.bind(pod, nodeName, state));
      if (status?.code === 'Skip') continue;
      return {
        plugin: plugin.name,
        ...(status && { status: rejectionOrFailure('Bind', plugin.name, status) }),
      };
    }
    return { plugin: '', status: new Status('Skip') };
  }

  async runPostBind(pod: ReadonlyPod, nodeName: string, state: CycleState): Promise<void> {
    for (const plugin of this.#at('postBind'))
      await this.#settle(plugin.name, () => plugin.postBind(pod, nodeName, state));
  }

  /** Records which custom Filter plugins are about to run, so an error can name them if one never returns. */
  enterFilters(): void {
    for (const { plugin } of this.#filters) this.#enter(plugin.name);
  }

  #at<K extends keyof AnyPlugin>(point: K): readonly Having<K>[] {
    let plugins = this.#byPoint.get(point);
    if (!plugins) {
      const [extensionPoint] =
        extensionPoints.find(([, , method]) => method === (companions[point] ?? point)) ?? [];
      const ordered = extensionPoint && this.#order?.get(extensionPoint);
      const here = (ordered ?? [...this.#byName.keys()]).map((name) => this.#byName.get(name)?.plugin);
      plugins = here.filter((plugin): plugin is Having<K> => plugin?.[point] !== undefined);
      this.#byPoint.set(point, plugins);
    }
    return plugins as readonly Having<K>[];
  }

  #enter(plugin: string): void {
    if (this.#customNames.has(plugin)) host.entering(plugin);
  }

  /** Calls a plugin, waits if it returns a promise, and checks the answer. Returns undefined for Success. */
  async #run(plugin: string, point: string, call: () => unknown): Promise<PluginStatus> {
    const answer = await this.#settle(plugin, call);
    return this.#toStatus(plugin, point, answer);
  }

  /** Awaits a plugin's answer. If a custom plugin throws or gets stuck waiting, returns an Error status. */
  async #settle<T>(plugin: string, call: () => Awaitable<T>): Promise<T | Status> {
    if (!this.#customNames.has(plugin)) {
      const answer = call();
      return isThenable(answer) ? await answer : answer;
    }
    try {
      const answer = this.#sim.runReaderCode(plugin, call);
      return isThenable(answer) ? await answer : answer;
    } catch (error) {
      return reportThrownError(plugin, error);
    }
  }

  #guard<T>(plugin: string, call: () => T): T | Status {
    this.#enter(plugin);
    try {
      return call();
    } catch (error) {
      return reportThrownError(plugin, error);
    }
  }

  #toStatus(plugin: string, point: string, answer: unknown): PluginStatus {
    if (answer === undefined || answer === null) return undefined;
    if (answer instanceof Status) return answer.code === 'Success' ? undefined : answer;
    return wrongStatus(plugin, point, answer);
  }
}

const quoted = (name: string): string => JSON.stringify(name);

/** Adds a prefix to the status's message, like Go's `fmt.Errorf("…: %w", err)`. */
const wrapError = (what: string, status: Status): Status =>
  new Status('Error', [`${what}: ${status.message}`], status.plugin);

const pluginFailure = (point: PluginError['point'], plugin: string, status: Status): Status =>
  new PluginFailure(wrapError(`running ${point} plugin ${quoted(plugin)}`, status), point, plugin, status);

const rejectionOrFailure = (point: PluginError['point'], plugin: string, status: Status): Status =>
  status.rejected ? status.withPlugin(plugin) : pluginFailure(point, plugin, status);

const isPreFilterResult = (answer: unknown): answer is PreFilterResult =>
  typeof answer === 'object' && answer !== null && 'nodeNames' in answer;

const isTimed = (answer: unknown): answer is { status: Status; timeout: string | number } =>
  typeof answer === 'object' && answer !== null && 'timeout' in answer && 'status' in answer;

function emptyNodeSet(plugins: readonly string[]): Status {
  if (plugins.length === 1) return Status.unresolvable(`node(s) didn't satisfy plugin ${plugins[0]}`);
  const names = plugins.toSorted().join(' ');
  return Status.unresolvable(`node(s) didn't satisfy plugin(s) [${names}] simultaneously`);
}
