/**
 * Checks step 9's goals. For `twoPods` and `day`, the policy must reject the sample objects in `UNWANTED`, and
 * admit all others.
 */
import type { Admission } from '../../../../../explain/questions/admission.ts';
import { isRefusal } from '../../../../../explain/questions/rule-verdicts.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import {
  type AdmissionsByTitle,
  type BookObjects,
  DAY_PODS,
  type Judgment,
  judgeGoal,
} from '../admission/book-objects.ts';

export const twoPods: BookObjects = { titles: ['Pod nginx', 'Pod risky'], digest: 'e9894b4d' };
export const day: BookObjects = {
  titles: [...DAY_PODS, 'Deployment agent', 'Deployment shop'],
  digest: 'dcc4a0ff',
};

const UNWANTED = ['Pod risky', 'Pod two-containers', 'Pod init-container', 'Deployment agent'];

export function judge(
  requests: AdmissionsByTitle,
  { events }: Run,
): Record<'label' | 'twoPods' | 'day', Judgment> {
  const policyMentions = (pattern: RegExp): boolean =>
    ofKind(events, 'manifest.sent').some(
      ({ data }) => data.purpose === 'policy' && pattern.test(JSON.stringify(data.object)),
    );
  const isTrying = policyMentions(/\.\??(?:privileged|initContainers)/);
  const reads = ofKind(events, 'policy.evaluated').flatMap(({ data }) => data.reads ?? []);
  const judgeTwoPods = (): Judgment => {
    if (!requests.has('Pod risky') && policyMentions(/initContainers/)) {
      const nginx = requests.get('Pod nginx');
      const mistake = nginx && describeMistake(nginx, 'Pod nginx');
      return { isMet: false, hint: mistake ?? 'To test your rule, switch on “send risky”.' };
    }
    const judgment = judgeGoal(requests, twoPods, isTrying, describeMistake);
    return judgment.isMet && !reads.some(({ path }) => path.includes('containers'))
      ? { isMet: false, hint: 'risky is out, but you’ve opened a new gap: no rule reads spec.containers.' }
      : judgment;
  };
  const isTryingDay =
    policyMentions(/\.\??privileged/) && ![...requests.values()].some(isDeniedForOtherFields);
  return {
    label: judgeLabelRule(requests.get('Pod nginx')),
    twoPods: judgeTwoPods(),
    day: judgeGoal(requests, day, isTryingDay, describeMistake),
  };
}

/** Checks that a policy reads nginx's label `run`, and admits nginx. */
function judgeLabelRule(nginx: Admission | undefined): Judgment {
  if (!nginx) return { isMet: false };
  const hint = describeMistake(nginx, 'Pod nginx');
  const readsLabel = nginx.verdicts.some(({ reads = [] }) =>
    reads.some(({ path }) => path.join('.') === 'object.metadata.labels.run'),
  );
  return { isMet: readsLabel && !hint, hint };
}

/** Whether the reader has a rule about something else, such as labels, and so has left the workbench's goal. */
const isDeniedForOtherFields = (admission: Admission): boolean =>
  (admission.dependent ?? admission).verdicts.some(
    ({ result, reads = [] }) =>
      result === 'denied' &&
      reads.some(({ path }) => path[0] === 'object') &&
      !reads.some(({ path }) => path.includes('securityContext')),
  );

function describeMistake(admission: Admission, title: string): string | undefined {
  const { verdicts, namespace } = admission.dependent ?? admission;
  const refusal = verdicts.find((each) => isRefusal(each) || each.result === 'not tested');
  if (!refusal)
    return UNWANTED.includes(title) ? `${title} still gets in. Which fields does your rule read?` : undefined;
  if (refusal.result === 'failed' && refusal.missingKey)
    return `${title} has no ${refusal.missingKey}, so your rule fails. Ask has() before you read that field.`;
  if (refusal.result === 'failed') return `Your rule has an error for ${title}.`;
  if (!refusal.expression)
    return `${title} was rejected by ${refusal.by}. This goal needs a policy to decide.`;
  if (UNWANTED.includes(title)) return undefined;
  return namespace === 'kube-system'
    ? 'The network plugin has to get in. Your rule can read request.namespace.'
    : `Your rule rejects ${title}, too. The expression has to be true for it.`;
}
