/** Finds the changes of a webhook that decided a Pod's fate, by running the program again without each one. */
import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import { ofKind } from '../../../../explain/questions/run.ts';
import { formatList } from '../../../../explain/words.ts';
import { changesIn, describeChange, describeSubject, type PodChange, sortChanges } from '../pod-changes.ts';
import { formatChangesTitle, hookEditsOf, listNewChanges } from './api-server-steps.ts';
import { type Findings, listAffectedSteps } from './edit-summary.ts';
import { describeBadReply, replyOf } from './reply.ts';
import { describeDelay } from './verdict.ts';
import { findNewWarning } from './warnings.ts';

/** The most extra runs for one edit. Each change needs one, which takes a few tenths of a second. */
export const RUNS_MAX = 12;

const STEPS = { storage: 10, bind: 15, request: 24 } as const;

interface Fate {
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
  runWithout: (change: PodChange) => Promise<PodLife | undefined>,
): Promise<Findings> {
  const changes = listWebhookChanges(edited);
  const fate = readFate(edited, original);
  const isDifferent =
    listNewChanges(edited, original).length > 0 && describeOtherFate(readFate(original, original), fate);
  if (!isDifferent && !hasOtherRules) return { notes: [] };

  const causes = new Map<PodChange, string>();
  for (const change of changes.length <= RUNS_MAX ? changes : []) {
    const life = await runWithout(change);
    const otherFate =
      life && isValidWithout(life, change) && describeOtherFate(readFate(life, original), fate);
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
  const result =
    changes.length > RUNS_MAX
      ? 'That’s too many changes to try without each one.'
      : `We found no single change that decides how ${edited.name} ends up.`;
  return { notes: [`Your webhook ${formatList(changes.map(describeChange))}. ${result}`] };
}

const listWebhookChanges = (life: PodLife): PodChange[] =>
  sortChanges(changesIn(hookEditsOf(life).filter(({ data }) => !data.binding)));

/**
 * Whether a run has a valid Pod that lacks the change. Otherwise, it proves nothing: the remaining patch may
 * not have applied, or may have left a mount without its volume.
 */
const isValidWithout = (life: PodLife, change: PodChange): boolean =>
  ofKind(life.request, 'object.validated')[0]?.data.causes.length === 0 &&
  !listWebhookChanges(life).map(describeChange).includes(describeChange(change));

function readFate(life: PodLife, original: PodLife): Fate {
  const failed = listAffectedSteps(life, original).find(({ isFailure }) => isFailure);
  return {
    failsAt: failed?.step ?? (describeBadReply(replyOf(life, original)) ? STEPS.request : Infinity),
    node: life.node,
    hasSucceeded: life.run.outcome.hasSucceeded,
    isDelayed: describeDelay(life, original) !== undefined,
    hasWarning: findNewWarning(life, original) !== undefined,
  };
}

/** Says how `other` differs from the Pod's actual fate, in words that follow "nginx would". */
function describeOtherFate(other: Fate, actual: Fate): string | undefined {
  const hasFailed = actual.failsAt < Infinity;
  // Only a Pod that gets further says something about the cause of a failure.
  if (hasFailed && other.failsAt <= actual.failsAt) return undefined;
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
