/**
 * Places a Pod near the Pods it wants to be near, and away from those it wants to avoid. It also respects the
 * anti-affinity of Pods that are already running.
 * Source: plugins/interpodaffinity, 1.36.4.
 */
import {
  type AffinityTerm,
  type AnyPlugin,
  type CycleState,
  type Handle,
  type Labels,
  type NodeInfo,
  type PluginFactory,
  type PluginNodeScore,
  type PodInfo,
  podInfoOf,
  type QueueingHint,
  type ReadonlyPod,
  Status,
  selectsNothing,
  termMatches,
} from '#engine';

const reasonAffinity = "node(s) didn't match pod affinity rules";
const reasonAntiAffinity = "node(s) didn't match pod anti-affinity rules";
const reasonExisting = "node(s) didn't satisfy existing pods anti-affinity rules";
const filterKey = 'PreFilterInterPodAffinity';
const scoreKey = 'PreScoreInterPodAffinity';

export interface InterPodAffinityArgs {
  /** The points that a node gets for each nearby Pod whose required `podAffinity` matches the new Pod. */
  readonly hardPodAffinityWeight: number;
  /** If true, the preferred affinities of existing Pods only count if the new Pod has some too. */
  readonly ignorePreferredTermsOfExistingPods: boolean;
}

export const InterPodAffinity = {
  name: 'InterPodAffinity',
  defaultArgs: { hardPodAffinityWeight: 1, ignorePreferredTermsOfExistingPods: false },
  create(args, handle) {
    return {
      name: 'InterPodAffinity',
      preFilter(pod, _nodes, state) {
        const affinity = countAffinity(pod, handle);
        if (affinity.existing.size === 0 && !hasTerms(affinity.incoming)) return Status.skip();
        state.write(filterKey, affinity);
        return undefined;
      },
      addPod: (_pod, added, node, state) => state.read<Affinity>(filterKey)?.count(added, node, 1),
      removePod: (_pod, removed, node, state) => state.read<Affinity>(filterKey)?.count(removed, node, -1),
      filter: (_pod, node, state) => state.read<Affinity>(filterKey)?.refusal(node),
      preScore(pod, nodes, state) {
        if (nodes.length === 0) return Status.skip();
        const preferences = sumPreferences(pod, args, handle);
        if (preferences.size === 0) return Status.skip();
        state.write(scoreKey, preferences);
        return undefined;
      },
      score: (_pod, node, state) => preferenceOf(node, state),
      normalizeScore: (scores) => spreadOut(scores),
      signPod({ spec: { affinity }, metadata }) {
        if (affinity?.podAffinity || affinity?.podAntiAffinity)
          return Status.unschedulable('pods with InterPodAffinity are not signable');
        const labels = Object.entries(metadata.labels ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
        return args.ignorePreferredTermsOfExistingPods ? [] : [{ key: 'v1.Pod.Labels', value: labels }];
      },
      eventsToRegister: () => [
        {
          resource: 'Pod',
          actions: ['Add', 'Delete', 'UpdatePodLabel'],
          hint: (pod, before, after) => podHint(pod, before as ReadonlyPod, after as ReadonlyPod),
        },
        {
          resource: 'Node',
          actions: ['Add', 'UpdateNodeLabel'],
          hint: (pod, before, after) =>
            nodeHint(pod, before && (before.metadata.labels ?? {}), after?.metadata.labels ?? {}),
        },
      ],
    };
  },
} satisfies PluginFactory<InterPodAffinityArgs, AnyPlugin>;

/**
 * The number of Pods by node label and value: for example, `zone` → `a` → 2 Pods.
 * Nodes with the same value form a "domain". A count that reaches zero is removed.
 */
type Counts = Map<string, Map<string, number>>;

function countAt(counts: Counts, key: string, node: NodeInfo): number {
  const value = node.labels[key];
  return value === undefined ? 0 : (counts.get(key)?.get(value) ?? 0);
}

function bump(counts: Counts, { topologyKey }: AffinityTerm, node: NodeInfo, by: number): void {
  const value = node.labels[topologyKey];
  if (typeof value !== 'string') return;
  const values = counts.get(topologyKey) ?? new Map<string, number>();
  const count = (values.get(value) ?? 0) + by;
  if (count !== 0) values.set(value, count);
  else values.delete(value);
  if (values.size > 0) counts.set(topologyKey, values);
  else counts.delete(topologyKey);
}

/** Replaces each term's `namespaceSelector` with the names of the namespaces that it matches now. */
const resolveNamespaces = (terms: readonly AffinityTerm[], handle: Handle): AffinityTerm[] =>
  terms.map((term) => {
    if (term.namespaceSelector.empty) return term;
    const selected = handle
      .list('namespaces')
      .filter(({ metadata }) => term.namespaceSelector.matches(metadata.labels))
      .map(({ metadata }) => metadata.name ?? '');
    return {
      ...term,
      namespaces: new Set([...term.namespaces, ...selected]),
      namespaceSelector: selectsNothing,
    };
  });

/** The Pod that's being placed. `near` has its affinity terms, and `away` has its anti-affinity terms. */
interface Incoming {
  readonly pod: ReadonlyPod;
  readonly near: readonly AffinityTerm[];
  readonly away: readonly AffinityTerm[];
  readonly namespaceLabels: Labels | undefined;
}

function incomingOf(pod: ReadonlyPod, kind: 'required' | 'preferred', handle: Handle): Incoming {
  const { terms } = podInfoOf(pod);
  const namespace = handle
    .list('namespaces')
    .find(({ metadata }) => metadata.name === pod.metadata.namespace);
  const near = resolveNamespaces(terms[`${kind}Affinity`], handle);
  const away = resolveNamespaces(terms[`${kind}AntiAffinity`], handle);
  return { pod, near, away, namespaceLabels: namespace?.metadata.labels };
}

const hasTerms = ({ near, away }: Incoming): boolean => near.length > 0 || away.length > 0;

/**
 * The cache key for the counts of matching Pods. It covers everything about the new Pod that affects a match.
 */
function keyOf(what: string, { pod: { metadata, spec }, near, away, namespaceLabels }: Incoming): string {
  const namespaces = [...near, ...away].map((term) => [...term.namespaces]);
  const terms = [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity, namespaces];
  return JSON.stringify([what, metadata.namespace, metadata.labels, namespaceLabels, ...terms]);
}

function countAffinity(pod: ReadonlyPod, handle: Handle): Affinity {
  const incoming = incomingOf(pod, 'required', handle);
  return handle.tally({
    key: keyOf(filterKey, incoming),
    start: () => new Affinity(incoming),
    count: (affinity, node, by) => affinity.countNode(node, by),
  });
}

class Affinity {
  readonly incoming: Incoming;
  /** For each topology domain, such as a zone: how many existing Pods must avoid the new Pod. */
  existing: Counts = new Map();
  /** For each topology domain, such as a zone: how many Pods match all of the new Pod's affinity terms. */
  matching: Counts = new Map();
  /** For each topology domain, such as a zone: how many existing Pods the new Pod must avoid. */
  avoided: Counts = new Map();

  constructor(incoming: Incoming) {
    this.incoming = incoming;
  }

  clone(): Affinity {
    const copy = new Affinity(this.incoming);
    copy.existing = copyCounts(this.existing);
    copy.matching = copyCounts(this.matching);
    copy.avoided = copyCounts(this.avoided);
    return copy;
  }

  countNode(node: NodeInfo, by: number): void {
    for (const info of node.podsWithRequiredAntiAffinity) this.#countExisting(info, node, by);
    if (hasTerms(this.incoming)) for (const info of node.podInfos) this.#countIncoming(info, node, by);
  }

  count(info: PodInfo, node: NodeInfo, by: number): void {
    this.#countExisting(info, node, by);
    this.#countIncoming(info, node, by);
  }

  refusal(node: NodeInfo): Status | undefined {
    if (!this.#nearEnough(node)) return Status.unresolvable(reasonAffinity);
    if (this.incoming.away.some(({ topologyKey }) => countAt(this.avoided, topologyKey, node) > 0))
      return Status.unschedulable(reasonAntiAffinity);
    for (const key of this.existing.keys())
      if (countAt(this.existing, key, node) > 0) return Status.unschedulable(reasonExisting);
    return undefined;
  }

  /**
   * Whether the node satisfies the Pod's required affinity.
   * If Pods require affinity to each other, the first to be scheduled needs no match, or none could start.
   */
  #nearEnough(node: NodeInfo): boolean {
    const { pod, near } = this.incoming;
    let all = true;
    for (const { topologyKey } of near) {
      if (typeof node.labels[topologyKey] !== 'string') return false;
      if (countAt(this.matching, topologyKey, node) <= 0) all = false;
    }
    return all || (this.matching.size === 0 && matchesAll(near, pod));
  }

  #countExisting({ terms }: PodInfo, node: NodeInfo, by: number): void {
    const { pod, namespaceLabels } = this.incoming;
    for (const term of terms.requiredAntiAffinity)
      if (termMatches(term, pod, namespaceLabels)) bump(this.existing, term, node, by);
  }

  #countIncoming({ pod }: PodInfo, node: NodeInfo, by: number): void {
    const { near, away } = this.incoming;
    if (matchesAll(near, pod)) for (const term of near) bump(this.matching, term, node, by);
    for (const term of away) if (termMatches(term, pod, undefined)) bump(this.avoided, term, node, by);
  }
}

