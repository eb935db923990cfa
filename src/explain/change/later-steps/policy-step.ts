/** Compares what the policies saw and decided in an edited run and in the original (step 9). */

import { deepEqual } from '@one-pod/simulator/api/object.ts';
import type { KubeObject, Pod } from '#engine';
import type { PodLife } from '../../questions/pod-life.ts';
import { warnedLevelOf, warningsOf } from '../../questions/requests.ts';
import { ofKind } from '../../questions/run.ts';
import { objectsOf } from '../../questions/versions.ts';
import { describeDecision, type PolicyEvaluation } from '../policy-reads.ts';
import { describeRejection } from './api-server-steps.ts';
import type { StepComparison } from './difference.ts';

/** Whether a request that passed validation was then stopped by admission, and not by a failure of etcd. */
const isStoppedByPolicy = ({ request }: PodLife): boolean =>
  (ofKind(request, 'response.sent')[0]?.data.status ?? 500) < 500 ||
  ofKind(request, 'admission.failed').length > 0;

/** What a policy does if it objects to a Pod, but lets it through. */
const lenientActions: Readonly<Record<string, string>> = {
  warned: 'warns',
  audited: 'audits',
  ignored: 'fails',
};

const evaluationsOf = ({ request }: PodLife): PolicyEvaluation[] =>
  ofKind(request, 'policy.evaluated').map(({ data }) => data);

const policySpecOf = ({ run }: PodLife, name: string): unknown =>
  objectsOf<KubeObject & { spec?: unknown }>(run, 'ValidatingAdmissionPolicy').find(
    ({ metadata }) => metadata.name === name,
  )?.spec;

export const comparePolicies: StepComparison = (edited, original) => {
  const rejection =
    isStoppedByPolicy(edited) && describeRejection(edited, 'policy', 'A rule rejects the Pod');
  if (rejection) {
    const denial = evaluationsOf(edited).find(({ result }) => result === 'denied');
    const note = denial && describeEvaluation(denial, edited);
    return { ...rejection, detail: note, note };
  }
  const [objection, before] = [edited, original].map((life) =>
    evaluationsOf(life).find(({ result }) => lenientActions[result]),
  );
  if (!objection || objection.result === before?.result)
    return comparePodSecurity(edited, original) ?? compareApprovals(edited, original);
  const title = `Your policy ${lenientActions[objection.result]}`;
  return {
    title,
    summary: `${title}, but lets ${edited.name} through.`,
    note: describeEvaluation(objection, edited),
    outlined: [objection.policy],
    isFromRule: true,
  };
};

const comparePodSecurity: StepComparison = (edited, original) => {
  const [level, before] = [edited, original].map(({ request }) => warnedLevelOf(warningsOf(request)));
  if (!level || level === before) return undefined;
  return {
    title: 'PodSecurity warns',
    summary: `PodSecurity allows ${edited.name}, but warns that it would fail “${level}”.`,
    outlined: ['PodSecurity'],
  };
};

/** Reports a policy that allows the Pod, if the policy or what it read differs from the original. */
const compareApprovals: StepComparison = (edited, original) => {
  const before = evaluationsOf(original);
  const isNew = (evaluation: PolicyEvaluation): boolean =>
    before.length > 0 &&
    !(
      deepEqual(policySpecOf(edited, evaluation.policy), policySpecOf(original, evaluation.policy)) &&
      before.some((each) => deepEqual(each.reads, evaluation.reads))
    );
  const approval = evaluationsOf(edited).find(
    (each) => each.result === 'allowed' && policySpecOf(edited, each.policy) && isNew(each),
  );
  return (
    approval && {
      title: 'Your policy allows it',
      summary: describeReads(approval, edited),
      detail: describeUntaggedImage(approval, edited),
      note: describeEvaluation(approval, edited),
      outlined: [approval.policy],
      isFromRule: true,
    }
  );
};

const describeEvaluation = (evaluation: PolicyEvaluation, life: PodLife): string =>
  `${describeReads(evaluation, life)} ${describeUntaggedImage(evaluation, life) ?? ''}`.trim();

function describeReads(evaluation: PolicyEvaluation, { request }: PodLife): string {
  const pod = ofKind(request, 'object.defaulted', 'admission.mutated').at(-1)?.data.object as Pod | undefined;
  return `Your policy ${describeDecision(evaluation, 'the Pod', pod?.spec)}.`;
}

/** Points out that an image that the policy read has no tag. */
function describeUntaggedImage(evaluation: PolicyEvaluation, life: PodLife): string | undefined {
  const untagged = evaluation.reads?.find(
    ({ path, value }) => path.at(-1) === 'image' && value && !/:[^/]*$/.test(value),
  )?.value;
  const isUsed = life.containers.some(({ spec, created }) => spec.image === untagged && created);
  return isUsed ? `That image has no tag, so ${life.node} runs ${untagged}:latest.` : undefined;
}
