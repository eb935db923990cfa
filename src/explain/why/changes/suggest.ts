/**
 * Looks for the smallest changes that get a Pod scheduled. It picks the nodes that are closest to fitting, tries the
 * fixes for what's in the way, and runs the scheduler on each result. Fixes are only combined if no small one is enough.
 */
import type { ReadonlyPod } from '../../../engine/plugin-api/scheduling/readonly-pod.ts';
import { capitalized } from '../../words.ts';
import type { Change, Suggestion } from '../answer.ts';
import type { DryRun } from '../dry-run.ts';
import { groupBy } from '../group-by.ts';
import { type Refusal, refusalOf } from '../messages/refusals.ts';
import { type Obstacle, untoleratedTaints } from '../obstacle.ts';
import { amountIn, missingShare, shortagesOf } from '../resources.ts';
import { podNames, someNode } from '../words.ts';
import { type Fix, LARGE, sizes } from './fix.ts';
import { makeRoom, moveRepelling, stopClaimUsers, strandedPods } from './moves.ts';
import { newNode } from './new-node.ts';
import { fixLabels, fixTaints, uncordon } from './node-rules.ts';
import { dropHostPorts, loosenSpread, softenAffinity } from './pod-rules.ts';
import { lowerRequests } from './requests.ts';
import { provideVolume } from './volumes.ts';

const SUGGESTIONS_MAX = 4;
/** These bound the search, so that its time doesn't depend on how many nodes are alike. */
const FIXES_MAX = 3;
const ALIKE_NODES_MAX = 4;
const PLANS_MAX = 24;
/** What's added to the size of a move if the moved Pod has nowhere to go. */
const STRANDED = 20;

const fixers: Partial<Record<Refusal, readonly ((obstacle: Obstacle) => Fix[] | Promise<Fix[]>)[]>> = {
  cordoned: [uncordon],
  taint: [fixTaints],
  labels: [fixLabels],
  conflict: [fixLabels],
  ports: [makeRoom, dropHostPorts],
  podCount: [makeRoom],
  resources: [lowerRequests, makeRoom],
  disk: [makeRoom],
  claimInUse: [stopClaimUsers],
  volumeCount: [makeRoom],
  claim: [provideVolume],
  noVolume: [provideVolume],
  storage: [provideVolume],
  spreadLabel: [loosenSpread],
  spread: [loosenSpread, makeRoom],
  affinity: [softenAffinity('podAffinity')],
  antiAffinity: [softenAffinity('podAntiAffinity'), moveRepelling],
  avoided: [moveRepelling],
};

/** Fixes that are meant to get the Pod onto one node, and the reasons that are left against it. */
interface Plan {
  readonly node: string;
  readonly fixes: readonly Fix[];
  readonly change: Change;
  readonly reasons: readonly string[];
}

interface Tested {
  readonly fixes: readonly Fix[];
  readonly size: number;
  readonly suggestion: Suggestion;
}

/** @param first a fix that `pod` already has, and that every suggestion starts with */
export async function suggest(
  run: DryRun,
  pod: ReadonlyPod,
  obstacles: ReadonlyMap<string, readonly string[]>,
  first?: Fix,
): Promise<Suggestion[]> {
  const start = { fixes: first ? [first] : [], change: { pod } };
  const alone = first && (await test(run, start));
  if (alone) return [alone.suggestion];
  let plans: Plan[] = closestNodes(run, pod, obstacles).map((node) => ({ ...node, ...start }));
  const results = new Map<string, Tested | undefined>();
  const found = (): Tested[] => [...results.values()].filter((tested) => tested !== undefined);
  const hasSmall = (): boolean => found().some(({ size }) => size < LARGE);
  for (let round = 0; round < FIXES_MAX && !hasSmall(); round++) {
    const open: Plan[] = [];
    for (const plan of plans.slice(0, PLANS_MAX))
      for (const next of await extend(run, plan)) {
        const text = textOf(next.fixes);
        if (!results.has(text)) results.set(text, await test(run, next));
        if (!results.get(text)) open.push(next);
      }
    plans = open.sort((a, b) => a.reasons.length - b.reasons.length || sizeOf(a.fixes) - sizeOf(b.fixes));
  }
  const best = smallest(found());
  const node = hasSmall() ? undefined : await newNode(run, pod, obstacles);
  return node ? [...best, { ...node, text: textOf([...start.fixes, node]) }] : best;
}

