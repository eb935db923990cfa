/** The verdict for a Pod that exists. `why` finds the cause, and this file says whose it is on this cluster. */
import type { Pod } from '../../../engine/api/generated/core-v1.ts';
import { objectKey } from '../../../engine/api/object.ts';
import { Analysis } from '../../why/analysis.ts';
import type { Answer } from '../../why/answer.ts';
import { ClusterExport } from '../../why/cluster-export.ts';
import { conditionOf } from '../../why/pods.ts';
import { readKinds } from '../../why/read/fields.ts';
import { causeOf } from '../../why/reasons.ts';
import { agreeing, count } from '../../why/words.ts';
import type { Outcome } from '../outcome.ts';
import { statusesOf } from '../read/pods.ts';
import type { Stored } from '../read/run.ts';
import type { StoryVerdict } from '../verdict.ts';
import { type Finding, onNode, withLastWords } from './on-node.ts';

export async function stuckPod(outcome: Outcome, stored: Stored<Pod>): Promise<StoryVerdict> {
  const { run } = outcome;
  const cluster = new ClusterExport();
  const { deletionTimestamp: _, ...metadata } = stored.last.metadata;
  // A Job deletes a Pod that has failed too often, so the Pod may be gone.
  cluster.add([...run.current(), { ...stored.last, metadata }]);
  for (const { resource } of readKinds.values()) cluster.complete.add(resource);
  const { name = '', namespace = '' } = metadata;
  const found = stored.last.spec.nodeName ? onNode(outcome, cluster, stored.last) : undefined;
  const verdict = found ?? withoutNode(await new Analysis(cluster).explain({ name, namespace }), stored.last);
  const statuses = statusesOf(stored);
  const { status: label = '', ready } = statuses.at(-1) ?? {};
  const reached = statuses.find((each) =>
    verdict.obstacle === 'pull' ? /Image/.test(each.status) : each.status === label && each.ready === ready,
  );
  const said = run
    .all<{ message?: string; involvedObject?: { uid?: string } }>('Event')
    .find(({ last }) => last.involvedObject?.uid === metadata.uid && last.message === verdict.message);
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
  const times = [reached?.at, said?.first.at, refused?.at, run.timeOf(started)];
  const at = Math.max(...times.map((time) => time ?? 0));
  return withLastWords(outcome, stored.last, { ...verdict, label, at });
}

/** Causes that a manifest has on any cluster. For the others, a cluster with other nodes or volumes would do. */
const mistakes = ['conflict', 'claimInUse', 'disk'];

function withoutNode({ headline, rows = [], notes = [], suggestions = [], step }: Answer, pod: Pod): Finding {
  const message =
    conditionOf(pod, 'PodScheduled')?.message?.replace(/ (?:no new claims|preemption:).*/, '') ?? '';
  const base = { obstacle: 'no node', message } as const;
  if (pod.spec.resourceClaims?.length)
    return {
      ...base,
      blame: 'not simulated',
      reason: "The Pod claims a device, and this cluster doesn't have any.",
      fix: 'Remove `resourceClaims` to see the rest.',
    };
  const claims = notes
    .filter(({ text }) => text.includes('PersistentVolumeClaim'))
    .map(({ text }) => text.replace('Your cluster', 'This cluster'));
  const ofNodes = rows.map((row) => `${count(row.count, 'node')} ${agreeing(row.count, row.text)}.`);
  const reasons =
    claims.length > 0
      ? claims
      : rows.length > 0
        ? ofNodes
        : [headline, ...(step === 15 ? notes.map(({ text }) => text) : [])];
  const [best] = suggestions;
  return {
    ...base,
    blame: rows.some(({ reasons }) => mistakes.includes(causeOf(reasons[0]))) ? 'mistake' : 'missing',
    reason: reasons.join(' '),
    fix:
      best && claims.length === 0
        ? `${best.text}.`
        : 'The Pod asks for something that this cluster lacks. Paste that object too, or remove the request for it.',
  };
}
