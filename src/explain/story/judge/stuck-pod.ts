/** The verdict for a Pod that exists. `why` finds the cause, and this file says whose it is on this cluster. */
import type { Pod } from '../../../engine/api/generated/core-v1.ts';
import { objectKey } from '../../../engine/api/object.ts';
import { Analysis } from '../../why/analysis.ts';
import type { Answer } from '../../why/answer.ts';
import { cause } from '../../why/causes/cause.ts';
import { ClusterExport } from '../../why/cluster-export.ts';
import { conditionOf } from '../../why/pods.ts';
import { readKinds } from '../../why/read/fields.ts';
import { agreeing } from '../../why/words.ts';
import { count } from '../../words.ts';
import type { Outcome } from '../outcome.ts';
import { statusesOf } from '../read/pods.ts';
import type { Stored } from '../read/run.ts';
import type { Finding, TimedFinding } from './finding.ts';
import { onNode } from './on-node.ts';

export async function stuckPod(outcome: Outcome, stored: Stored<Pod>): Promise<TimedFinding> {
  const { run } = outcome;
  const cluster = new ClusterExport();
  const { deletionTimestamp: _, ...metadata } = stored.last.metadata;
  // A Job deletes a Pod that has failed too often, so the Pod may be gone.
  cluster.add([...run.current(), { ...stored.last, metadata }]);
  for (const { resource } of readKinds.values()) cluster.complete.add(resource);
  const { name = '', namespace = '' } = metadata;
  // Reading a log takes time, in which the Pod could change.
  const statuses = statusesOf(stored);
  const found = stored.last.spec.nodeName ? await onNode(outcome, cluster, stored.last) : undefined;
  const verdict = found ?? withoutNode(await new Analysis(cluster).explain({ name, namespace }), stored.last);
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
  return { ...verdict, label, at };
}

function withoutNode(answer: Answer, pod: Pod): Finding {
  const { headline, causes = [], rows = [], notes = [], suggestions: [best] = [], step } = answer;
  const message =
    conditionOf(pod, 'PodScheduled')?.message?.replace(/ (?:no new claims|preemption:).*/, '') ?? '';
  if (pod.spec.resourceClaims?.length) return { obstacle: 'no node', message, causes: [cause('no device')] };
  const told = notes
    .filter((note) => note.cause?.kind === 'unusable claim' || step === 15)
    .map(({ text }) => text);
  const ofNodes = rows.map((row) => `${count(row.count, 'node')} ${agreeing(row.count, row.text)}.`);
  return {
    obstacle: 'no node',
    message,
    causes: causes.length > 0 ? causes : [cause('no fit')],
    text: told.join(' ') || ofNodes.join(' ') || headline,
    hint: best && `${best.text}.`,
  };
}
