/**
 * Looks for the smallest changes that get a Pod scheduled. It picks the nodes that are closest to fitting, tries the
 * fixes for what's in the way, and runs the scheduler on each result. Fixes are only combined if no small one is enough.
 */
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { groupBy } from '../../group-by.ts';
import { capitalized } from '../../words.ts';
import type { ClusterChange, Suggestion } from '../answer.ts';
import type { DryRun } from '../dry-run.ts';
import { podNames, someNode } from '../format.ts';
import { type RefusalKind, refusalOf } from '../messages/refusals.ts';
import { type Obstacle, untoleratedTaints } from '../obstacle.ts';
import { amountIn, missingShare, shortagesOf } from '../resources.ts';
import { fixSizes, LARGE_FIX_SIZE, type SchedulingFix } from './fix.ts';
import { findStrandedPods, makeRoom, moveRepelling, stopClaimUsers } from './moves.ts';
import { suggestNewNode } from './new-node.ts';
import { fixLabels, fixTaints, uncordon } from './node-rules.ts';
import { dropHostPorts, loosenSpread, softenAffinity } from './pod-rules.ts';
import { lowerRequests } from './requests.ts';
import { provideVolume } from './volumes.ts';

const SUGGESTIONS_MAX = 4;
/**
 * Limits on the search: fixes per suggestion, nodes with the same problems, and plans per round. They keep
 * its time from growing with the number of similar nodes.
 */
const FIXES_MAX = 3;
const ALIKE_NODES_MAX = 4;
const PLANS_MAX = 24;
/** The penalty for moving a Pod that then fits no node, on the scale of `fixSizes`. */
const STRANDED_PENALTY = 20;

const fixers: Partial<
  Record<RefusalKind, readonly ((obstacle: Obstacle) => SchedulingFix[] | Promise<SchedulingFix[]>)[]>
> = {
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

/** A set of fixes aimed at one node, and the scheduler's remaining reasons to refuse that node. */
interface Plan {
  readonly node: string;
  readonly fixes: readonly SchedulingFix[];
  readonly change: ClusterChange;
  readonly reasons: readonly string[];
}

interface TestedPlan {
  readonly fixes: readonly SchedulingFix[];
  readonly size: number;
  readonly suggestion: Suggestion;
}

/**
 * Returns the best suggestions for a pending Pod.
 * @param obstacles the scheduler's reasons to refuse each node, by node name
 * @param first a fix that's already applied to `pod`, and that every suggestion starts with
 */
export async function suggest(
  run: DryRun,
  pod: ReadonlyPod,
  obstacles: ReadonlyMap<string, readonly string[]>,
  first?: SchedulingFix,
): Promise<Suggestion[]> {
  const start = { fixes: first ? [first] : [], change: { pod } };
  const alone = first && (await testPlan(run, start));
  if (alone) return [alone.suggestion];
  let plans: Plan[] = closestNodes(run, pod, obstacles).map((node) => ({ ...node, ...start }));
  const results = new Map<string, TestedPlan | undefined>();
  const workingPlans = (): TestedPlan[] => [...results.values()].filter((tested) => tested !== undefined);
  const hasSmall = (): boolean => workingPlans().some(({ size }) => size < LARGE_FIX_SIZE);
  for (let round = 0; round < FIXES_MAX && !hasSmall(); round++) {
    const open: Plan[] = [];
    for (const plan of plans.slice(0, PLANS_MAX))
      for (const next of await extendPlan(run, plan)) {
        const text = textOf(next.fixes);
        if (!results.has(text)) results.set(text, await testPlan(run, next));
        if (!results.get(text)) open.push(next);
      }
    plans = open.sort((a, b) => a.reasons.length - b.reasons.length || sizeOf(a.fixes) - sizeOf(b.fixes));
  }
  const best = pickSmallest(workingPlans());
  const node = hasSmall() ? undefined : await suggestNewNode(run, pod, obstacles);
  return node ? [...best, { ...node, text: textOf([...start.fixes, node]) }] : best;
}

/**
 * Picks the nodes that are closest to fitting, a few for each combination of problems. Nodes with fewer
 * problems and smaller shortages come first.
 */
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
  return groupBy(
    nodes.sort((a, b) => a.missing - b.missing),
    ({ kind }) => kind,
  )
    .flatMap((alike) =>
      alike.slice(0, ALIKE_NODES_MAX).map((node, place) => ({ ...node, rank: place + node.reasons.length })),
    )
    .sort((a, b) => a.rank - b.rank);
}

/** Returns one extended plan for each way to fix the plan's first remaining problem. */
function extendPlan(run: DryRun, { node, fixes, change, reasons }: Plan): Promise<Plan[]> {
  return run.withChange(change, async () => {
    const obstacle = { run, pod: change.pod, node: run.nodeFor(change.pod, node), reasons };
    const plans: Plan[] = [];
    for (const fixer of fixers[refusalOf(reasons[0])] ?? [])
      for (const fix of await fixer(obstacle)) {
        if (fix.kind === 'move' && fixes.some(({ kind }) => kind === 'move')) continue;
        const { pod = change.pod, put = [], remove = [] } = fix;
        const left = (await run.withChange(fix, () => run.findObstacles(pod, [node]))).get(node) ?? [];
        // Skip a raised `maxSkew` that still isn't high enough.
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

/**
 * Runs the scheduler on the whole cluster with a plan's change. Returns undefined if the Pod still doesn't
 * fit.
 */
async function testPlan(
  run: DryRun,
  { fixes, change }: Pick<Plan, 'fixes' | 'change'>,
): Promise<TestedPlan | undefined> {
  const { feasible: nodes, scoringError } = await run.withChange(change, () => run.attempt(change.pod));
  if (nodes[0] === undefined) return undefined;
  const stranded = await findStrandedPods(run, change, nodes[0]);
  const caveats = new Set(fixes.flatMap(({ caveat }) => caveat ?? []));
  if (scoringError) caveats.add('You also have to correct an invalid value in its preferred node affinity.');
  if (stranded.length > 0) caveats.add(`That would leave ${podNames(stranded, change.pod)} without a node.`);
  return {
    fixes,
    size: sizeOf(fixes) + (stranded.length > 0 ? STRANDED_PENALTY : 0),
    suggestion: {
      text: textOf(fixes),
      outcome: `runs on ${someNode(nodes)}`,
      caveat: [...caveats].join(' '),
      nodes,
      change,
    },
  };
}

/**
 * Picks the smallest plan of each kind, skipping plans that only add to a smaller one. Large plans are only
 * used to reach two suggestions.
 */
function pickSmallest(workingPlans: readonly TestedPlan[]): Suggestion[] {
  const picked: TestedPlan[] = [];
  for (const tested of workingPlans.toSorted((a, b) => a.size - b.size)) {
    if (tested.size >= LARGE_FIX_SIZE && picked.length >= 2) break;
    const kinds = tested.fixes.map(({ kind }) => kind);
    if (!picked.some(({ fixes }) => fixes.every(({ kind }) => kinds.includes(kind)))) picked.push(tested);
  }
  return picked.slice(0, SUGGESTIONS_MAX).map(({ suggestion }) => suggestion);
}

const sizeOf = (fixes: readonly SchedulingFix[]): number =>
  fixes.reduce((sum, { kind, extra = 0 }) => sum + fixSizes[kind] + extra, 0);

const textOf = (fixes: readonly Pick<SchedulingFix, 'text'>[]): string =>
  capitalized(
    fixes
      .map(({ text }, index) => (index > 0 && index === fixes.length - 1 ? `and ${text}` : text))
      .join(', '),
  );
