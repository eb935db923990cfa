/** Builds the answer of `one-pod why` for a Pod that hasn't been scheduled yet. */
import { objectKey } from '@one-pod/simulator/api/object.ts';
import { selectedNode } from '@one-pod/simulator/plugin-api/scheduling/persistent-volumes.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { conditionOf } from '../questions/pod-state.ts';
import type { PodAnswer } from './answer.ts';
import { type Cause, createCause } from './causes/cause.ts';
import {
  describeSchedulingGates,
  describeWait,
  describeWhereToEdit,
  noteOf,
} from './causes/scheduler-text.ts';
import type { Remark, Scaling, SchedulingWait } from './causes/unscheduled.ts';
import { type SchedulingFix, withSpec } from './changes/fix.ts';
import { suggest } from './changes/suggest.ts';
import { claimRemarks, claimsOf, findDistantVolumes } from './claims.ts';
import type { ClusterExport } from './cluster-export.ts';
import type { DryRun, SchedulingAttempt } from './dry-run.ts';
import { findExportGaps, hasUnknownScheduler, lacksVolumes } from './gaps.ts';
import { failedPluginIn, type RefusalKind, refusalOf } from './messages/refusals.ts';
import {
  hasTriedPreemption,
  isAboutPreference,
  isFromKarpenter,
  messagesAgree,
  parseMessage,
  reportedMessage,
  withoutPreemption,
} from './messages/scheduler.ts';
import { DEFAULT_SCHEDULER, isTiedToNode, REQUIRED } from './pods.ts';
import { buildReasonRows, reportedRow, rowSentence } from './rows.ts';

interface SchedulingDiagnosis extends Pick<PodAnswer, 'step' | 'message' | 'rows' | 'suggestions'> {
  readonly wait: SchedulingWait;
  readonly remarks?: readonly Remark[];
  readonly doubts?: readonly Remark[];
  readonly needsPodEdit?: boolean;
}

/** Maps the event reasons of Cluster Autoscaler and Karpenter to the notes that the answer shows. */
const autoscalerEvents: ReadonlyMap<string, Scaling> = new Map([
  ['TriggeredScaleUp', 'scaling up'],
  ['Nominated', 'node picked'],
  ['NotTriggerScaleUp', 'no scale-up'],
  ['FailedScaleUp', 'scale-up failed'],
]);

export async function explainUnscheduledPod(run: DryRun, exported: ReadonlyPod): Promise<PodAnswer> {
  const pod = withPriority(run.cluster, exported);
  const gaps = findExportGaps(run, pod);
  const {
    wait,
    remarks = [],
    doubts = [],
    needsPodEdit,
    ...rest
  } = await diagnose(
    run,
    withSpec(pod, (spec) => delete spec.resourceClaims),
    gaps.length > 0,
  );
  const scaling = run.cluster.eventsOf(pod).flatMap((event): Remark[] => {
    const { reason = '', message } = event;
    const isRefusal = reason === 'FailedScheduling' && isFromKarpenter(event);
    const kind = isRefusal ? 'karpenter failed' : autoscalerEvents.get(reason);
    return kind ? [{ kind, quote: message }] : [];
  });
  const [headline, title] = describeWait(wait, pod, run.cluster.sources.get(objectKey(pod)) === 'message');
  const kind = 'reasons' in wait ? refusalOf(wait.reasons[0]) : wait.kind;
  const explaining = remarks.filter((each) =>
    ['claim', 'provisioning', 'invalid preference'].includes(each.kind),
  );
  const text =
    explaining.map((each) => noteOf(each, pod).text).join(' ') || rest.rows?.map(rowSentence).join(' ');
  return createCause({
    ...rest,
    kind,
    headline,
    title,
    text: text || headline,
    // These kinds would fail on any cluster. Different nodes or volumes could solve the rest.
    blame: ['conflict', 'claimInUse', 'disk', 'invalid preference'].includes(kind) ? 'mistake' : 'missing',
    fixes: rest.suggestions?.map((each) => `${each.text}.`) ?? [],
    fields: fields[kind] ?? [],
    clues: remarks.flatMap((remark) => remark.clue ?? []),
    quote: withoutPreemption(reportedMessage(pod, run.cluster)),
    ...(needsPodEdit && { whereToEdit: describeWhereToEdit(pod) }),
    notes: [...remarks, ...scaling.slice(-1)].map((remark) => noteOf(remark, pod)),
    doubts: [...doubts.map((doubt) => noteOf(doubt, pod)), ...gaps],
  });
}

