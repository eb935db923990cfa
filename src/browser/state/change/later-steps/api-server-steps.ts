/** Compares what the API server did with the Pod in an edited run and in the original (steps 5 to 10). */
import type { Pod } from '#engine';
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { type GateName, gatesOf } from '../../../../explain/questions/requests.ts';
import { ofKind } from '../../../../explain/questions/run.ts';
import { formatList } from '../../../../explain/words.ts';
import { describeApiError } from '../../../base/words/describe-api-error.ts';
import { except, quoteError, type StepComparison, type StepDifference } from './difference.ts';

function describeRejection(
  { request, name, first }: PodLife,
  gate: GateName,
  title: string,
): StepDifference | undefined {
  const [response] = ofKind(request, 'response.sent');
  if (first || !response || gatesOf(request).find(({ outcome }) => outcome === 'rejected')?.name !== gate)
    return undefined;
  const { status, message = '' } = response.data;
  const error = describeApiError(status, message, { verb: 'create', resource: 'pods' });
  const isAboutAccount = gate === 'authorization' && message.includes('User "system:serviceaccount:');
  return {
    title,
    summary: `${isAboutAccount ? 'The ServiceAccount ' : ''}${error}.`,
    // `describeApiError` leaves out a long reason, and then only has the status code.
    detail: error.endsWith(`answers ${status}`) ? quoteError(message) : undefined,
    verdict: `${name} is rejected.`,
    outlined: ['error', 'decision'],
    position: response.id,
  };
}

/** Whether a controller created the Pod. Steps 5 and 6 are only about the reader's own requests. */
const isFromController = ({ first }: PodLife): boolean => first?.metadata.ownerReferences !== undefined;

export const compareAuthentication: StepComparison = (edited, original) => {
  const [user, before] = [edited, original].map(
    ({ request }) => ofKind(request, 'request.authenticated')[0]?.data.user,
  );
  if (!user) return describeRejection(edited, 'authentication', 'You aren’t recognized');
  if (user === before || isFromController(edited)) return undefined;
  return {
    title: 'Another user sends it',
    summary: `The request for ${edited.name} comes from ${user} instead of ${before}.`,
    outlined: ['decision'],
    position: edited.request.at(-1)?.id,
  };
};

export const compareAuthorization: StepComparison = (edited, original) => {
  const [decision, before] = [edited, original].map(
    ({ request }) => ofKind(request, 'request.authorized')[0]?.data,
  );
  if (!decision?.allowed) return describeRejection(edited, 'authorization', 'The request isn’t allowed');
  if (decision.reason === before?.reason || isFromController(edited)) return undefined;
  return {
    title: 'Another rule allows it',
    summary: `The request for ${edited.name} is still allowed, but by another rule.`,
    outlined: ['decision'],
    position: edited.request.at(-1)?.id,
  };
};

const mutatorsOf = ({ request }: PodLife): string[] =>
  ofKind(request, 'admission.mutated').map(({ data }) => data.hook ?? data.plugin);

export const compareMutation: StepComparison = (edited, original) => {
  if (ofKind(edited.request, 'object.validated').length === 0)
    return describeRejection(edited, 'mutation', 'The Pod is rejected');
  const [added] = except(mutatorsOf(edited), mutatorsOf(original));
  const [idle] = except(mutatorsOf(original), mutatorsOf(edited));
  const mutator = added ?? idle;
  if (!mutator) return undefined;
  return {
    title: added ? 'The Pod gets another edit' : 'The Pod gets fewer edits',
    summary: `${mutator} ${added ? 'also' : 'no longer'} edits ${edited.name} before it’s stored.`,
    outlined: [mutator],
  };
};

/**
 * Lists the resource requests that defaulting copied from limits, such as `cpu: 1500m`. Includes the
 * defaulting that follows a webhook's change.
 */
function listCopiedLimits({ request }: PodLife): string[] {
  return ofKind(request, 'object.defaulted').flatMap(({ data }) =>
    ((data.object as Pod).spec?.containers ?? []).flatMap(({ resources }, index) => {
      const before = (data.before as Pod).spec?.containers?.[index]?.resources?.requests ?? {};
      return Object.entries(resources?.requests ?? {})
        .filter(([resource]) => !(resource in before))
        .map(([resource, amount]) => `${resource}: ${amount}`);
    }),
  );
}

/** Returns the first container's pull policy, if it's a default. That default depends on the image's tag. */
function defaultPullPolicyOf({ request }: PodLife): string | undefined {
  const { before, object } = ofKind(request, 'object.defaulted')[0]?.data ?? {};
  const [sent, defaulted] = [before, object].map(
    (pod) => (pod as Pod | undefined)?.spec?.containers?.[0]?.imagePullPolicy,
  );
  return sent ? undefined : defaulted;
}

const comparePullPolicies: StepComparison = (edited, original) => {
  const [policy, before] = [defaultPullPolicyOf(edited), defaultPullPolicyOf(original)];
  if (!policy || !before || policy === before) return undefined;
  return {
    title: 'It gets a different default',
    summary: `The API server fills in imagePullPolicy: ${policy} instead of ${before}.`,
    outlined: [`imagePullPolicy: ${policy}`],
  };
};

export const compareDefaults: StepComparison = (edited, original) => {
  if (!edited.first) return describeRejection(edited, 'validation', 'The Pod is invalid');
  const copied = [...new Set(except(listCopiedLimits(edited), listCopiedLimits(original)))];
  if (copied.length === 0) return comparePullPolicies(edited, original);
  const isOne = copied.length === 1;
  return {
    title: isOne ? 'The limit becomes a request' : 'The limits become requests',
    summary: `The API server copies ${isOne ? 'the limit into the missing request' : 'the limits into the missing requests'} (${formatList(copied)}).`,
    detail: 'A request reserves room on a node.',
    outlined: ['requests'],
  };
};

/** Whether a request that passed validation was then stopped by admission, and not by a failure of etcd. */
const isStoppedByPolicy = ({ request }: PodLife): boolean =>
  (ofKind(request, 'response.sent')[0]?.data.status ?? 500) < 500 ||
  ofKind(request, 'admission.failed').length > 0;

export const comparePolicies: StepComparison = (edited) =>
  isStoppedByPolicy(edited) ? describeRejection(edited, 'policy', 'A rule rejects the Pod') : undefined;

export const compareStorage: StepComparison = ({ first, name, request }) => {
  if (first) return undefined;
  const { status, message } = ofKind(request, 'response.sent')[0]?.data ?? {};
  return {
    title: 'The Pod isn’t stored',
    summary: `${name} isn’t written to the cluster’s database.`,
    detail: status === 201 ? 'The request is only a dry run.' : quoteError(message),
    verdict: `${name} isn’t stored.`,
    outlined: ['error'],
  };
};
