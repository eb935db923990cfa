/** Finds the changes of a webhook that decided a Pod's fate, by running the program again without each one. */
import { deepEqual } from '../../../../engine/api/object.ts';
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { ofKind } from '../../../../explain/questions/run.ts';
import { formatList } from '../../../../explain/words.ts';
import { changesIn, describeChange, describeSubject, type PodChange, sortChanges } from '../pod-changes.ts';
import { formatChangesTitle, hookEditsOf, listNewChanges } from './api-server-steps.ts';
import { type Findings, listAffectedSteps } from './edit-summary.ts';
import { describeBadReply, replyOf } from './reply.ts';
import { describeDelay, describeVerdict } from './verdict.ts';
import { findNewWarning } from './warnings.ts';

/** The most changes to try. Each needs an extra run, which takes a few tenths of a second. */
export const CHANGES_MAX = 12;

const STEPS = { storage: 10, bind: 15, request: 24 } as const;

interface Fate {
  /** Tells apart two failures in the same step. */
  readonly verdict: string;
  /** The step in which the Pod fails, or Infinity if it works. */
  readonly failsAt: number;
  readonly node: string | undefined;
  readonly hasSucceeded: boolean;
  readonly isDelayed: boolean;
  readonly hasWarning: boolean;
}

/**
 * @param hasOtherRules whether the reader has also edited a policy or a plugin. A change can then matter even
 * if the Pod ends up as in the original, such as a label that the policy requires.
 */
export async function findCauses(
  edited: PodLife,
  original: PodLife,
  hasOtherRules: boolean,
  runWithout: (changes: readonly PodChange[]) => Promise<PodLife | undefined>,
): Promise<Findings> {
  const changes = listWebhookChanges(edited);
  const fate = readFate(edited, original);
  const isDifferent =
    listNewChanges(edited, original).length > 0 && describeOtherFate(readFate(original, original), fate);
  if (!isDifferent && !hasOtherRules) return { notes: [] };
  const list = `Your webhook ${formatList(changes.map(describeChange))}.`;
  if (changes.length > CHANGES_MAX)
    return { notes: isDifferent ? [`${list} That’s too many changes to try without each one.`] : [] };

  const findFateWithout = async (omitted: readonly PodChange[]): Promise<Fate | undefined> => {
    const life = await runWithout(omitted);
    return life && isValidWithout(life, omitted) ? readFate(life, original) : undefined;
  };
  const causes = new Map<PodChange, string>();
  for (const change of changes) {
    // A mount is invalid without its volume, so they're left out together.
    const mounts = changes.filter(({ noun, name }) => noun === 'mount' && name === change.name);
    const omitted = change.noun === 'volume' && change.verb === 'added' ? [change, ...mounts] : [change];
    const otherFate = describeOtherFate(await findFateWithout(omitted), fate);
    if (otherFate) causes.set(change, otherFate);
  }
  if (causes.size > 0)
    return {
      webhookTitle: `Your webhook ${formatChangesTitle([...causes.keys()])}`,
      notes: [...causes].map(
        ([change, otherFate], index) =>
          `${describeOmission(change, index === 0)}, ${edited.name} would ${otherFate}.`,
      ),
    };
  if (!isDifferent || changes.length < 2) return { notes: [] };
  // Another edit, such as a score, may be what changed the Pod's fate.
  const result = deepEqual(await findFateWithout(changes), fate)
    ? `Without these changes, ${edited.name} would end up the same way.`
    : `We found no single change that decides how ${edited.name} ends up.`;
  return { notes: [`${list} ${result}`] };
}

const listWebhookChanges = (life: PodLife): PodChange[] =>
  sortChanges(changesIn(hookEditsOf(life).filter(({ data }) => !data.binding)));

/** Whether a run has a valid Pod that lacks the changes. If the patch didn't apply, the run proves nothing. */
const isValidWithout = (life: PodLife, omitted: readonly PodChange[]): boolean =>
  ofKind(life.request, 'object.validated')[0]?.data.causes.length === 0 &&
  !listWebhookChanges(life).some((each) => omitted.map(describeChange).includes(describeChange(each)));

function readFate(life: PodLife, original: PodLife): Fate {
  const failed = listAffectedSteps(life, original).find(({ isFailure }) => isFailure);
  return {
    verdict: describeVerdict(life, original),
    failsAt: failed?.step ?? (describeBadReply(replyOf(life, original)) ? STEPS.request : Infinity),
    node: life.node,
    hasSucceeded: life.run.outcome.hasSucceeded,
    isDelayed: describeDelay(life, original) !== undefined,
    hasWarning: findNewWarning(life, original) !== undefined,
  };
}

/** Says how `other` differs from the Pod's actual fate, in words that follow "nginx would". */
function describeOtherFate(other: Fate | undefined, actual: Fate): string | undefined {
  const hasFailed = actual.failsAt < Infinity;
  // Only a Pod that gets further says something about the cause of a failure.
  if (!other || (hasFailed && other.failsAt <= actual.failsAt)) return undefined;
  if (other.failsAt < Infinity) return `${hasFailed ? 'get further, but ' : ''}${describeFailure(other)}`;
  if (actual.failsAt === STEPS.request && !other.hasSucceeded) return 'work';
  if (hasFailed || other.hasSucceeded !== actual.hasSucceeded)
    return `${other.hasSucceeded ? 'finish' : 'run'} on ${other.node}`;
  if (other.node !== actual.node) return `go to ${other.node}`;
  if (other.isDelayed !== actual.isDelayed) return `be ready ${other.isDelayed ? 'later' : 'sooner'}`;
  return other.hasWarning === actual.hasWarning ? undefined : `get ${other.hasWarning ? 'a' : 'no'} warning`;
}

function describeFailure({ failsAt }: Fate): string {
  if (failsAt <= STEPS.storage) return `be rejected in step ${failsAt}`;
  if (failsAt <= STEPS.bind) return 'stay Pending';
  return failsAt === STEPS.request ? 'fail to serve its page' : `fail in step ${failsAt}`;
}

/** Returns a clause such as "Without its label team=data" or "If your webhook hadn’t set image to redis". */
function describeOmission(change: PodChange, isFirst: boolean): string {
  return change.verb === 'added' && change.noun
    ? `Without ${isFirst ? 'your webhook’s' : 'its'} ${describeSubject(change)}`
    : `If ${isFirst ? 'your webhook' : 'it'} hadn’t ${describeChange(change)}`;
}
