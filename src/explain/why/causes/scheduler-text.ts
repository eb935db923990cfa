/** The sentences about an unscheduled Pod and its PersistentVolumeClaims. */

import { controllerOf } from '@one-pod/simulator/api/object.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { code, count, formatList, formatNamed } from '../../words.ts';
import type { AnswerNote } from '../answer.ts';
import { formatRequirement, kubectl, podName, podNames, someNode } from '../format.ts';
import { schedulerNameOf } from '../pods.ts';
import { refusalTitle } from './node-text.ts';
import type { ClaimProblem, Remark, SchedulingWait } from './unscheduled.ts';

/**
 * Returns the headline and title for an unscheduled Pod. `isPartial` means that the Pod is only known from
 * pasted events or scheduler messages, which may not name it.
 */
export function describeWait(
  wait: SchedulingWait,
  pod: ReadonlyPod,
  isPartial: boolean,
): readonly [headline: string, title: string] {
  const name = isPartial ? podName(pod) : code(pod.metadata.name);
  const [unseen, unclear] = ['Waiting for the scheduler', 'Needs more information'];
  switch (wait.kind) {
    case 'gated':
      return [`${name} is held back by ${describeSchedulingGates(pod)}.`, 'Held back by a scheduling gate'];
    case 'other scheduler':
      return [
        `${name} is waiting for a scheduler called ${code(schedulerNameOf(pod))}.`,
        'Waiting for another scheduler',
      ];
    case 'invalid preference':
      return [
        `The scheduler can't place ${name}, because its preferred node affinity has an invalid value.`,
        'Invalid value in a preferred node affinity',
      ];
    case 'plugin failed':
      return [
        `The scheduler can't place ${name}, because its plugin ${code(wait.plugin)} failed.`,
        'A scheduler plugin failed',
      ];
    case 'unseen':
      return [`No scheduler seems to have looked at ${name}.`, unseen];
    case 'no nodes exported':
      return [`${name} doesn't have a node, and there are no nodes in the export.`, 'No nodes in the export'];
    case 'no message':
      return [`The text has no message from the scheduler about ${podName(pod)}.`, unclear];
    case 'unexplained':
      return [`The scheduler couldn't place ${name}, but the export doesn't show why.`, unclear];
    case 'no nodes':
      return [noNodeCanRun(0, name), 'No nodes'];
    case 'no fit':
      return [noNodeCanRun(wait.nodeCount, name), refusalTitle(wait.reasons)];
    case 'refused':
      return [`The scheduler couldn't place ${name}.`, refusalTitle(wait.reasons)];
    case 'fits':
    case 'fits now':
      return [
        `${name} fits on ${someNode(wait.nodes)}, but hasn't been scheduled.`,
        wait.kind === 'fits' ? unseen : 'Fits, but not scheduled yet',
      ];
    case 'new volume':
      return [`${name} is waiting for a new volume.`, 'Waiting for a volume'];
  }
}

export const describeSchedulingGates = ({ spec }: ReadonlyPod): string =>
  formatNamed('scheduling gate', spec.schedulingGates?.map(({ name }) => name) ?? []);

function noNodeCanRun(nodeCount: number | undefined, name: string): string {
  if (nodeCount === undefined) return `None of your nodes can run ${name}.`;
  if (nodeCount === 0) return `Your cluster has no nodes to run ${name}.`;
  if (nodeCount === 1) return `Your only node can't run ${name}.`;
  return `${nodeCount === 2 ? 'Neither' : 'None'} of your ${count(nodeCount, 'node')} can run ${name}.`;
}

export function noteOf(remark: Remark, pod: ReadonlyPod): AnswerNote {
  const { quote } = remark;
  const [text, command] = describeRemark(remark, pod);
  return { text, ...(quote !== undefined && { quote }), ...(command && { command }) };
}

const SHOW_LEASE = 'kubectl get lease kube-scheduler -n kube-system -o yaml';

