/** Sorts the nodes that can't run a Pod into rows, one for each reason. */
import type { PodAffinityTerm } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { DeepReadonly } from '@one-pod/simulator/api/object.ts';
import { selectorText } from '@one-pod/simulator/api/selector-text.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { groupBy } from '../group-by.ts';
import { count } from '../words.ts';
import type { NodeReasonRow } from './answer.ts';
import { describeNextObjection, describeNodeDetail, describeObjection } from './causes/node-text.ts';
import type { NodeDetail, NodeObjection, PodGroup } from './causes/unscheduled.ts';
import { claimsOf, nodeRequirementsOf } from './claims.ts';
import type { DryRun, SchedulingAttempt } from './dry-run.ts';
import { conjugateForCount, formatRequirement, formatTaint } from './format.ts';
import {
  CORDON_TAINT,
  insufficientResources,
  isControlPlaneTaint,
  isProblemTaint,
  progressOf,
  type RefusalKind,
  refusalOf,
  taintIn,
} from './messages/refusals.ts';
import type { CountedReason } from './messages/scheduler.ts';
import {
  type Obstacle,
  portUsers,
  repellingPods,
  selectorRequirements,
  takenPorts,
  unmetAffinity,
  unmetRequirements,
  untoleratedTaints,
} from './obstacle.ts';
import { hardSpreadConstraints, podAffinityTerms } from './pods.ts';
import { missingShare, shortagesOf } from './resources.ts';

/**
 * The most rows for one scheduler reason, such as one per taint. Above that, its nodes share a single row.
 */
const VARIANTS_MAX = 4;

type ByRefusal<Found> = Partial<Record<RefusalKind, (obstacle: Obstacle) => Found | undefined>>;

/** For each kind of scheduler refusal, a function that finds the specific label, taint or rule behind it. */
const specifics: ByRefusal<NodeObjection> = {
  taint(obstacle) {
    const taints = untoleratedTaints(obstacle);
    if (taints.some(isControlPlaneTaint)) return { kind: 'control plane' };
    const taint = taints.map(({ key }) => key).find(isProblemTaint);
    return taint ? { kind: 'node problem', taint } : { kind: 'taints', taints: taints.map(formatTaint) };
  },
  labels(obstacle) {
    const missing = [
      ...unmetRequirements(selectorRequirements(obstacle.pod), obstacle.node),
      ...unmetAffinity(obstacle),
    ];
    if (missing.length === 0) return undefined;
    const areLabels = missing.every(
      ({ operator, values }) => operator === 'Exists' || (operator === 'In' && values?.length === 1),
    );
    return {
      kind: areLabels ? 'labels' : 'label rules',
      selectors: [...new Set(missing.map(formatRequirement))],
    };
  },
  ports: (obstacle) => ({ kind: 'ports', ports: takenPorts(obstacle) }),
  volumePlace({ run, pod, node }) {
    const far = claimsOf(pod, run.cluster).find(
      (claim) => claim.volume && unmetRequirements(nodeRequirementsOf(claim), node).length > 0,
    );
    return far && { kind: 'far volume', claim: far.name, needs: nodeRequirementsOf(far) };
  },
  noVolume: ({ run, pod }) => ({
    kind: 'no volume',
    claims: claimsOf(pod, run.cluster).flatMap(({ name, volume }) => (volume ? [] : name)),
  }),
  spreadLabel({ pod, node }) {
    const missing = hardSpreadConstraints(pod).find(
      ({ topologyKey }) => !Object.hasOwn(node.labels, topologyKey),
    );
    return missing && { kind: 'spread label', label: missing.topologyKey };
  },
  spread({ pod }) {
    const [only, other] = hardSpreadConstraints(pod);
    return only && !other ? { kind: 'spread', group: groupOf(only), maxSkew: only.maxSkew } : undefined;
  },
  affinity: ({ pod }) => ({ kind: 'affinity', groups: podAffinityTerms(pod, 'podAffinity').map(groupOf) }),
  antiAffinity: ({ pod }) => ({
    kind: 'anti-affinity',
    groups: podAffinityTerms(pod, 'podAntiAffinity').map(groupOf),
  }),
};

const groupOf = ({ labelSelector, topologyKey }: DeepReadonly<PodAffinityTerm>): PodGroup => ({
  selector: selectorText(labelSelector),
  topologyKey,
});

