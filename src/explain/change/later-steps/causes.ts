/** Finds the changes of a webhook that decided a Pod's fate, by running the program again without each one. */
import { deepEqual } from '@one-pod/simulator/api/object.ts';
import type { PodLife } from '../../questions/pod-life.ts';
import { ofKind } from '../../questions/run.ts';
import { formatList } from '../../words.ts';
import { changesIn, describeChange, describeSubject, type PodChange, sortChanges } from '../pod-changes.ts';
import { formatChangesTitle, hookEditsOf, listNewChanges } from './api-server-steps.ts';
import { type Findings, listAffectedSteps } from './edit-summary.ts';
import { describeBadReply, replyOf } from './reply.ts';
import { describeOtherDecision, listInstalledRules } from './rule-decisions.ts';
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

/** A run of the program without some of the webhook's changes. */
interface Omission {
  readonly omitted: readonly PodChange[];
  readonly life: PodLife | undefined;
}

type RunWithout = (changes: readonly PodChange[]) => Promise<PodLife | undefined>;

export async function findCauses(
  edited: PodLife,
  original: PodLife,
  runWithout: RunWithout,
): Promise<Findings> {
  const changes = listWebhookChanges(edited);
  const fate = readFate(edited, original);
  const isDifferent =
    listNewChanges(edited, original).length > 0 && describeOtherFate(readFate(original, original), fate);
  // With a policy or a plugin, a change can matter even if the Pod ends up as in the original, such as a label
  // that the policy requires.
  const hasOtherRules = listInstalledRules(edited).some(({ kind }) => kind !== 'webhook');
  if (!isDifferent && !hasOtherRules) return { notes: [] };
  const list = `Your webhook ${formatList(changes.map(describeChange))}.`;
  if (changes.length > CHANGES_MAX)
    return { notes: isDifferent ? [`${list} That’s too many changes to try without each one.`] : [] };

  /** Says what would be different, as in "your policy would allow the Pod, and nginx would run on node-1". */
  const describeEffect = ({ omitted, life }: Omission): string => {
    if (!life || !isValidWithout(life, omitted)) return '';
    const decision = describeOtherDecision(life, edited);
    const otherFate = describeOtherFate(readFate(life, original), fate);
    const isImplied = decision && !life.first && edited.first;
    return [decision, otherFate && !isImplied && `${edited.name} would ${otherFate}`]
      .filter(Boolean)
      .join(', and ');
  };
  const causes: { omitted: readonly PodChange[]; effect: string }[] = [];
  for (const change of changes) {
    const omission = await omitWithDependents(change, changes, countErrors(edited), runWithout);
    causes.push({ omitted: omission.omitted, effect: describeEffect(omission) });
  }
  // Skip a group of changes if a part of it has the same effect, such as a mount without its volume.
  const smallest = causes.filter(
    ({ omitted, effect }, index) =>
      effect &&
      !causes.some(
        (other, at) =>
          other.effect === effect &&
          other.omitted.every((each) => omitted.includes(each)) &&
          (other.omitted.length < omitted.length || at < index),
      ),
  );
  if (smallest.length > 0)
    return {
      webhookTitle: `Your webhook ${formatChangesTitle([...new Set(smallest.flatMap(({ omitted }) => omitted))])}`,
      notes: smallest.map(
        ({ omitted, effect }, index) => `${describeOmission(omitted, index === 0)}, ${effect}.`,
      ),
    };
  if (changes.length < 2) return { notes: [] };
  const life = await runWithout(changes);
  const isValid = life && isValidWithout(life, changes);
  if (isValid && describeOtherDecision(life, edited))
    return { notes: [`${list} Without these changes, ${describeEffect({ omitted: changes, life })}.`] };
  if (!isDifferent) return { notes: [] };
  // Another edit, such as a score, may be what changed the Pod's fate.
  const result =
    isValid && deepEqual(readFate(life, original), fate)
      ? `Without these changes, ${edited.name} would end up the same way.`
      : `We found no single change that decides how ${edited.name} ends up.`;
  return { notes: [`${list} ${result}`] };
}

/**
 * Leaves out a change, along with those that are invalid without it, such as the mounts of a volume. It finds
 * them by trying which other omissions reduce the API server's errors. Such runs end early, so they're quick.
 */
async function omitWithDependents(
  change: PodChange,
  changes: readonly PodChange[],
  actualErrors: number,
  runWithout: RunWithout,
): Promise<Omission> {
  let best: Omission = { omitted: [change], life: await runWithout([change]) };
  if (!best.life || countErrors(best.life) === actualErrors) return best;
  for (const other of changes) {
    if (countErrors(best.life) === 0) break;
    if (other === change) continue;
    const omitted = [...best.omitted, other];
    const life = await runWithout(omitted);
    if (countErrors(life) < countErrors(best.life)) best = { omitted, life };
  }
  return best;
}

/** Counts the errors that validation found in the Pod. Returns Infinity if the Pod didn't get that far. */
const countErrors = (life: PodLife | undefined): number =>
  ofKind(life?.request ?? [], 'object.validated')[0]?.data.causes.length ?? Infinity;

const listWebhookChanges = (life: PodLife): PodChange[] =>
  sortChanges(changesIn(hookEditsOf(life).filter(({ data }) => !data.binding)));

/** Whether a run has a valid Pod that lacks the changes. If the patch didn't apply, the run proves nothing. */
const isValidWithout = (life: PodLife, omitted: readonly PodChange[]): boolean =>
  countErrors(life) === 0 &&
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

/**
 * Returns a clause such as "Without its label team=data" or "If your webhook hadn’t set image to redis". It
 * names each change, because the sentence is only true if the reader leaves out all of them.
 */
function describeOmission(changes: readonly PodChange[], isFirst: boolean): string {
  return changes.every(({ verb, noun }) => verb === 'added' && noun)
    ? `Without ${isFirst ? 'your webhook’s' : 'its'} ${formatList(changes.map(describeSubject), 'and', CHANGES_MAX)}`
    : `If ${isFirst ? 'your webhook' : 'it'} hadn’t ${formatList(changes.map(describeChange), 'or', CHANGES_MAX)}`;
}