function describeRemark(
  remark: Remark,
  pod: ReadonlyPod,
): readonly [text: string, command?: string | undefined] {
  switch (remark.kind) {
    case 'gates':
      return [
        "The scheduler ignores a Pod until all of its gates are gone. Usually, the controller that added a gate removes it when it's the Pod's turn.",
      ];
    case 'unknown scheduler':
      return [
        "There's no sign that this scheduler has seen the Pod. Check that it's running, and that `schedulerName` is spelled correctly.",
      ];
    case 'invalid preference':
      return [
        'The API server accepts this value, but the scheduler fails on it whenever more than one node fits the Pod. Use a valid label value. `Gt` and `Lt` need a whole number without a sign or a unit.',
      ];
    case 'plugin failed':
      return [
        'An error in a plugin ends the whole attempt, even if a node fits. The scheduler keeps retrying.',
      ];
    case 'no condition':
      return [
        "The Pod has no `PodScheduled` condition and no event from a scheduler. If it's more than a few seconds old, the scheduler may be down. Its lease should have a recent `renewTime`:",
        SHOW_LEASE,
      ];
    case 'scheduler name':
      return [
        "Or `schedulerName` may name a scheduler that isn't running:",
        `${kubectl('get pod', pod)} -o jsonpath={.spec.schedulerName}`,
      ];
    case 'scheduler down':
      return [
        "There's no sign that the scheduler has seen it. If the Pod is more than a few seconds old, check that the scheduler is running. Its lease should have a recent `renewTime`:",
        SHOW_LEASE,
      ];
    case 'tied to a node':
      return [
        `${code(pod.metadata.name)} belongs to one node, so room on the others wouldn't help. The description doesn't say which node that is.`,
      ];
    case 'from message': {
      const flaw =
        remark.surplus > 0
          ? ', which counts some nodes more than once'
          : ", which doesn't give a reason for every node";
      return [`This answer comes from your scheduler's last message${remark.surplus === 0 ? '' : flaw}.`];
    }
    case 'disagreement':
      return [
        "Your scheduler's last message says something else. The cluster may have changed since then, or your scheduler may have other rules. Check for a newer message:",
        kubectl('describe pod', pod),
      ];
    case 'would fit':
      return [
        `Going by the export alone, the Pod would fit on ${someNode(remark.nodes)}. Either the cluster has changed, or the cause isn't in the export.`,
      ];
    case 'no usual fix':
      return ['None of the usual fixes would get the Pod scheduled.'];
    case 'can evict':
      return [
        `You may just need to wait. The scheduler can make room by evicting Pods with a lower priority, such as ${podNames(remark.pods, pod)} from ${code(remark.node)}.`,
      ];
    case 'making room':
      return [
        `The scheduler is making room on ${code(remark.node)}, and is waiting for ${podNames(remark.pods, pod)} to shut down.`,
      ];
    case 'scaling up':
      return ['An autoscaler is adding a node for this Pod, so you may just need to wait.'];
    case 'node picked':
      return ['An autoscaler has picked a node for this Pod, so you may just need to wait.'];
    case 'no scale-up':
      return ["Your autoscaler won't add a node for this Pod."];
    case 'scale-up failed':
      return ['Your autoscaler tried to add a node, but failed.'];
    case 'karpenter failed':
      return ["Karpenter couldn't add a node for this Pod."];
    case 'needs its volume':
      return ["The Pod can't run until it has its volume."];
    case 'claim':
      return [
        `Its PersistentVolumeClaim ${code(remark.name)} ${describeClaimProblem(remark.problem)}.`,
        remark.claim && !remark.quote ? kubectl('describe pvc', remark.claim) : undefined,
      ];
    case 'provisioning':
      return [
        `The scheduler has picked ${code(remark.node)}, but ${code(remark.provisioner)} hasn't created a volume for the claim ${code(remark.claim.metadata.name)} yet.`,
        kubectl('describe pvc', remark.claim),
      ];
    case 'distant volumes': {
      const needs = remark.places.map(
        (place) => `${code(place.claim)} needs ${code(formatRequirement(place))}`,
      );
      return [
        `Its volumes are in different places: ${needs.join(', but ')}. No node can reach both, so one of them has to move.`,
      ];
    }
  }
}

/** Describes a claim's problem, as a phrase that follows the claim's name. */
function describeClaimProblem(problem: ClaimProblem): string {
  const missingPhrase = 'isLeftOut' in problem && problem.isLeftOut ? "isn't in the export" : "doesn't exist";
  switch (problem.kind) {
    case 'missing':
      return missingPhrase;
    case 'being deleted':
      return 'is being deleted';
    case 'missing volume':
      return `uses the volume ${code(problem.volume)}, which ${missingPhrase}`;
    case 'not bound':
      return `isn't bound to the volume ${code(problem.volume)} yet`;
    case 'no class':
      return "doesn't have a StorageClass, so nothing creates a volume for it";
    case 'no provisioner':
      return `has the StorageClass ${code(problem.storageClass)}, which doesn't create volumes`;
    case 'not provisioned':
      return `is waiting for ${code(problem.provisioner)} to create a volume`;
    case 'missing class': {
      const others = formatList(problem.others.map(code));
      return `asks for the StorageClass ${code(problem.storageClass)}, which ${missingPhrase}${others && `. The cluster has ${others}`}`;
    }
  }
}

/** Says how to change a Pod, by editing its owner or recreating it. Most of a Pod's spec is immutable. */
export function describeWhereToEdit(pod: ReadonlyPod): string {
  const { kind, name = '' } = controllerOf(pod) ?? {};
  const suffix = `-${pod.metadata.labels?.['pod-template-hash']}`;
  if (!kind) return 'To change the Pod, delete it and create it again from an edited manifest.';
  if (kind === 'Job') return `To change the Pod, create the Job ${code(name)} again from an edited manifest.`;
  if (kind === 'ReplicaSet' && name.endsWith(suffix))
    return `To change the Pod, edit the Deployment ${code(name.slice(0, -suffix.length))}.`;
  return `To change the Pod, edit the ${kind} ${code(name)}, and then delete the Pod.`;
}