const details: ByRefusal<NodeDetail> = {
  resources: ({ pod, node, reasons }) => ({
    kind: 'shortages',
    shortages: shortagesOf(pod, node, reasons),
    nominated: node.pods.filter(({ spec }) => !spec.nodeName),
  }),
  podCount: ({ node }) => ({
    kind: 'pod count',
    pods: node.pods.length,
    most: node.allocatable.allowedPodNumber,
  }),
  ports: (obstacle) => ({ kind: 'runs', pods: portUsers(obstacle) }),
  antiAffinity: (obstacle) => ({ kind: 'runs', pods: repellingPods(obstacle, [obstacle.node]) }),
  avoided: (obstacle) => ({ kind: 'runs', pods: repellingPods(obstacle, [obstacle.node]) }),
};

/** Classifies why a node is ruled out from a Filter plugin's reasons alone, without looking at the node. */
function objectionIn(reasons: readonly string[]): NodeObjection {
  const [refusal, resources] = [refusalOf(reasons[0]), insufficientResources(reasons)];
  const taint = taintIn(reasons[0]);
  if (taint) return { kind: 'taints', taints: [taint] };
  if (refusal === 'other') return { kind: 'unknown', reasons };
  if (refusal === 'podCount' && reasons.length > 1) return { kind: 'pods and resources', resources };
  return refusal === 'resources' ? { kind: 'resources', resources } : { kind: 'general', refusal };
}

const objectionTo = (obstacle: Obstacle): NodeObjection =>
  specifics[refusalOf(obstacle.reasons[0])]?.(obstacle) ?? objectionIn(obstacle.reasons);

/**
 * Returns the problem that the scheduler would report once the node's first one is fixed. A cordoned node's
 * taint doesn't count as a second problem.
 */
function nextProblem(obstacle: Obstacle, all: readonly string[]): NodeObjection | undefined {
  if (refusalOf(obstacle.reasons[0]) === 'excluded') return undefined;
  const hasTaint = untoleratedTaints(obstacle).some(({ key }) => key !== CORDON_TAINT);
  const rest = all.filter(
    (reason) => !obstacle.reasons.includes(reason) && (hasTaint || refusalOf(reason) !== 'taint'),
  );
  const reasons = rest.filter((reason) => refusalOf(reason) === refusalOf(rest[0]));
  return reasons.length > 0 ? objectionTo({ ...obstacle, reasons }) : undefined;
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

/** Builds the rows, in the order of the scheduler's checks, so the nodes that got furthest come last. */
export function buildReasonRows(
  run: DryRun,
  pod: ReadonlyPod,
  { statuses }: SchedulingAttempt,
  obstacles: ReadonlyMap<string, readonly string[]>,
): NodeReasonRow[] {
  const nodes = run.nodes
    .map(({ name }) => {
      const obstacle = { run, pod, node: run.nodeFor(pod, name), reasons: statuses.get(name).reasons };
      return {
        name,
        reasons: obstacle.reasons,
        objection: objectionTo(obstacle),
        detail: details[refusalOf(obstacle.reasons[0])]?.(obstacle),
        next: nextProblem(obstacle, obstacles.get(name) ?? []),
        missing: missingShare(shortagesOf(pod, obstacle.node, obstacle.reasons)),
      };
    })
    .sort((a, b) => a.missing - b.missing || byName(a.name, b.name));
  const groups = groupBy(nodes, ({ reasons }) => reasons)
    .flatMap((sameReason) => {
      const variants = groupBy(sameReason, ({ objection }) => objection);
      const [{ reasons }] = sameReason;
      return variants.length > VARIANTS_MAX
        ? [{ group: sameReason, reasons, objection: objectionIn(reasons), isShared: true }]
        : variants.map((group) => ({ group, reasons, objection: group[0].objection, isShared: false }));
    })
    .sort(
      (a, b) =>
        progressOf(a.reasons) - progressOf(b.reasons) ||
        b.reasons.length - a.reasons.length ||
        b.group.length - a.group.length,
    );
  return groups.map(({ group, reasons, objection, isShared }, index) => {
    const also = new Set(group.map(({ next }) => next && describeNextObjection(group.length, next)));
    return {
      count: group.length,
      text: conjugateForCount(group.length, describeObjection(objection, groups[index - 1]?.objection)),
      reasons,
      also: also.size === 1 ? [...also][0] : undefined,
      nodes: group.map((node) => ({
        name: node.name,
        detail: isShared
          ? conjugateForCount(1, describeObjection(node.objection))
          : node.detail && describeNodeDetail(node.detail, pod),
      })),
    };
  });
}

export const rowSentence = (row: NodeReasonRow): string => `${count(row.count, 'node')} ${row.text}.`;

/** Builds a row without node names from part of the scheduler's message, such as "2 Insufficient cpu". */
export const reportedRow = ({ count, reasons }: CountedReason): NodeReasonRow => ({
  count,
  text: conjugateForCount(count, describeObjection(objectionIn(reasons))),
  reasons,
  nodes: [],
});