const fields: Partial<Record<Cause['kind'], readonly string[]>> = {
  gated: ['spec.schedulingGates'],
  'other scheduler': ['spec.schedulerName'],
  labels: ['spec.nodeSelector', `spec.affinity.nodeAffinity.${REQUIRED}`],
  'invalid preference': ['spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution'],
  ports: ['ports', 'spec.hostNetwork'],
  resources: ['resources'],
  disk: ['spec.volumes'],
  claimInUse: ['spec.volumes'],
  volumePlace: ['spec.volumes'],
  noVolume: ['spec.volumes'],
  spreadLabel: ['spec.topologySpreadConstraints'],
  spread: ['spec.topologySpreadConstraints'],
  affinity: [`spec.affinity.podAffinity.${REQUIRED}`],
  antiAffinity: [`spec.affinity.podAntiAffinity.${REQUIRED}`],
};

/** Fills in a Pod's priority from its PriorityClass, for a manifest that hasn't been through admission. */
function withPriority(cluster: ClusterExport, pod: ReadonlyPod): ReadonlyPod {
  const { priority, priorityClassName: name } = pod.spec;
  const priorityClass = cluster
    .list('priorityclasses')
    .find(({ metadata, globalDefault }) => (name ? metadata.name === name : globalDefault));
  if (priority !== undefined || !priorityClass) return pod;
  return withSpec(pod, (spec) =>
    Object.assign(spec, { priority: priorityClass.value, preemptionPolicy: priorityClass.preemptionPolicy }),
  );
}

async function diagnose(run: DryRun, pod: ReadonlyPod, hasGaps: boolean): Promise<SchedulingDiagnosis> {
  const { cluster } = run;
  const reported = reportedMessage(pod, cluster);
  if (pod.spec.schedulingGates?.length) return diagnoseGated(run, pod);
  if (reported && isAboutPreference(reported)) return invalidPreference(reported);
  if (!reported && hasUnknownScheduler(run, pod)) return diagnoseOtherScheduler(run, pod);
  if (cluster.sources.get(objectKey(pod)) === 'message')
    return reported ? diagnoseFromMessage(reported) : withoutDetails;
  const attempt = await run.attempt(pod);
  const differs = reported !== undefined && !messagesAgree(attempt.message, reported);
  const isDescribed = cluster.sources.has(objectKey(pod));
  if (isUnseen(cluster, pod) && (isDescribed || cluster.lacks('nodes')))
    return { ...unseen, ...(cluster.lacks('nodes') && { message: attempt.message }) };
  if (isDescribed && isTiedToNode(pod) && (differs || !reported)) return diagnoseTiedPod(reported);
  if (isDescribed && differs && hasHiddenRules(reported)) return diagnoseFromMessage(reported);
  if (cluster.lacks('nodes') && !reported)
    return { wait: { kind: 'no nodes exported' }, step: 13, message: attempt.message };
  if (cluster.lacks('nodes') && differs) return diagnoseFromMessage(reported);
  if (!reported && conditionOf(pod, 'PodScheduled')?.status === 'False')
    return diagnoseWithoutMessage(run, pod);
  if (differs && lacksVolumes(cluster, pod)) {
    // The export lacks the volumes. If a run without them reproduces the scheduler's message, use that
    // result.
    const bare = withoutVolumes(pod);
    const second = await run.attempt(bare);
    return second.feasible.length === 0 && messagesAgree(second.message, reported)
      ? diagnoseNoFit(run, bare, second)
      : diagnoseFromMessage(reported);
  }
  if (attempt.feasible.length === 0)
    return {
      ...(await diagnoseNoFit(run, pod, attempt)),
      doubts: differs ? [{ kind: 'disagreement', quote: reported }] : [],
    };
  const binding = waitingForVolume(cluster, pod);
  if (binding) return binding;
  if (attempt.scoringError) return invalidPreference(attempt.scoringError);
  const plugin = failedPluginIn(reported);
  if (plugin)
    return {
      wait: { kind: 'plugin failed', plugin },
      step: 13,
      remarks: [{ kind: 'plugin failed', quote: reported }],
    };
  if (!reported || !hasGaps) return fits(attempt, reported);
  return { ...diagnoseFromMessage(reported), doubts: [{ kind: 'would fit', nodes: attempt.feasible }] };
}

