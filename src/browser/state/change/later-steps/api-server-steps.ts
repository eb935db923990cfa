/** Compares what the API server did with the Pod in an edited run and in the original (steps 5 to 8, 10 and 11). */
import type { Pod, TraceEvent } from '#engine';
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { type GateName, gatesOf } from '../../../../explain/questions/requests.ts';
import { ofKind } from '../../../../explain/questions/run.ts';
import { formatList } from '../../../../explain/words.ts';
import { describeApiError } from '../../../base/words/describe-api-error.ts';
import { changesIn, describeChange, type PodChange, sortByImportance } from '../pod-changes.ts';
import { clipMessage } from '../sentence.ts';
import { sortByEffect } from './causes.ts';
import {
  type AffectedStep,
  except,
  mainContainerOf,
  quoteError,
  type StepComparison,
  type StepDifference,
} from './difference.ts';

export function describeRejection(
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
    isFailure: true,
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

export const hookEditsOf = ({ request }: PodLife): TraceEvent<'admission.mutated'>[] =>
  ofKind(request, 'admission.mutated').filter(({ data }) => data.hook);

/** Names a change in a few words, such as "adds limits" or "sets image". */
function formatChangeTitle({ verb, noun, name }: PodChange, changes: readonly PodChange[]): string {
  if (!noun && (verb === 'added' || verb === 'set')) return `sets ${name}`;
  if (verb === 'dropped') return `drops ${name}`;
  const action = verb === 'added' ? 'adds' : verb === 'removed' ? 'removes' : 'changes';
  if (!noun || noun === 'capability') return `${action} ${name}`;
  const isOne = changes.filter((each) => each.noun === noun && each.verb === verb).length === 1;
  return `${action} ${isOne ? `${/^[ai]/.test(noun) ? 'an' : 'a'} ${noun}` : `${noun}s`}`;
}

/** Reports what the reader's webhooks and policies do to the Pod, unless they do that in the original, too. */
function compareHooks(
  edited: PodLife,
  original: PodLife,
  effects: readonly AffectedStep[],
): StepDifference | undefined {
  const edits = hookEditsOf(edited);
  const before = changesIn(hookEditsOf(original)).map(describeChange);
  const added = sortByImportance(changesIn(edits)).filter((each) => !before.includes(describeChange(each)));
  const changes = sortByEffect(added, effects, edited, original);
  if (changes[0]) {
    const who = edits.every(({ data }) => data.binding) ? 'Your policy' : 'Your webhook';
    return {
      title: `${who} ${formatChangeTitle(changes[0], changes)}`,
      summary: clipMessage(`${who} ${formatList(changes.map(describeChange), 'and', 2)}`),
      outlined: edits.map(({ data }) => data.hook ?? ''),
      isFromRule: true,
    };
  }
  const failed = ofKind(edited.request, 'admission.failed').find(
    ({ data }) => data.ignored && data.plugin.startsWith('Mutating'),
  )?.data;
  return (
    failed && {
      title: 'A failure is ignored',
      summary: `${failed.hook} fails, so ${edited.name} goes on without its changes.`,
      outlined: [failed.hook ?? ''],
      isFromRule: true,
    }
  );
}

/** @param effects the differences in later steps, which decide which of a webhook's changes is named first */
export function compareMutation(
  edited: PodLife,
  original: PodLife,
  effects: readonly AffectedStep[] = [],
): StepDifference | undefined {
  if (ofKind(edited.request, 'object.validated').length === 0)
    return describeRejection(edited, 'mutation', 'The Pod is rejected');
  const fromHooks = compareHooks(edited, original, effects);
  if (fromHooks) return fromHooks;
  const [added] = except(mutatorsOf(edited), mutatorsOf(original));
  const [idle] = except(mutatorsOf(original), mutatorsOf(edited));
  const mutator = added ?? idle;
  if (!mutator) return undefined;
  return {
    title: added ? 'The Pod gets another edit' : 'The Pod gets fewer edits',
    summary: `${mutator} ${added ? 'also' : 'no longer'} edits ${edited.name} before it’s stored.`,
    outlined: [mutator],
  };
}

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

/** Returns a container's pull policy, if it's a default. That default depends on the image's tag. */
function defaultPullPolicyOf({ request }: PodLife, container: string | undefined): string | undefined {
  const { before, object } = ofKind(request, 'object.defaulted')[0]?.data ?? {};
  const [sent, defaulted] = [before, object].map(
    (pod) =>
      (pod as Pod | undefined)?.spec?.containers?.find(({ name }) => name === container)?.imagePullPolicy,
  );
  return sent ? undefined : defaulted;
}

const comparePullPolicies: StepComparison = (edited, original) => {
  const [policy, before] = [edited, original].map((life) =>
    defaultPullPolicyOf(life, mainContainerOf(life, original)?.spec.name),
  );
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

const warningsOf = ({ request }: PodLife): readonly string[] =>
  ofKind(request, 'response.sent')[0]?.data.warnings ?? [];

export const compareResponses: StepComparison = (edited, original) => {
  const [warning, ...others] = except(warningsOf(edited), warningsOf(original));
  if (!warning) return undefined;
  const warnings = others.length > 0 ? `${others.length + 1} warnings` : 'a warning';
  return {
    title: `The answer has ${warnings}`,
    summary: `The API server creates ${edited.name}, but answers with ${warnings}.`,
    detail: `It says: ${clipMessage(warning.replace(/^Validation failed for .*?': /, ''))}`,
    outlined: ['warning'],
  };
};

export const compareStorage: StepComparison = ({ first, name, request }) => {
  if (first) return undefined;
  const { status, message } = ofKind(request, 'response.sent')[0]?.data ?? {};
  return {
    title: 'The Pod isn’t stored',
    summary: `${name} isn’t written to the cluster’s database.`,
    detail: status === 201 ? 'The request is only a dry run.' : quoteError(message),
    isFailure: true,
    outlined: ['error'],
  };
};