const copyCounts = (counts: Counts): Counts =>
  new Map([...counts].map(([key, values]) => [key, new Map(values)]));

/** For each node label and value (`zone` → `a`): how many affinity terms apply, and their total weight. */
type Preferences = Map<string, Map<string, { weight: number; terms: number }>>;

/** Adds up the weights of the `preferredDuringScheduling…` rules of the new Pod and of running Pods. */
function sumPreferences(pod: ReadonlyPod, args: InterPodAffinityArgs, handle: Handle): Preferences {
  const incoming = incomingOf(pod, 'preferred', handle);
  const { near, away, namespaceLabels } = incoming;
  const prefers = hasTerms(incoming);
  if (args.ignorePreferredTermsOfExistingPods && !prefers) return new Map();
  return handle.tally<Preferences>({
    key: keyOf(scoreKey, incoming),
    start: () => new Map(),
    count(sums, node, by) {
      for (const running of prefers ? node.podInfos : node.podsWithAffinity) {
        const { requiredAffinity, preferredAffinity, preferredAntiAffinity } = running.terms;
        for (const term of near)
          if (termMatches(term, running.pod, undefined)) add(sums, term, term.weight, node, by);
        for (const term of away)
          if (termMatches(term, running.pod, undefined)) add(sums, term, -term.weight, node, by);
        const likes = (term: AffinityTerm): boolean => termMatches(term, pod, namespaceLabels);
        if (args.hardPodAffinityWeight > 0)
          for (const term of requiredAffinity)
            if (likes(term)) add(sums, term, args.hardPodAffinityWeight, node, by);
        for (const term of preferredAffinity) if (likes(term)) add(sums, term, term.weight, node, by);
        for (const term of preferredAntiAffinity) if (likes(term)) add(sums, term, -term.weight, node, by);
      }
    },
  });
}

