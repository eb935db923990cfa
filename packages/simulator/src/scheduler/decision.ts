/** Reads from the trace how the scheduler chose a node for a Pod. */
import type { TableCell, View } from '../display/display.ts';
import type { EventData, EventKind, TraceEvent } from '../trace/events.ts';
import { sharedRuleWarnings } from './framework/shared-rules.ts';
import type { NodeRefusal } from './trace-events.ts';

/** The score that a plugin gave a node. */
export interface PluginScore {
  readonly plugin: string;
  readonly weight: number;
  readonly raw: number;
  readonly normalized: number;
  readonly weighted: number;
}

/** What the scheduler decided about a node. `total` is the sum of its weighted scores. */
export interface NodeDecision {
  readonly node: string;
  readonly verdict: 'won' | 'feasible' | 'refused';
  /** The plugin that rejected the node, and why. */
  readonly refusal?: NodeRefusal;
  readonly scores: readonly PluginScore[];
  readonly total?: number;
}

/** The Filter result and the scores of each node, for one Pod. `display` shows it as a table. */
export class Decision {
  readonly pod: string;
  /** The feasible nodes in the order in which they were checked, then the rejected ones. */
  readonly nodes: readonly NodeDecision[];
  readonly winner: string | undefined;
  /** A sentence that says why the winner won, or why there's no winner. */
  readonly why: string;
  /** Notes that say which related plugins kept their original behavior after you edited a plugin. */
  readonly kept: readonly string[];
  /** The earlier decision that this decision is compared with. Only `compareDecisions` sets it. */
  readonly before: Decision | undefined;
  readonly #custom: readonly string[];

  constructor(
    pod: string,
    nodes: readonly NodeDecision[],
    winner: string | undefined,
    why: string,
    kept: readonly string[] = [],
    before?: Decision,
    custom: readonly string[] = [],
  ) {
    this.#custom = custom;
    this.pod = pod;
    this.nodes = nodes;
    this.winner = winner;
    this.why = why;
    this.kept = kept;
    this.before = before;
  }

  /** The plugins that gave scores, in order. */
  get plugins(): string[] {
    return this.nodes.find(({ scores }) => scores.length > 0)?.scores.map(({ plugin }) => plugin) ?? [];
  }

  node(name: string): NodeDecision | undefined {
    return this.nodes.find(({ node }) => node === name);
  }

