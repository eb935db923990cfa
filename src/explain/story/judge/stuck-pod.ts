/**
 * Explains why the story's Pod is stuck, using the diagnosis from explain/why, and finds when it got stuck.
 */
import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import { objectKey } from '@one-pod/simulator/api/object.ts';
import { buildClusterExport, diagnosePod } from '../../manifest/diagnosis.ts';
import { conditionOf } from '../../questions/pod-state.ts';
import type { DocumentOutcome } from '../outcome.ts';
import { statusesOf } from '../read/pods.ts';
import type { StoredObject } from '../read/run.ts';
import type { StoryVerdict } from '../verdict.ts';
import { judgePodOnNode } from './on-node.ts';

export async function judgeStuckPod(
  outcome: DocumentOutcome,
  stored: StoredObject<Pod>,
): Promise<StoryVerdict> {
  const { run } = outcome;
  const { deletionTimestamp: _, ...metadata } = stored.last.metadata;
  // Add the Pod explicitly, because a Job may have deleted it after too many failures.
  const cluster = buildClusterExport([...run.current(), { ...stored.last, metadata }]);
  // Read the statuses first, because fetching a log advances the clock, and the Pod could change.
  const statuses = statusesOf(stored);
  const nodeVerdict = stored.last.spec.nodeName
    ? await judgePodOnNode(outcome, cluster, stored.last)
    : undefined;
  const verdict = nodeVerdict ?? {
    ...(await diagnosePod(cluster, stored.last)),
    obstacle: 'no node' as const,
  };
  const { status: label = '', ready } = statuses.at(-1) ?? {};
  const reached = statuses.find((each) =>
    verdict.obstacle === 'pull' ? /Image/.test(each.status) : each.status === label && each.ready === ready,
  );
  const quotedEvent = run
    .all<{ message?: string; involvedObject?: { uid?: string } }>('Event')
    .find(({ last }) => last.involvedObject?.uid === metadata.uid && last.message === verdict.quote);
  const refused = stored.versions.find(
    ({ object }) => conditionOf(object, 'PodScheduled')?.status === 'False',
  );
  const started = run
    .ofKind('container.state')
    .find(
      ({ data }) =>
        data.pod === objectKey(stored.last) &&
        data.container === verdict.container &&
        data.state === 'running',
    );
  const times = [reached?.at, quotedEvent?.first.at, refused?.at, run.timeOf(started)];
  const at = Math.max(...times.map((time) => time ?? 0));
  return { ...verdict, label, at };
}
