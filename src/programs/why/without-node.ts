/** The answer for a Pod that doesn't have a node yet. */
import { objectKey } from '../../engine/api/object.ts';
import { selectedNode } from '../../engine/plugin-api/scheduling/persistent-volumes.ts';
import type { ReadonlyPod } from '../../engine/plugin-api/scheduling/readonly-pod.ts';
import type { Answer, Note } from './answer.ts';
import { type Cause, cause } from './causes/cause.ts';
import { type Fix, withSpec } from './changes/fix.ts';
import { suggest } from './changes/suggest.ts';
import { claimNotes, claimsOf, distantVolumes } from './claims.ts';
import type { ClusterExport } from './cluster-export.ts';
import type { Attempt, DryRun } from './dry-run.ts';
import { gapsOf, hasUnknownScheduler, lacksVolumes } from './gaps.ts';
import { conditionOf, controllerOf, DEFAULT_SCHEDULER, isTiedToNode, schedulerNameOf } from './pods.ts';
import { type Refusal, reasonSummary, refusalOf } from './reasons.ts';
import { agree, isFromKarpenter, parseMessage, reportedMessage } from './reported.ts';
import { rowsOf } from './rows.ts';
import { code, count, kubectl, named, podName, podNames, someNode } from './words.ts';

/** The events of Cluster Autoscaler and Karpenter. */
const autoscalerEvents: ReadonlyMap<string, string> = new Map([
  ['TriggeredScaleUp', 'An autoscaler is adding a node for this Pod, so you may just need to wait.'],
  ['Nominated', 'An autoscaler has picked a node for this Pod, so you may just need to wait.'],
  ['NotTriggerScaleUp', "Your autoscaler won't add a node for this Pod."],
  ['FailedScaleUp', 'Your autoscaler tried to add a node, but failed.'],
]);

export async function withoutNode(run: DryRun, exported: ReadonlyPod): Promise<Answer> {
  const pod = withPriority(run.cluster, exported);
  const gaps = gapsOf(run, pod);
  const answer = await diagnose(
    run,
    withSpec(pod, (spec) => delete spec.resourceClaims),
    gaps.length > 0,
  );
  const scaling = run.cluster.eventsOf(pod).flatMap((event) => {
    const { reason = '', message } = event;
    const isRefusal = reason === 'FailedScheduling' && isFromKarpenter(event);
    const text = isRefusal ? "Karpenter couldn't add a node for this Pod." : autoscalerEvents.get(reason);
    return text ? [{ text, quote: message }] : [];
  });
  return {
    ...answer,
    causes: causesOf(answer),
    notes: [...(answer.notes ?? []), ...scaling.slice(-1)],
    doubts: [...(answer.doubts ?? []), ...gaps],
  };
}

/** On another cluster, other nodes or volumes would do for all refusals but these. */
const onAnyCluster: readonly Refusal[] = ['conflict', 'claimInUse', 'disk'];

function causesOf({ notes = [], rows = [] }: Answer): Cause[] {
  const noted = notes.flatMap((note) => note.cause ?? []);
  const refusals = rows.map(({ reasons }) => refusalOf(reasons[0]));
  const kind = refusals.some((each) => onAnyCluster.includes(each)) ? 'no fit anywhere' : 'no fit';
  return noted.length > 0 ? noted : refusals.map((value) => cause(kind, { value }));
}

/** A manifest that hasn't been through admission only has the name of its priority class. */
function withPriority(cluster: ClusterExport, pod: ReadonlyPod): ReadonlyPod {
  const { priority, priorityClassName: name } = pod.spec;
  const found = cluster
    .list('priorityclasses')
    .find(({ metadata, globalDefault }) => (name ? metadata.name === name : globalDefault));
  if (priority !== undefined || !found) return pod;
  return withSpec(pod, (spec) =>
    Object.assign(spec, { priority: found.value, preemptionPolicy: found.preemptionPolicy }),
  );
}

