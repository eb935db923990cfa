import { busiestNode, drainTurn, rolloutCommand } from '../../../explain/disruption-commands.ts';
import type { Mismatch } from '../../../explain/manifest/mismatch.ts';
import type { Cause } from '../../../explain/why/causes/cause.ts';
import { hasDeadRoute, hasNoListener, hasOutage, microsWhile } from './measures.ts';
import type { Subject } from './plan.ts';
import type { Ending, EventName } from './report.ts';
import { readyPods, type Stage, type Take } from './stage.ts';

/** An event's end for one workload. The stage is still in that state. */
export interface Played {
  readonly stage: Stage;
  readonly subject: Subject;
  readonly event: EventName;
  readonly ending: Ending;
  readonly takes: readonly Take[];
  /** Why a Pod is waiting, if one is. */
  readonly cause: Cause | undefined;
}

type Tell = (subject: Subject, ending: Ending) => Promise<void> | void;
type Play = (stage: Stage, subjects: readonly Subject[], tell: Tell) => Promise<void>;

/** In seconds. Noticing a dead node takes 50, and a quota is released about 6 minutes after the eviction. */
const NOTICED = 60;
const USUAL_TOLERATION = 300;
const RELEASED = 480;

export const start: Play = async (stage, subjects, tell) => {
  await stage.apply();
  await stage.until(() => subjects.every((each) => stage.isWhole(each)));
  // An autoscaler says what it lacks once it has seen the Pods' metrics.
  if (subjects.some(({ autoscaler }) => autoscaler)) await stage.cluster.sleep('45s');
  for (const subject of subjects)
    await tell(subject, !stage.isWhole(subject) ? 'stuck' : deadEndOf(stage, subject) ? 'unreachable' : 'ok');
};

export const deadEndOf = ({ plan }: Stage, { document }: Subject): Mismatch | undefined =>
  plan.mismatches.find(({ isDeadEnd, workload }) => isDeadEnd && workload === document);

/** Why `rollout restart` wouldn't replace all of a workload's Pods. */
export function withoutRollout({ kind, workload }: Subject): string | undefined {
  const { paused, updateStrategy } = (workload.spec ?? {}) as {
    paused?: boolean;
    updateStrategy?: { type?: string; rollingUpdate?: { partition?: number } };
  };
  if (!/^(?:Deployment|StatefulSet|DaemonSet)$/.test(kind)) return `A ${kind} has no rollout.`;
  if (paused) return "It's paused, so it has no rollout.";
  if (updateStrategy?.type === 'OnDelete') return 'With `OnDelete`, you replace the Pods yourself.';
  return updateStrategy?.rollingUpdate?.partition
    ? 'With a `partition`, you finish the rollout yourself.'
    : undefined;
}

/** How an event that got to its end went for the requests. */
function smoothness(stage: Stage, subject: Subject): Ending {
  const takes = stage.takesOf(subject);
  if (microsWhile(takes, hasOutage) > 0) return 'outage';
  // If the Service never worked, the first start has said so.
  const hasWorked = takes[0] && !hasDeadRoute(takes[0].fleet);
  if (hasWorked && stage.plan.setup.startSeconds > 0 && microsWhile(takes, hasNoListener) > 0)
    return 'outage';
  return hasWorked && microsWhile(takes, hasDeadRoute) > 0 ? 'loses-requests' : 'ok';
}

export const rollout: Play = async (stage, subjects, tell) => {
  const old = new Set(subjects.flatMap((each) => stage.fleetOf(each).pods.map(({ uid }) => uid)));
  const isDone = (each: Subject): boolean =>
    stage.isWhole(each) && !stage.fleetOf(each).pods.some(({ uid }) => old.has(uid));
  for (const { workload } of subjects) await stage.cluster.kubectl(rolloutCommand(workload));
  await stage.until(() => subjects.every(isDone));
  for (const subject of subjects) await tell(subject, isDone(subject) ? smoothness(stage, subject) : 'stuck');
};

export const drain: Play = async (stage, subjects, tell) => {
  const open = new Set(subjects);
  const [first] = subjects;
  for (const { name } of first ? stage.fleetOf(first).nodes : []) {
    const turn = drainTurn(name);
    // A replacement that tolerates the cordon may come back to this node, so only the first Pods count.
    const here = [...open].flatMap((each) => (each.kind === 'DaemonSet' ? [] : stage.fleetOf(each).pods));
    const toEvict = new Set(here.filter(({ node }) => node === name).map(({ uid }) => uid));
    const left = (each: Subject): number =>
      stage.fleetOf(each).pods.filter(({ uid }) => toEvict.has(uid)).length;
    const allLeft = (): number => [...open].reduce((sum, each) => sum + left(each), 0);
    const block = async (isBlocked: (subject: Subject) => boolean): Promise<void> => {
      for (const subject of open)
        if (left(subject) > 0 && isBlocked(subject) && open.delete(subject)) await tell(subject, 'blocked');
    };
    // kubectl refuses to drain a node with a bare Pod. With `--force`, we learn what happens to the other workloads.
    if ([...open].some((each) => each.kind === 'Pod' && left(each) > 0)) {
      const { exitCode } = await stage.cluster.kubectl(turn.empty(1));
      await block(({ kind }) => kind === 'Pod' && exitCode !== 0);
    }
    for (let before = Number.POSITIVE_INFINITY; open.size > 0 && allLeft() < before; ) {
      before = allLeft();
      const { exitCode } = await stage.cluster.kubectl(`${turn.empty(stage.patience)} --force`);
      if (exitCode === 0 || allLeft() === 0) break;
    }
    await block(() => true);
    if (open.size === 0) return;
    await stage.cluster.kubectl(turn.reopen);
  }
  await stage.until(() => [...open].every((each) => stage.isWhole(each)));
  for (const subject of open) await tell(subject, smoothness(stage, subject));
};

/** All the subjects have the same busiest node. */
export const nodeLoss: Play = async (stage, subjects, tell) => {
  const [first] = subjects;
  if (!first) return;
  const tolerated = subjects.flatMap(
    ({ spec }) => spec.tolerations?.map((each) => each.tolerationSeconds ?? 0) ?? [],
  );
  await stage.cluster.stop(busiestNode(stage.fleetOf(first)));
  await stage.cluster.sleep(`${NOTICED}s`);
  // Pods that only lack a node would come back with a new one. While others serve, that's as good as it gets.
  const hasRecovered = (subject: Subject): boolean => {
    const fleet = stage.fleetOf(subject);
    const ready = readyPods(fleet).length;
    const waiting = fleet.pods.filter(({ state }) => state === 'unschedulable').length;
    return ready > 0 && (subject.kind === 'DaemonSet' || ready + waiting >= stage.wanted(subject));
  };
  await stage.until(
    () => subjects.every(hasRecovered),
    Math.min(3_600, Math.max(USUAL_TOLERATION, ...tolerated)) + RELEASED,
  );
  for (const subject of subjects)
    await tell(
      subject,
      !hasRecovered(subject)
        ? 'never-recovers'
        : microsWhile(stage.takesOf(subject), hasOutage) > 0
          ? 'outage'
          : 'ok',
    );
};
