/** Compares what the policies saw and decided in an edited run and in the original (step 9). */
import type { KubeObject } from '#engine';
import { deepEqual } from '../../../../engine/api/object.ts';
import type { FieldRead } from '../../../../engine/apiserver/trace-events.ts';
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { ofKind } from '../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../explain/questions/versions.ts';
import { describeDecision, formatRead, formatReads, type PolicyEvaluation } from '../policy-reads.ts';
import { describeRejection, hookEditsOf } from './api-server-steps.ts';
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
    return { ...rejection, detail: rejection.detail ?? note, note };
  }
  const [objection, before] = [edited, original].map((life) =>
    evaluationsOf(life).find(({ result }) => lenientActions[result]),
  );
  if (!objection || objection.result === before?.result) return compareApprovals(edited, original);
  const title = `Your policy ${lenientActions[objection.result]}`;
  return {
    title,
    summary: `${title}, but lets ${edited.name} through.`,
    note: describeEvaluation(objection, edited),
    outlined: [objection.policy],
    isFromRule: true,
  };
};

/** Reports a policy that allows the Pod, if it reads a webhook's change, or differs from the original's policy. */
const compareApprovals: StepComparison = (edited, original) => {
  const before = evaluationsOf(original);
  const isNew = (evaluation: PolicyEvaluation): boolean =>
    before.length > 0 &&
    !(
      deepEqual(policySpecOf(edited, evaluation.policy), policySpecOf(original, evaluation.policy)) &&
      before.some((each) => deepEqual(each.reads, evaluation.reads))
    );
  const approval = evaluationsOf(edited).find(
    (each) =>
      each.result === 'allowed' &&
      policySpecOf(edited, each.policy) &&
      (isNew(each) || findMutatedRead(each, edited)),
  );
  return (
    approval && {
      title: 'Your policy allows it',
      summary: `Your policy ${describeDecision(approval, 'the Pod')}.`,
      detail: explainReads(approval, edited),
      note: describeEvaluation(approval, edited),
      outlined: [approval.policy],
      isFromRule: true,
    }
  );
};

const describeEvaluation = (evaluation: PolicyEvaluation, life: PodLife): string =>
  `Your policy ${describeDecision(evaluation, 'the Pod')}. ${explainReads(evaluation, life) ?? ''}`.trim();

/** Explains a value that the reader may not expect: one from their webhook, or an image without a tag. */
function explainReads(evaluation: PolicyEvaluation, life: PodLife): string | undefined {
  const mutated = findMutatedRead(evaluation, life);
  if (mutated)
    return `It sees ${formatReads(evaluation) === formatRead(mutated) ? 'that' : formatRead(mutated)} because of your webhook.`;
  const untagged = evaluation.reads?.find(
    ({ path, value }) => path.at(-1) === 'image' && value && !/:[^/]*$/.test(value),
  )?.value;
  const isUsed = life.containers.some(({ spec, created }) => spec.image === untagged && created);
  return isUsed ? `That image has no tag, so ${life.node} runs ${untagged}:latest.` : undefined;
}

/** Finds the last field that a policy read, and whose value a webhook had changed. */
function findMutatedRead({ reads = [] }: PolicyEvaluation, life: PodLife): FieldRead | undefined {
  const valueAt = (object: unknown, path: FieldRead['path']): unknown =>
    path.reduce<unknown>((value, key) => (value as Record<string, unknown> | undefined)?.[key], { object });
  return reads.findLast(({ path }) =>
    hookEditsOf(life).some(
      ({ data }) => !data.binding && !deepEqual(valueAt(data.before, path), valueAt(data.object, path)),
    ),
  );
}
