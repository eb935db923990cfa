/** Fixes that make room for a pending Pod by taking other Pods off a node. */
import { controllerOf, objectKey } from '@one-pod/simulator/api/object.ts';
import { labelSelector } from '@one-pod/simulator/api/selectors.ts';
import { podRequests } from '@one-pod/simulator/plugin-api/scheduling/pod-requests.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { code, formatList } from '../../words.ts';
import type { ClusterChange } from '../answer.ts';
import { claimNames, claimsOf } from '../claims.ts';
import type { DryRun } from '../dry-run.ts';
import { podNames } from '../format.ts';
import { refusalOf } from '../messages/refusals.ts';
import { type Obstacle, repellingPods } from '../obstacle.ts';
import { isTiedToNode, priorityOf } from '../pods.ts';
import { shortagesOf } from '../resources.ts';
import { type SchedulingFix, withSpec } from './fix.ts';

const MOVES_MAX = 3;

const isLeaving = ({ metadata }: ReadonlyPod): boolean => metadata.deletionTimestamp !== undefined;

/**
 * Whether a Pod can be taken off its node. Excludes kube-system Pods that are only known from `describe
 * node`, which doesn't show whether they belong to a DaemonSet.
 */
const canMove = ({ cluster }: DryRun, pod: ReadonlyPod): boolean =>
  Boolean(pod.spec.nodeName) &&
  (isLeaving(pod) || !isTiedToNode(pod)) &&
  !(pod.metadata.namespace === 'kube-system' && cluster.sources.get(objectKey(pod)) === 'node');

/** Finds a PodDisruptionBudget that doesn't allow evicting all of these Pods. */
const violatedBudget = ({ cluster }: DryRun, pods: readonly ReadonlyPod[]) =>
  cluster.list('poddisruptionbudgets').find(({ metadata, spec, status }) => {
    const covered = pods.filter(
      (pod) =>
        pod.metadata.namespace === metadata.namespace &&
        !isLeaving(pod) &&
        labelSelector(spec?.selector).matches(pod.metadata.labels),
    );
    return covered.length > (status?.disruptionsAllowed ?? 0);
  });

function buildRemovalFix(
  { run, pod }: Obstacle,
  remove: readonly ReadonlyPod[],
  text?: string,
): SchedulingFix[] {
  if (remove.length === 0 || !remove.every((other) => canMove(run, other))) return [];
  if (remove.every(isLeaving))
    return [{ kind: 'wait', text: `wait for ${podNames(remove, pod)} to shut down`, remove }];
  // Don't displace a replica of the same workload, which would then be pending instead.
  if (remove.length > MOVES_MAX || remove.some((other) => isReplicaOf(pod, other))) return [];
  const budget = violatedBudget(run, remove);
  const nodes = [...new Set(remove.map(({ spec }) => code(spec.nodeName)))];
  const isImportant = remove.some((other) => priorityOf(other) > priorityOf(pod));
  return [
    {
      kind: 'move',
      extra: (remove.length - 1) * 7 + (budget ? 20 : 0) + (isImportant ? 10 : 0),
      text: text ?? `move ${podNames(remove, pod)} off ${formatList(nodes)}`,
      caveat: budget && `The PodDisruptionBudget ${code(budget.metadata.name)} doesn't allow that right now.`,
      remove,
    },
  ];
}

const isReplicaOf = (pod: ReadonlyPod, other: ReadonlyPod): boolean =>
  !isLeaving(other) &&
  controllerOf(pod) !== undefined &&
  other.metadata.namespace === pod.metadata.namespace &&
  controllerOf(other)?.name === controllerOf(pod)?.name;

/**
 * Finds small sets of Pods whose removal lets the pending Pod fit. Tries each Pod alone, and then removes all
 * and puts back as many as possible, in two different orders.
 */
export async function makeRoom(obstacle: Obstacle): Promise<SchedulingFix[]> {
  const { run, pod, node, reasons } = obstacle;
  const blockingRefusals = [refusalOf(reasons[0]), 'podCount', 'resources'];
  const isEnough = await run.createRemovalTest(pod, node.name, (reason) =>
    blockingRefusals.includes(refusalOf(reason)),
  );
  const movable = node.pods.filter((other) => canMove(run, other) && !isReplicaOf(pod, other));
  if (!(await isEnough(movable))) return [];
  const shortages = shortagesOf(pod, node, reasons);
  const smallFirst = movable
    .map((other) => ({
      other,
      size: shortages.reduce(
        (sum, { resource, needed }) => sum + (podRequests(other).get(resource) ?? 0) / needed,
        0,
      ),
      keepPriority: isLeaving(other)
        ? -1
        : Number(priorityOf(other) > priorityOf(pod) || violatedBudget(run, [other]) !== undefined),
    }))
    .sort((a, b) => a.size - b.size || (objectKey(a.other) < objectKey(b.other) ? -1 : 1));
  const fixes: SchedulingFix[] = [];
  for (const { other } of smallFirst)
    if (await isEnough([other])) fixes.push(...buildRemovalFix(obstacle, [other]));
  for (const order of [smallFirst.toSorted((a, b) => b.keepPriority - a.keepPriority), smallFirst]) {
    let gone = movable;
    for (const { other } of order) {
      const fewer = gone.filter((each) => each !== other);
      if (await isEnough(fewer)) gone = fewer;
    }
    fixes.push(...buildRemovalFix(obstacle, gone));
  }
  const waiting = fixes.find(({ kind }) => kind === 'wait');
  return waiting ? [waiting] : fixes.sort((a, b) => (a.extra ?? 0) - (b.extra ?? 0)).slice(0, 2);
}

export const moveRepelling = (obstacle: Obstacle): SchedulingFix[] =>
  buildRemovalFix(obstacle, repellingPods(obstacle, obstacle.run.nodes));

export function stopClaimUsers(obstacle: Obstacle): SchedulingFix[] {
  const { run, pod } = obstacle;
  const exclusive = claimsOf(pod, run.cluster).filter(({ claim }) =>
    claim?.spec?.accessModes?.includes('ReadWriteOncePod'),
  );
  const users = run.nodes
    .flatMap(({ pods }) => pods)
    .filter(
      (other) =>
        other.metadata.namespace === pod.metadata.namespace &&
        exclusive.some(({ name }) => claimNames(other).includes(name)),
    );
  return buildRemovalFix(obstacle, users, `stop ${podNames(users, pod)} to free the volume`);
}

/** The Pods that a change moves, and that wouldn't find a node once the pending Pod is on `nodeName`. */
export function findStrandedPods(
  run: DryRun,
  change: ClusterChange,
  nodeName: string,
): Promise<ReadonlyPod[]> {
  const on = (pod: ReadonlyPod, node: string): ReadonlyPod => ({
    ...pod,
    spec: { ...pod.spec, nodeName: node },
  });
  const place = async ([next, ...rest]: readonly ReadonlyPod[]): Promise<ReadonlyPod[]> => {
    if (!next) return [];
    const [node] = (await run.attempt(withSpec(on(next, ''), (spec) => delete spec.resourceClaims))).feasible;
    return node
      ? run.withChange({ put: [on(next, node)] }, () => place(rest))
      : [next, ...(await place(rest))];
  };
  const moved = (change.remove ?? []).filter((pod) => !isLeaving(pod));
  return run.withChange({ ...change, put: [...(change.put ?? []), on(change.pod, nodeName)] }, () =>
    place(moved),
  );
}