  view(): View {
    const plugins = [...new Set([...this.plugins, ...(this.before?.plugins ?? [])])];
    const weights = new Map(
      [this.before, this]
        .flatMap((decision) => decision?.nodes ?? [])
        .flatMap(({ scores }) => scores.map(({ plugin, weight }) => [plugin, weight] as const)),
    );
    return {
      kind: 'table',
      title: `${this.pod}: ${this.#title()}`,
      columns: [
        { title: 'Node' },
        { title: 'Filter' },
        ...plugins.map((plugin) => ({
          title: plugin,
          align: 'end' as const,
          note: `weight ${weights.get(plugin)}`,
          ...(!this.before && { isCustom: this.#custom.includes(plugin) }),
        })),
        ...(plugins.length > 0 ? [{ title: 'Total', align: 'end' as const }] : []),
      ],
      rows: this.nodes.map((node) => this.#row(node, plugins)),
      caption: [this.why, ...this.kept].join(' '),
    };
  }

  #title(): string {
    const now = this.winner ?? 'no node';
    const was = this.before ? (this.before.winner ?? 'no node') : now;
    return was === now ? now : `${was} → ${now}`;
  }

  /** A node's row. A cell whose value has changed since the earlier decision shows `old → new`. */
  #row(node: NodeDecision, plugins: readonly string[]): TableCell[] {
    const now = cellsOf(node, plugins);
    if (!this.before) return now;
    const other = this.before.node(node.node);
    const was = other ? cellsOf(other, plugins) : [];
    return now.map((cell, column) => {
      const before = was[column]?.text ?? '';
      if (before === cell.text) return cell;
      if (column === 0) return { ...cell, tone: 'changed' };
      return { ...cell, text: `${before || 'none'} → ${cell.text || 'none'}`, tone: 'changed' };
    });
  }
}

function cellsOf(decision: NodeDecision, plugins: readonly string[]): TableCell[] {
  const { node, refusal, verdict, scores, total } = decision;
  return [
    { text: verdict === 'won' ? `${node} ✓` : node, tone: tones[verdict] },
    refusal
      ? { text: refusal.reasons.join(', ') || refusal.code, tone: 'bad', detail: refusal.plugin }
      : { text: 'passes', tone: 'good' },
    ...plugins.map((name): TableCell => {
      const score = scores.find(({ plugin }) => plugin === name);
      if (!score) return { text: '', tone: 'muted' };
      const { raw, normalized, weighted, weight } = score;
      return { text: String(weighted), detail: `${raw} → ${normalized} × ${weight}` };
    }),
    ...(plugins.length > 0 ? [{ text: total === undefined ? '' : String(total), tone: tones[verdict] }] : []),
  ];
}

const tones = { won: 'winner', feasible: 'plain', refused: 'muted' } as const;

/**
 * Reads a Pod's last scheduling cycle from the trace. Returns undefined if that cycle hasn't finished.
 * @param swapped the names of the default plugins that custom plugins have replaced.
 * @param known the names of all nodes. The trace doesn't list the nodes that PreFilter ruled out.
 */
export function decisionOf(
  events: readonly TraceEvent[],
  pod: string,
  swapped: readonly string[] = [],
  known: readonly string[] = [],
): Decision | undefined {
  const key = pod.includes('/') ? pod : `default/${pod}`;
  const cycle = lastCycle(events, key);
  const filtered = dataOf(cycle, 'nodes.filtered');
  const scored = dataOf(cycle, 'nodes.scored');
  const selected = dataOf(cycle, 'node.selected');
  const failed = dataOf(cycle, 'cycle.failed');
  if (!selected && !failed) return undefined;
  const feasible = filtered?.feasible ?? (selected ? [selected.node] : []);
  const nodes: NodeDecision[] = [
    ...feasible.map((node, index) => feasibleNode(node, index, scored, selected?.node)),
    ...(filtered?.refused ?? []).map(refusedNode),
  ];
  const seen = new Set(nodes.map(({ node }) => node));
  nodes.push(...preFilteredNodes(cycle, known).filter(({ node }) => !seen.has(node)));
  const winner = failed ? undefined : selected?.node;
  const why = failed?.message ?? whyChosen(selected, scored);
  const { custom } = dataOf(cycle, 'cycle.started') ?? {};
  return new Decision(key, nodes, winner, why, sharedRuleWarnings(swapped), undefined, custom);
}

/** The nodes that Filter never checked, because PreFilter had ruled them out. */
function preFilteredNodes(cycle: readonly TraceEvent[], known: readonly string[]): NodeDecision[] {
  const answers = cycle.filter((event) => event.kind === 'nodes.prefiltered');
  const narrowing = answers.flatMap(({ data: { plugin, nodes } }) =>
    nodes ? [{ plugin, nodes: new Set(nodes) }] : [],
  );
  if (narrowing.length === 0) return [];
  const plugins = narrowing.map(({ plugin }) => plugin).sort();
  const reasons = [`node(s) didn't satisfy plugin(s) [${plugins.join(' ')}]`];
  const refusal = { plugin: plugins.join(', '), code: 'UnschedulableAndUnresolvable', reasons };
  return known
    .filter((node) => narrowing.some(({ nodes }) => !nodes.has(node)))
    .map((node) => refusedNode({ node, ...refusal }));
}

/** Compares two decisions. Pass the result to `display` to see the old and new values where they differ. */
export function compareDecisions(before: Decision, after: Decision): Decision {
  return new Decision(after.pod, after.nodes, after.winner, after.why, after.kept, before);
}

function refusedNode(refusal: NodeRefusal): NodeDecision {
  return { node: refusal.node, verdict: 'refused', refusal, scores: [] };
}

function feasibleNode(
  node: string,
  index: number,
  scored: EventData['nodes.scored'] | undefined,
  winner: string | undefined,
): NodeDecision {
  const scores = (scored?.plugins ?? []).map(({ plugin, weight, raw, normalized }): PluginScore => {
    const score = normalized[index] ?? 0;
    return { plugin, weight, raw: raw[index] ?? 0, normalized: score, weighted: score * weight };
  });
  const total = scored?.totals[index];
  const verdict = node === winner ? 'won' : 'feasible';
  return { node, verdict, scores, ...(total !== undefined && { total }) };
}

function whyChosen(selected?: EventData['node.selected'], scored?: EventData['nodes.scored']): string {
  if (!selected) return '';
  if (!scored) return 'Only one node is left, so there’s nothing to score.';
  const equals = scored.totals.filter((total) => total === selected.score).length;
  if (equals === 1) return `${selected.node} has the highest total, ${selected.score}.`;
  return `${equals} nodes have the highest total, ${selected.score}, and ${selected.node} wins the tie.`;
}

function lastCycle(events: readonly TraceEvent[], pod: string): TraceEvent[] {
  const podEvents = events.filter(({ data }) => (data as { pod?: unknown }).pod === pod);
  const start = podEvents.findLastIndex(({ kind }) => kind === 'cycle.started');
  return start < 0 ? [] : podEvents.slice(start);
}

function dataOf<K extends EventKind>(events: readonly TraceEvent[], kind: K): EventData[K] | undefined {
  return events.find((event) => event.kind === kind)?.data as EventData[K] | undefined;
}
