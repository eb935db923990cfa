import { busiestNode, drainCommands, rolloutCommand } from '../../../explain/disruption-commands.ts';
import type { Mismatch } from '../../../explain/manifest/mismatch.ts';
import type { Cause } from '../../../explain/why/causes/cause.ts';
import { hasDeadRoute, hasNoListener, hasOutage, microsWhile } from './measures.ts';
import type { RehearsedWorkload } from './plan.ts';
import type { EventName, EventOutcome } from './report.ts';
import { type FleetSnapshot, type RehearsalStage, readyPods } from './stage.ts';

/**
 * How an event, such as a drain, ended for one workload. The cluster in `stage` is still in that final state.
 */
export interface PlayedEvent {
  readonly stage: RehearsalStage;
  readonly subject: RehearsedWorkload;
  readonly event: EventName;
  readonly ending: EventOutcome;
  readonly snapshots: readonly FleetSnapshot[];
  /** Why a Pod is waiting, if one is. */
  readonly cause: Cause | undefined;
}

type EndingHandler = (subject: RehearsedWorkload, ending: EventOutcome) => Promise<void> | void;
type EventPlayer = (
  stage: RehearsalStage,
  subjects: readonly RehearsedWorkload[],
  onEnding: EndingHandler,
) => Promise<void>;

/**
 * Delays after a node dies, in seconds, with some margin. Kubernetes notices after 50, evicts the Pods 300
 * later by default, and releases their quota about 6 minutes after that.
 */
const DETECTION_SECONDS = 60;
const DEFAULT_TOLERATION_SECONDS = 300;
const QUOTA_RELEASE_SECONDS = 480;

export const playStart: EventPlayer = async (stage, subjects, onEnding) => {
  await stage.apply();
  await stage.runUntil(() => subjects.every((each) => stage.isFullyReady(each)));
  // Wait for the first metrics. Only then does an autoscaler report problems, such as a missing CPU request.
  if (subjects.some(({ autoscaler }) => autoscaler)) await stage.cluster.sleep('45s');
  for (const subject of subjects)
    await onEnding(
      subject,
      !stage.isFullyReady(subject) ? 'stuck' : deadEndOf(stage, subject) ? 'unreachable' : 'ok',
    );
};

export const deadEndOf = ({ plan }: RehearsalStage, { document }: RehearsedWorkload): Mismatch | undefined =>
  plan.mismatches.find(({ isDeadEnd, workload }) => isDeadEnd && workload === document);

/**
 * Explains why `rollout restart` wouldn't replace all of a workload's Pods, or returns undefined if it would.
 */
export function describeWhyNoRollout({ kind, workload }: RehearsedWorkload): string | undefined {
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

/** Rates a completed event by its effect on requests: `ok`, `loses-requests` or `outage`. */
function rateAvailability(stage: RehearsalStage, subject: RehearsedWorkload): EventOutcome {
  const snapshots = stage.snapshotsOf(subject);
  if (microsWhile(snapshots, hasOutage) > 0) return 'outage';
  // Don't blame this event for a Service that never worked. The `start` event has already reported that.
  const hasWorked = snapshots[0] && !hasDeadRoute(snapshots[0].fleet);
  if (hasWorked && stage.plan.setup.startSeconds > 0 && microsWhile(snapshots, hasNoListener) > 0)
    return 'outage';
  return hasWorked && microsWhile(snapshots, hasDeadRoute) > 0 ? 'loses-requests' : 'ok';
}

export const playRollout: EventPlayer = async (stage, subjects, onEnding) => {
  const old = new Set(subjects.flatMap((each) => stage.fleetOf(each).pods.map(({ uid }) => uid)));
  const isDone = (each: RehearsedWorkload): boolean =>
    stage.isFullyReady(each) && !stage.fleetOf(each).pods.some(({ uid }) => old.has(uid));
  for (const { workload } of subjects) await stage.cluster.kubectl(rolloutCommand(workload));
  await stage.runUntil(() => subjects.every(isDone));
  for (const subject of subjects)
    await onEnding(subject, isDone(subject) ? rateAvailability(stage, subject) : 'stuck');
};

export const playDrain: EventPlayer = async (stage, subjects, onEnding) => {
  const open = new Set(subjects);
  const [first] = subjects;
  for (const { name } of first ? stage.fleetOf(first).nodes : []) {
    const commands = drainCommands(name);
    // Only wait for the Pods that are on the node now. A replacement that tolerates the cordon may come back.
    const here = [...open].flatMap((each) => (each.kind === 'DaemonSet' ? [] : stage.fleetOf(each).pods));
    const toEvict = new Set(here.filter(({ node }) => node === name).map(({ uid }) => uid));
    const left = (each: RehearsedWorkload): number =>
      stage.fleetOf(each).pods.filter(({ uid }) => toEvict.has(uid)).length;
    const allLeft = (): number => [...open].reduce((sum, each) => sum + left(each), 0);
    const block = async (isBlocked: (subject: RehearsedWorkload) => boolean): Promise<void> => {
      for (const subject of open)
        if (left(subject) > 0 && isBlocked(subject) && open.delete(subject))
          await onEnding(subject, 'blocked');
    };
    // kubectl refuses to drain a node with a bare Pod. With `--force`, we learn what happens to the other workloads.
    if ([...open].some((each) => each.kind === 'Pod' && left(each) > 0)) {
      const { exitCode } = await stage.cluster.kubectl(commands.empty(1));
      await block(({ kind }) => kind === 'Pod' && exitCode !== 0);
    }
    for (let before = Number.POSITIVE_INFINITY; open.size > 0 && allLeft() < before;) {
      before = allLeft();
      const { exitCode } = await stage.cluster.kubectl(`${commands.empty(stage.patience)} --force`);
      if (exitCode === 0 || allLeft() === 0) break;
    }
    await block(() => true);
    if (open.size === 0) return;
    await stage.cluster.kubectl(commands.reopen);
  }
  await stage.runUntil(() => [...open].every((each) => stage.isFullyReady(each)));
  for (const subject of open) await onEnding(subject, rateAvailability(stage, subject));
};

/**
 * Stops the node with the most Pods, and waits for recovery. That node must be the same for all `subjects`.
 */
export const playNodeLoss: EventPlayer = async (stage, subjects, onEnding) => {
  const [first] = subjects;
  if (!first) return;
  const tolerated = subjects.flatMap(
    ({ spec }) => spec.tolerations?.map((each) => each.tolerationSeconds ?? 0) ?? [],
  );
  await stage.cluster.stop(busiestNode(stage.fleetOf(first)));
  await stage.cluster.sleep(`${DETECTION_SECONDS}s`);
  // Count unschedulable Pods as recovered while others are serving, because they only need a replacement
  // node.
  const hasRecovered = (subject: RehearsedWorkload): boolean => {
    const fleet = stage.fleetOf(subject);
    const ready = readyPods(fleet).length;
    const waiting = fleet.pods.filter(({ state }) => state === 'unschedulable').length;
    return ready > 0 && (subject.kind === 'DaemonSet' || ready + waiting >= stage.desiredReplicas(subject));
  };
  await stage.runUntil(
    () => subjects.every(hasRecovered),
    Math.min(3_600, Math.max(DEFAULT_TOLERATION_SECONDS, ...tolerated)) + QUOTA_RELEASE_SECONDS,
  );
  for (const subject of subjects)
    await onEnding(
      subject,
      !hasRecovered(subject)
        ? 'never-recovers'
        : microsWhile(stage.snapshotsOf(subject), hasOutage) > 0
          ? 'outage'
          : 'ok',
    );
};