function add(sums: Preferences, term: AffinityTerm, weight: number, node: NodeInfo, by: number): void {
  const { topologyKey } = term;
  const value = node.labels[topologyKey];
  if (typeof value !== 'string') return;
  const values = sums.get(topologyKey) ?? new Map<string, { weight: number; terms: number }>();
  const sum = values.get(value) ?? { weight: 0, terms: 0 };
  sum.weight += by * weight;
  sum.terms += by;
  if (sum.terms > 0) values.set(value, sum);
  else values.delete(value);
  if (values.size > 0) sums.set(topologyKey, values);
  else sums.delete(topologyKey);
}

function preferenceOf(node: NodeInfo, state: CycleState): number {
  let sum = 0;
  for (const [key, values] of state.read<Preferences>(scoreKey) ?? [])
    sum += values.get(node.labels[key] ?? '\u0000')?.weight ?? 0;
  return sum;
}

/** Scales the scores so that the lowest is 0 and the highest is 100. */
function spreadOut(scores: PluginNodeScore[]): void {
  const all = scores.map(({ score }) => score);
  const least = all.reduce((a, b) => Math.min(a, b), Number.MAX_SAFE_INTEGER);
  const most = all.reduce((a, b) => Math.max(a, b), Number.MIN_SAFE_INTEGER);
  for (const entry of scores)
    entry.score = most > least ? Math.trunc(100 * ((entry.score - least) / (most - least))) : 0;
}

/** Says whether to retry `pod` after another Pod changes. For example, yes if a Pod it avoids is deleted. */
function podHint(pod: ReadonlyPod, before?: ReadonlyPod, after?: ReadonlyPod): QueueingHint {
  if (before && after?.metadata.uid === pod.metadata.uid) return 'Queue';
  if ((after && !hasPlace(after)) || (before && !hasPlace(before))) return 'QueueSkip';
  const { requiredAffinity, requiredAntiAffinity } = podInfoOf(pod).terms;
  const near = (other: ReadonlyPod): boolean => matchesAll(requiredAffinity, other);
  const away = (other: ReadonlyPod): boolean => matchesAll(requiredAntiAffinity, other);
  if (!before) return queueIf(after !== undefined && near(after));
  if (!after) return queueIf(away(before) || matchesAll(podInfoOf(before).terms.requiredAntiAffinity, pod));
  return queueIf((!near(before) && near(after)) || (away(before) && !away(after)));
}

const hasPlace = ({ spec, status }: ReadonlyPod): boolean =>
  Boolean(spec.nodeName || status?.nominatedNodeName);

const matchesAll = (terms: readonly AffinityTerm[], pod: ReadonlyPod): boolean =>
  terms.length > 0 && terms.every((term) => termMatches(term, pod, undefined));

/** Says whether to retry the Pod after a node's labels change, such as when the node moves to a new zone. */
function nodeHint(pod: ReadonlyPod, before: Labels | undefined, after: Labels): QueueingHint {
  const { requiredAffinity, requiredAntiAffinity } = podInfoOf(pod).terms;
  const joins = ({ topologyKey: key }: AffinityTerm): boolean =>
    after[key] !== undefined && after[key] !== before?.[key];
  const leaves = ({ topologyKey: key }: AffinityTerm): boolean =>
    !before || (before[key] !== undefined && after[key] !== before[key]);
  return queueIf(requiredAffinity.some(joins) || requiredAntiAffinity.some(leaves));
}

const queueIf = (helps: boolean): QueueingHint => (helps ? 'Queue' : 'QueueSkip');