/** A few nodes for each combination of problems. The best node of each combination comes before any second best. */
function closestNodes(
  run: DryRun,
  pod: ReadonlyPod,
  obstacles: ReadonlyMap<string, readonly string[]>,
): Pick<Plan, 'node' | 'reasons'>[] {
  const nodes = [...obstacles].map(([name, reasons]) => {
    const node = run.nodeFor(pod, name);
    const shortages = shortagesOf(pod, node, reasons);
    const isTooSmall = shortages.some(
      ({ resource, needed }) => amountIn(node.allocatable, resource) < needed,
    );
    const taints = untoleratedTaints({ run, pod, node, reasons }).map(({ key }) => key);
    const isFreeing = node.pods.some(({ metadata }) => metadata.deletionTimestamp);
    return {
      node: name,
      reasons,
      missing: missingShare(shortages),
      kind: [reasons, taints, isTooSmall, isFreeing].join(),
    };
  });
  return [
    ...groupBy(
      nodes.sort((a, b) => a.missing - b.missing),
      ({ kind }) => kind,
    ).values(),
  ]
    .flatMap((alike) =>
      alike.slice(0, ALIKE_NODES_MAX).map((node, place) => ({ ...node, rank: place + node.reasons.length })),
    )
    .sort((a, b) => a.rank - b.rank);
}

/** The plan with one more fix, for each fix of the first problem that's left. */
function extend(run: DryRun, { node, fixes, change, reasons }: Plan): Promise<Plan[]> {
  return run.with(change, async () => {
    const obstacle = { run, pod: change.pod, node: run.nodeFor(change.pod, node), reasons };
    const plans: Plan[] = [];
    for (const fixer of fixers[refusalOf(reasons[0])] ?? [])
      for (const fix of await fixer(obstacle)) {
        if (fix.kind === 'move' && fixes.some(({ kind }) => kind === 'move')) continue;
        const { pod = change.pod, put = [], remove = [] } = fix;
        const left = (await run.with(fix, () => run.obstacles(pod, [node]))).get(node) ?? [];
        // A higher skew that isn't high enough is no progress.
        if (fix.kind === 'skew' && left.includes(reasons[0] ?? '')) continue;
        const both = {
          pod,
          put: [...(change.put ?? []), ...put],
          remove: [...(change.remove ?? []), ...remove],
        };
        plans.push({ node, fixes: [...fixes, fix], change: both, reasons: left });
      }
    return plans;
  });
}

/** Runs the scheduler on the whole cluster with just this change. */
async function test(
  run: DryRun,
  { fixes, change }: Pick<Plan, 'fixes' | 'change'>,
): Promise<Tested | undefined> {
  const { feasible: nodes, scoringError } = await run.with(change, () => run.attempt(change.pod));
  if (nodes[0] === undefined) return undefined;
  const stranded = await strandedPods(run, change, nodes[0]);
  const caveats = new Set(fixes.flatMap(({ caveat }) => caveat ?? []));
  if (scoringError) caveats.add('You also have to correct an invalid value in its preferred node affinity.');
  if (stranded.length > 0) caveats.add(`That would leave ${podNames(stranded, change.pod)} without a node.`);
  return {
    fixes,
    size: sizeOf(fixes) + (stranded.length > 0 ? STRANDED : 0),
    suggestion: {
      text: textOf(fixes),
      outcome: `runs on ${someNode(nodes)}`,
      caveat: [...caveats].join(' '),
      nodes,
      change,
    },
  };
}

/** The smallest of each kind, without those that only add to a smaller one. Large ones only fill a short list. */
function smallest(found: readonly Tested[]): Suggestion[] {
  const kept: Tested[] = [];
  for (const tested of found.toSorted((a, b) => a.size - b.size)) {
    if (tested.size >= LARGE && kept.length >= 2) break;
    const kinds = tested.fixes.map(({ kind }) => kind);
    if (!kept.some(({ fixes }) => fixes.every(({ kind }) => kinds.includes(kind)))) kept.push(tested);
  }
  return kept.slice(0, SUGGESTIONS_MAX).map(({ suggestion }) => suggestion);
}

const sizeOf = (fixes: readonly Fix[]): number =>
  fixes.reduce((sum, { kind, extra = 0 }) => sum + sizes[kind] + extra, 0);

const textOf = (fixes: readonly Pick<Fix, 'text'>[]): string =>
  capitalized(
    fixes
      .map(({ text }, index) => (index > 0 && index === fixes.length - 1 ? `and ${text}` : text))
      .join(', '),
  );