async function diagnose(run: DryRun, pod: ReadonlyPod, hasGaps: boolean): Promise<Answer> {
  const { cluster } = run;
  const reported = reportedMessage(pod, cluster);
  if (pod.spec.schedulingGates?.length) return gated(run, pod);
  if (!reported && hasUnknownScheduler(run, pod)) return otherScheduler(run, pod);
  if (cluster.sources.get(objectKey(pod)) === 'message')
    return reported ? fromMessage(podName(pod), reported) : withoutDetails(pod);
  const name = code(pod.metadata.name);
  const attempt = await run.attempt(pod);
  const differs = reported !== undefined && !agree(attempt.message, reported);
  const isDescribed = cluster.sources.has(objectKey(pod));
  if (isUnseen(cluster, pod) && (isDescribed || cluster.lacks('nodes')))
    return { ...unseen(pod), ...(cluster.lacks('nodes') && { message: attempt.message }) };
  if (isDescribed && isTiedToNode(pod) && (differs || !reported)) return tiedToNode(pod, reported);
  if (isDescribed && differs && hasHiddenRules(reported)) return fromMessage(name, reported);
  if (cluster.lacks('nodes') && !reported)
    return {
      headline: `${name} doesn't have a node, and there are no nodes in the export.`,
      summary: 'No nodes in the export',
      step: 13,
      message: attempt.message,
    };
  if (cluster.lacks('nodes') && differs) return fromMessage(name, reported);
  if (!reported && conditionOf(pod, 'PodScheduled')?.status === 'False') return withoutMessage(run, pod);
  if (differs && lacksVolumes(cluster, pod)) {
    // If the volumes aren't the problem, the rest of the export still explains it.
    const bare = withoutVolumes(pod);
    const second = await run.attempt(bare);
    return second.feasible.length === 0 && agree(second.message, reported)
      ? unfit(run, bare, second)
      : fromMessage(name, reported);
  }
  if (attempt.feasible.length === 0)
    return { ...(await unfit(run, pod, attempt)), doubts: differs ? [disagreement(pod, reported)] : [] };
  const binding = waitingForVolume(cluster, pod);
  if (binding) return binding;
  if (!reported || !hasGaps) return fits(pod, attempt, reported);
  const text = `Going by the export alone, the Pod would fit on ${someNode(attempt.feasible)}. Either the cluster has changed, or the cause isn't in the export.`;
  return { ...fromMessage(name, reported), doubts: [{ text }] };
}

/** A scheduler sets the `PodScheduled` condition after each failed attempt, and it stays when the events expire. */
const isUnseen = (cluster: ClusterExport, pod: ReadonlyPod): boolean =>
  pod.status?.phase === 'Pending' && !conditionOf(pod, 'PodScheduled') && !reportedMessage(pod, cluster);

const unseen = (pod: ReadonlyPod): Answer => ({
  headline: `No scheduler seems to have looked at ${code(pod.metadata.name)}.`,
  summary: 'Waiting for the scheduler',
  step: 12,
  notes: [
    {
      text: "The Pod has no `PodScheduled` condition and no event from a scheduler. If it's more than a few seconds old, the scheduler may be down. Its lease should have a recent `renewTime`:",
      command: 'kubectl get lease kube-scheduler -n kube-system -o yaml',
    },
    {
      text: "Or `schedulerName` may name a scheduler that isn't running:",
      command: `${kubectl('get pod', pod)} -o jsonpath={.spec.schedulerName}`,
    },
  ],
});