/**
 * Whether no scheduler has tried the Pod. A failed attempt would have set `PodScheduled`, which outlasts
 * events.
 */
const isUnseen = (cluster: ClusterExport, pod: ReadonlyPod): boolean =>
  pod.status?.phase === 'Pending' && !conditionOf(pod, 'PodScheduled') && !reportedMessage(pod, cluster);

const unseen: SchedulingDiagnosis = {
  wait: { kind: 'unseen' },
  step: 12,
  remarks: [{ kind: 'no condition' }, { kind: 'scheduler name' }],
};

/**
 * The refusals that depend on rules that `kubectl describe` omits. Advice that ignored those rules would name
 * nodes that can't run the Pod.
 */
const hiddenRuleRefusals: readonly RefusalKind[] = [
  'excluded',
  'labels',
  'spread',
  'spreadLabel',
  'eitherAffinity',
  'affinity',
  'antiAffinity',
  'avoided',
  'devices',
];

const hasHiddenRules = (message: string): boolean =>
  parseMessage(message)?.rows.some(({ reasons }) => hiddenRuleRefusals.includes(refusalOf(reasons[0]))) ??
  false;

/**
 * Diagnoses a DaemonSet's Pod from the scheduler's message alone, because `kubectl describe` omits the
 * affinity that names its node.
 */
function diagnoseTiedPod(reported: string | undefined): SchedulingDiagnosis {
  const diagnosis = reported ? diagnoseFromMessage(reported) : withoutDetails;
  return { ...diagnosis, remarks: [...(diagnosis.remarks ?? []), { kind: 'tied to a node' }] };
}

const withoutVolumes = (pod: ReadonlyPod): ReadonlyPod => withSpec(pod, (spec) => delete spec.volumes);

/**
 * Diagnoses a Pod that the scheduler refused, if the message is missing. `kubectl describe` omits events when
 * it describes several Pods.
 */
async function diagnoseWithoutMessage(run: DryRun, whole: ReadonlyPod): Promise<SchedulingDiagnosis> {
  const pod = lacksVolumes(run.cluster, whole) ? withoutVolumes(whole) : whole;
  const attempt = await run.attempt(pod);
  return attempt.feasible.length === 0
    ? diagnoseNoFit(run, pod, attempt)
    : { wait: { kind: 'unexplained' }, step: 13 };
}

const withoutDetails: SchedulingDiagnosis = { wait: { kind: 'no message' }, step: 13 };

const obstaclesOf = (run: DryRun, pod: ReadonlyPod) =>
  run.findObstacles(
    pod,
    run.nodes.map(({ name }) => name),
  );

async function diagnoseNoFit(
  run: DryRun,
  pod: ReadonlyPod,
  attempt: SchedulingAttempt,
): Promise<SchedulingDiagnosis> {
  const obstacles = await obstaclesOf(run, pod);
  const rows = buildReasonRows(run, pod, attempt, obstacles);
  const suggestions = await suggest(run, pod, obstacles);
  const remarks = attempt.isRejected ? claimRemarks(pod, run.cluster) : await preemptionRemarks(run, pod);
  if (suggestions.length === 0)
    remarks.push(
      findDistantVolumes(pod, run.cluster) ?? {
        kind: 'no usual fix',
        quote: attempt.isRejected ? attempt.message : undefined,
      },
    );
  // Take the main reason from the nodes that have the labels that the Pod asks for, if there are any.
  const isWanted = (name: string): boolean =>
    !obstacles.get(name)?.some((reason) => refusalOf(reason) === 'labels');
  const closest = rows.findLast(({ nodes }) => nodes.some(({ name }) => isWanted(name))) ?? rows.at(-1);
  return {
    wait: { kind: 'no fit', nodeCount: run.nodes.length, reasons: closest?.reasons ?? [] },
    step: 13,
    message: attempt.message,
    remarks,
    rows,
    suggestions,
    needsPodEdit: suggestions.some(({ change }) => change.pod !== pod),
  };
}

/**
 * Whether a predicted preemption is reliable. It isn't if priorities or the preemption policy are unknown, as
 * with `kubectl describe`, or if the real scheduler has already ruled it out.
 */
