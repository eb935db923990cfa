/** Compares what the API server did with the Pod in an edited run and in the original (steps 5 to 8, 10 and 11). */
import type { Pod, TraceEvent } from '#engine';
import type { PodLife } from '../../questions/pod-life.ts';
import { type GateName, gatesOf, warningsOf } from '../../questions/requests.ts';
import { ofKind } from '../../questions/run.ts';
import { formatList } from '../../words.ts';
import { BOOK_CHANGE, changesIn, describeChange, type PodChange, sortChanges } from '../pod-changes.ts';
import { clipMessage } from '../sentence.ts';
import {
  except,
  mainContainerOf,
  quoteError,
  type StepComparison,
  type StepDifference,
} from './difference.ts';
import { findNewWarning } from './warnings.ts';

export function describeRejection(
  { request, name, first }: PodLife,
  gate: GateName,
  title: string,
): StepDifference | undefined {
  const [response] = ofKind(request, 'response.sent');
  if (first || !response || gatesOf(request).find(({ outcome }) => outcome === 'rejected')?.name !== gate)
    return undefined;
  return {
    title,
    summary: `The API server rejects ${name}, so it never reaches a node.`,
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

const hookEditsOf = ({ request }: PodLife): TraceEvent<'admission.mutated'>[] =>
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

/** Names up to two kinds of changes, as in "adds a container and a limit". */
function formatChangesTitle(changes: readonly PodChange[]): string {
  const titles = [...new Set(changes.map((change) => formatChangeTitle(change, changes)))];
  if (titles.length > 2) return 'makes several changes';
  // Don't repeat the verb.
  return formatList(titles).replace(/^(\w+ )(.* and )\1/, '$1$2');
}

/** Lists what the reader's webhooks and policies do to the Pod, unless they do that in the original, too. */
function listNewChanges(edited: PodLife, original: PodLife): PodChange[] {
  const before = changesIn(hookEditsOf(original)).map(describeChange);
  return sortChanges(changesIn(hookEditsOf(edited))).filter((each) => !before.includes(describeChange(each)));
}

function compareHooks(edited: PodLife, original: PodLife): StepDifference | undefined {
  const edits = hookEditsOf(edited);
  const changes = listNewChanges(edited, original);
  if (changes.length > 0) {
    const who = edits.every(({ data }) => data.binding) ? 'Your policy' : 'Your webhook';
    const readerChanges = changes.filter((each) => describeChange(each) !== BOOK_CHANGE);
    return {
      title: `${who} ${formatChangesTitle(readerChanges.length > 0 ? readerChanges : changes)}`,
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

export function compareMutation(edited: PodLife, original: PodLife): StepDifference | undefined {
  if (ofKind(edited.request, 'object.validated').length === 0)
    return describeRejection(edited, 'mutation', 'The Pod is rejected');
  const fromHooks = compareHooks(edited, original);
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

export const compareResponses: StepComparison = (edited, original) => {
  const count = except(warningsOf(edited.request), warningsOf(original.request)).length;
  const warning = count > 0 && findNewWarning(edited, original);
  if (!warning) return undefined;
  const warnings = count > 1 ? `${count} warnings` : 'a warning';
  return {
    title: `The answer has ${warnings}`,
    summary: `The API server creates ${edited.name}, but answers with ${warnings}.`,
    detail: `It says: ${clipMessage(warning.message)}`,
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