/** Rules that `kubectl describe` leaves out. Advice that ignored them would name nodes that can't run the Pod. */
const hidden: readonly Refusal[] = [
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
  parseMessage(message)?.rows.some(({ reasons }) => hidden.includes(refusalOf(reasons[0]))) ?? false;

/** A DaemonSet's Pod names its node in an affinity, which `kubectl describe` leaves out. */
function tiedToNode(pod: ReadonlyPod, reported: string | undefined): Answer {
  const name = code(pod.metadata.name);
  const answer = reported ? fromMessage(name, reported) : withoutDetails(pod);
  const text = `${name} belongs to one node, so room on the others wouldn't help. The description doesn't say which node that is.`;
  return { ...answer, notes: [...(answer.notes ?? []), { text }] };
}

const withoutVolumes = (pod: ReadonlyPod): ReadonlyPod => withSpec(pod, (spec) => delete spec.volumes);

/** The scheduler has said no, but not why. `kubectl describe` leaves out events if it describes several Pods. */
async function withoutMessage(run: DryRun, whole: ReadonlyPod): Promise<Answer> {
  const pod = lacksVolumes(run.cluster, whole) ? withoutVolumes(whole) : whole;
  const attempt = await run.attempt(pod);
  if (attempt.feasible.length === 0) return unfit(run, pod, attempt);
  return {
    headline: `The scheduler couldn't place ${code(pod.metadata.name)}, but the export doesn't show why.`,
    summary: 'Needs more information',
    step: 13,
  };
}

const withoutDetails = (pod: ReadonlyPod): Answer => ({
  headline: `The text has no message from the scheduler about ${podName(pod)}.`,
  summary: 'Needs more information',
  step: 13,
});

function noNodeCanRun(nodeCount: number | undefined, name: string): string {
  if (nodeCount === undefined) return `None of your nodes can run ${name}.`;
  if (nodeCount === 0) return `Your cluster has no nodes to run ${name}.`;
  if (nodeCount === 1) return `Your only node can't run ${name}.`;
  return `${nodeCount === 2 ? 'Neither' : 'None'} of your ${count(nodeCount, 'node')} can run ${name}.`;
}

const obstaclesOf = (run: DryRun, pod: ReadonlyPod) =>
  run.obstacles(
    pod,
    run.nodes.map(({ name }) => name),
  );

async function unfit(run: DryRun, pod: ReadonlyPod, attempt: Attempt): Promise<Answer> {
  const obstacles = await obstaclesOf(run, pod);
  const rows = rowsOf(run, pod, attempt, obstacles);
  const suggestions = await suggest(run, pod, obstacles);
  const notes = attempt.isRejected ? claimNotes(pod, run.cluster) : await preemptionNotes(run, pod);
  if (suggestions.length === 0)
    notes.push(
      distantVolumes(pod, run.cluster) ?? {
        text: 'None of the usual fixes would get the Pod scheduled.',
        quote: attempt.isRejected ? attempt.message : undefined,
      },
    );
  // Nodes that the Pod doesn't ask for aren't the news, unless it's all of them.
  const isWanted = (name: string): boolean =>
    !obstacles.get(name)?.some((reason) => refusalOf(reason) === 'labels');
  const closest = rows.findLast(({ nodes }) => nodes.some(({ name }) => isWanted(name))) ?? rows.at(-1);
  return {
    headline: noNodeCanRun(run.nodes.length, code(pod.metadata.name)),
    summary: reasonSummary(closest?.reasons ?? []),
    step: 13,
    message: attempt.message,
    notes,
    rows,
    suggestions,
    whereToEdit: suggestions.some(({ change }) => change.pod !== pod) ? whereToEdit(pod) : undefined,
  };
}

/** Most of a Pod's spec can't be changed after it's created. */
function whereToEdit(pod: ReadonlyPod): string {
  const { kind, name = '' } = controllerOf(pod) ?? {};
  const suffix = `-${pod.metadata.labels?.['pod-template-hash']}`;
  if (!kind) return 'To change the Pod, delete it and create it again from an edited manifest.';
  if (kind === 'Job') return `To change the Pod, create the Job ${code(name)} again from an edited manifest.`;
  if (kind === 'ReplicaSet' && name.endsWith(suffix))
    return `To change the Pod, edit the Deployment ${code(name.slice(0, -suffix.length))}.`;
  return `To change the Pod, edit the ${kind} ${code(name)}, and then delete the Pod.`;
}

/**
 * `kubectl describe` shows neither a Pod's preemption policy nor the priorities of a node's Pods. And a scheduler that
 * mentions preemption in its message has tried it without success.
 */
const isCertain = (cluster: ClusterExport, pod: ReadonlyPod, victims: readonly ReadonlyPod[]): boolean =>
  [pod, ...victims].every((each) => !cluster.sources.has(objectKey(each))) &&
  victims.every(({ spec }) => spec.priority !== undefined || !spec.priorityClassName) &&
  !/preemption: (?:0\/|not eligible due to preemptionPolicy)/.test(reportedMessage(pod, cluster) ?? '');

async function preemptionNotes(run: DryRun, pod: ReadonlyPod): Promise<Note[]> {
  const eviction = await run.preemption(pod);
  if (eviction && isCertain(run.cluster, pod, eviction.victims)) {
    const victims = `${podNames(eviction.victims, pod)} from ${code(eviction.node)}`;
    return [
      {
        text: `You may just need to wait. The scheduler can make room by evicting Pods with a lower priority, such as ${victims}.`,
      },
    ];
  }
  const nominated = run.nodes.find(({ name }) => name === pod.status?.nominatedNodeName);
  const leaving = nominated?.pods.filter(({ metadata }) => metadata.deletionTimestamp) ?? [];
  if (leaving.length === 0) return [];
  return [
    {
      text: `The scheduler is making room on ${code(nominated?.name)}, and is waiting for ${podNames(leaving, pod)} to shut down.`,
    },
  ];
}

function fromMessage(name: string, message: string): Answer {
  const parsed = parseMessage(message);
  const { rows = [], nodeCount } = parsed ?? {};
  const surplus = nodeCount === undefined ? 0 : rows.reduce((sum, row) => sum + row.count, 0) - nodeCount;
  const remark =
    surplus > 0 ? ', which counts some nodes more than once' : ", which doesn't give a reason for every node";
  const text = `This answer comes from your scheduler's last message${surplus === 0 ? '' : remark}.`;
  const claim =
    !parsed && refusalOf(message) === 'claim' ? [{ text: "The Pod can't run until it has its volume." }] : [];
  return {
    headline: parsed ? noNodeCanRun(nodeCount, name) : `The scheduler couldn't place ${name}.`,
    summary: nodeCount === 0 ? 'No nodes' : reasonSummary(rows.at(-1)?.reasons ?? [message]),
    step: 13,
    rows,
    notes: [...claim, { text, quote: message }],
  };
}

const disagreement = (pod: ReadonlyPod, quote: string): Note => ({
  text: "Your scheduler's last message says something else. The cluster may have changed since then, or your scheduler may have other rules. Check for a newer message:",
  quote,
  command: kubectl('describe pod', pod),
});

function fits(pod: ReadonlyPod, { feasible }: Attempt, reported: string | undefined): Answer {
  const headline = `${code(pod.metadata.name)} fits on ${someNode(feasible)}, but hasn't been scheduled.`;
  if (reported)
    return {
      headline,
      summary: 'Fits, but not scheduled yet',
      step: 13,
      doubts: [disagreement(pod, reported)],
    };
  const text =
    "There's no sign that the scheduler has seen it. If the Pod is more than a few seconds old, check that the scheduler is running. Its lease should have a recent `renewTime`:";
  return {
    headline,
    summary: 'Waiting for the scheduler',
    step: 12,
    notes: [{ text, command: 'kubectl get lease kube-scheduler -n kube-system -o yaml' }],
  };
}

function waitingForVolume(cluster: ClusterExport, pod: ReadonlyPod): Answer | undefined {
  const { claim, storageClass } =
    claimsOf(pod, cluster).find(
      (each) => !each.claim?.spec?.volumeName && each.claim?.metadata.annotations?.[selectedNode],
    ) ?? {};
  if (!claim) return undefined;
  const text = `The scheduler has picked ${code(claim.metadata.annotations?.[selectedNode])}, but ${code(storageClass?.provisioner)} hasn't created a volume for the claim ${code(claim.metadata.name)} yet.`;
  return {
    headline: `${code(pod.metadata.name)} is waiting for a new volume.`,
    summary: 'Waiting for a volume',
    step: 15,
    notes: [
      { text, quote: cluster.eventsOf(claim).at(-1)?.message, command: kubectl('describe pvc', claim) },
    ],
  };
}

const suggestAfter = async (run: DryRun, pod: ReadonlyPod, fix: Fix) =>
  run.cluster.lacks('nodes') ? [] : suggest(run, pod, await obstaclesOf(run, pod), fix);

async function gated(run: DryRun, pod: ReadonlyPod): Promise<Answer> {
  const gates = named('scheduling gate', pod.spec.schedulingGates?.map(({ name }) => name) ?? []);
  return {
    headline: `${code(pod.metadata.name)} is held back by ${gates}.`,
    summary: 'Held back by a scheduling gate',
    step: 13,
    notes: [
      {
        text: "The scheduler ignores a Pod until all of its gates are gone. Usually, the controller that added a gate removes it when it's the Pod's turn.",
        cause: cause('scheduling gate'),
      },
    ],
    suggestions: await suggestAfter(
      run,
      withSpec(pod, (spec) => delete spec.schedulingGates),
      { kind: 'gates', text: `remove ${gates}` },
    ),
  };
}

async function otherScheduler(run: DryRun, pod: ReadonlyPod): Promise<Answer> {
  const changed = withSpec(pod, (spec) => (spec.schedulerName = DEFAULT_SCHEDULER));
  return {
    headline: `${code(pod.metadata.name)} is waiting for a scheduler called ${code(schedulerNameOf(pod))}.`,
    summary: 'Waiting for another scheduler',
    step: 12,
    notes: [
      {
        text: "There's no sign that this scheduler has seen the Pod. Check that it's running, and that `schedulerName` is spelled correctly.",
        cause: cause('other scheduler', { value: schedulerNameOf(pod) }),
      },
    ],
    suggestions: await suggestAfter(run, changed, { kind: 'scheduler', text: 'use the default scheduler' }),
  };
}