const isPreemptionCertain = (
  cluster: ClusterExport,
  pod: ReadonlyPod,
  victims: readonly ReadonlyPod[],
): boolean =>
  [pod, ...victims].every((each) => !cluster.sources.has(objectKey(each))) &&
  victims.every(({ spec }) => spec.priority !== undefined || !spec.priorityClassName) &&
  !hasTriedPreemption(reportedMessage(pod, cluster));

async function preemptionRemarks(run: DryRun, pod: ReadonlyPod): Promise<Remark[]> {
  const eviction = await run.simulatePreemption(pod);
  if (eviction && isPreemptionCertain(run.cluster, pod, eviction.victims))
    return [{ kind: 'can evict', node: eviction.node, pods: eviction.victims }];
  const nominated = run.nodes.find(({ name }) => name === pod.status?.nominatedNodeName);
  const leaving = nominated?.pods.filter(({ metadata }) => metadata.deletionTimestamp) ?? [];
  return nominated && leaving.length > 0
    ? [{ kind: 'making room', node: nominated.name, pods: leaving }]
    : [];
}

function diagnoseFromMessage(message: string): SchedulingDiagnosis {
  const parsed = parseMessage(message);
  const { rows = [], nodeCount } = parsed ?? {};
  const surplus = nodeCount === undefined ? 0 : rows.reduce((sum, row) => sum + row.count, 0) - nodeCount;
  const reasons = rows.at(-1)?.reasons ?? [message];
  const wait: SchedulingWait = parsed ? { kind: 'no fit', nodeCount, reasons } : { kind: 'refused', reasons };
  const claim: Remark[] = !parsed && refusalOf(message) === 'claim' ? [{ kind: 'needs its volume' }] : [];
  return {
    wait: nodeCount === 0 ? { kind: 'no nodes' } : wait,
    step: 13,
    rows: rows.map(reportedRow),
    remarks: [...claim, { kind: 'from message', surplus, quote: message }],
  };
}

const invalidPreference = (quote: string): SchedulingDiagnosis => ({
  wait: { kind: 'invalid preference' },
  step: 14,
  remarks: [{ kind: 'invalid preference', quote }],
  needsPodEdit: true,
});

const fits = ({ feasible: nodes }: SchedulingAttempt, reported: string | undefined): SchedulingDiagnosis =>
  reported
    ? { wait: { kind: 'fits now', nodes }, step: 13, doubts: [{ kind: 'disagreement', quote: reported }] }
    : { wait: { kind: 'fits', nodes }, step: 12, remarks: [{ kind: 'scheduler down' }] };

function waitingForVolume(cluster: ClusterExport, pod: ReadonlyPod): SchedulingDiagnosis | undefined {
  const { claim, storageClass } =
    claimsOf(pod, cluster).find(
      (each) => !each.claim?.spec?.volumeName && each.claim?.metadata.annotations?.[selectedNode],
    ) ?? {};
  if (!claim) return undefined;
  const node = claim.metadata.annotations?.[selectedNode];
  const quote = cluster.eventsOf(claim).at(-1)?.message;
  return {
    wait: { kind: 'new volume' },
    step: 15,
    remarks: [{ kind: 'provisioning', claim, node, provisioner: storageClass?.provisioner, quote }],
  };
}

const suggestAfter = async (run: DryRun, pod: ReadonlyPod, fix: SchedulingFix) =>
  run.cluster.lacks('nodes') ? [] : suggest(run, pod, await obstaclesOf(run, pod), fix);

async function diagnoseGated(run: DryRun, pod: ReadonlyPod): Promise<SchedulingDiagnosis> {
  return {
    wait: { kind: 'gated' },
    step: 13,
    remarks: [{ kind: 'gates' }],
    suggestions: await suggestAfter(
      run,
      withSpec(pod, (spec) => delete spec.schedulingGates),
      { kind: 'gates', text: `remove ${describeSchedulingGates(pod)}` },
    ),
  };
}

async function diagnoseOtherScheduler(run: DryRun, pod: ReadonlyPod): Promise<SchedulingDiagnosis> {
  const changed = withSpec(pod, (spec) => (spec.schedulerName = DEFAULT_SCHEDULER));
  return {
    wait: { kind: 'other scheduler' },
    step: 12,
    remarks: [{ kind: 'unknown scheduler' }],
    suggestions: await suggestAfter(run, changed, { kind: 'scheduler', text: 'use the default scheduler' }),
  };
}
