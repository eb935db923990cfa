/** Explains why one of the night's events went badly. The rehearsal has no fix for some causes, so their hints are here. */
import type { ExplainingStep } from '../../../explain/why/steps.ts';
import type { RehearsedWorkload } from '../core/plan.ts';
import type { EventName, EventResult, Fix, WorkloadReport } from '../core/report.ts';

export interface Failure {
  readonly title: string;
  readonly text: string;
  readonly step: ExplainingStep;
  readonly hint?: string | undefined;
  readonly fix?: Fix | undefined;
}

const BARE: Failure = {
  title: 'Nothing would replace this Pod.',
  text: 'There’s no controller to roll out a new version, or to create the Pod again if its node dies. For the same reason, kubectl refuses to evict it, so the drain can’t finish.',
  step: 26,
  hint: 'Give the Pod a controller that creates a new one whenever it’s gone. A Deployment does that, and can also roll out a new version.',
};

const ONE_REPLICA: Failure = {
  title: 'When the only Pod goes, nothing answers.',
  text: 'A drain doesn’t wait for the new Pod. After a node dies, Kubernetes waits almost six minutes before it creates one.',
  step: 28,
  hint: 'Set `replicas` to 2, so that another Pod is already running on another node.',
};

const PINNED: Failure = {
  title: 'intranet can only run on one node.',
  text: 'While that node is drained or dead, its Pods have nowhere to go.',
  step: 13,
  hint: 'Remove the `nodeSelector`, `affinity` or `nodeName` that names the node.',
};

/** The rehearsal only has a fix for this once there are two replicas. */
const LOST_REQUESTS: Failure = {
  title: 'A Pod stops listening before the Service stops using it.',
  text: 'nginx stops at once, but the nodes keep sending it requests for a moment longer.',
  step: 27,
  hint: 'Give the container `lifecycle: { preStop: { sleep: { seconds: 5 } } }`, so that it answers a little longer.',
};

/** The hints for the book's own manifest, in order. */
export const ladderHints: readonly string[] = [BARE, ONE_REPLICA, LOST_REQUESTS].flatMap(
  ({ hint }) => hint ?? [],
);

const stepsByEvent: Readonly<Record<EventName, ExplainingStep>> = {
  start: 23,
  rollout: 27,
  drain: 28,
  'node-loss': 28,
};

function isPinned({ spec: { nodeName, nodeSelector, affinity } }: RehearsedWorkload): boolean {
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return !!nodeName || /hostname"(?!,"operator":"NotIn)/.test(JSON.stringify([nodeSelector, required]));
}

export function explainFailure(
  subject: RehearsedWorkload,
  { findings, results }: WorkloadReport,
  { event, ending, sentence }: EventResult,
): Failure {
  const hasStarted = results[0]?.ending === 'ok';
  const finding = findings.find(({ events }) => events.includes(hasStarted ? event : 'start'));
  if (hasStarted && subject.kind === 'Pod') return BARE;
  if (hasStarted && event !== 'rollout' && ending && isPinned(subject)) return PINNED;
  if (finding?.id === 'one replica') return ONE_REPLICA;
  if (finding?.id === 'race') return { ...LOST_REQUESTS, fix: finding.fix };
  return finding ?? { title: sentence, text: '', step: stepsByEvent[event] };
}
