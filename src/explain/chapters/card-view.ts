/** Chooses what the picture shows at a chapter's card: the warm-up's problem, an edit's effect, or a command's. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { code, withPeriod } from '../words.ts';
import type { ClusterChapter } from './chapters.ts';
import { clusterAt, momentAfter } from './cluster-at.ts';
import { lowerFirstWord } from './describe-moment.ts';
import { describeCommand, describeEnding, describeParts, describePod } from './describe-run.ts';
import type { Comparison, Probe } from './edits/comparison.ts';
import { describeCause } from './edits/describe-cause.ts';
import { blameFile, describeDifference, describeNoDifference } from './edits/describe-edit.ts';
import { type Difference, findDifferences } from './edits/differences.ts';
import { type ComparedRun, type History, isRefusal } from './edits/history.ts';
import { stopsPod } from './edits/outcomes.ts';
import { editedFiles } from './files.ts';
import type { Shot } from './shot.ts';
import { shotOf } from './shot.ts';
import { findOpenTask, findTaskCommands } from './tasks.ts';
import { type Frame, viewProblem } from './view-problem.ts';

/** The frame that the caption is about. After an edit, the picture draws its event on the cluster at the run's end. */
export interface CardView extends Frame {
  /** The frame from which an edit plays. */
  readonly cause?: Frame & { readonly moment: number };
  /** The frame of the book's run that corresponds to this one. */
  readonly original?: Frame & { readonly run: ComparedRun };
}

/** Shows the end of the run, after the reader has typed a command. */
export function viewCommand(chapter: ClusterChapter, log: ChapterLog, comparison?: Comparison): CardView {
  if (log.isCutOff) return { shot: chapter.shot, caption: describeEnding(log) };
  // Commands such as `get` and `curl` only look at what an earlier one has done.
  const last = log.commands.findLastIndex(({ rows }) =>
    rows.some(({ event }) => event && event.type !== 'curl'),
  );
  const differences = comparison?.differences ?? [];
  const cluster = clusterAt(log);
  // While a part is stopped, what a command leaves undone isn't the edit's fault.
  const difference =
    cluster.stopped.length === 0 &&
    last >= chapter.commands.length &&
    differences.find(({ entry, outcome }) => entry?.command === last && outcome.type !== 'detour');
  if (difference)
    return {
      shot: shotOfOutcome(difference),
      pod: difference.pod.now.name,
      caption: withPeriod(describeDifference(describeCause(difference), difference, differences)),
    };
  const task = chapter.tasks.find((each) => findTaskCommands(each, log).includes(last));
  // A further task's button is below the card, where the verdict is out of view.
  const problem =
    task !== chapter.warmUp && task === findOpenTask(chapter, log) ? task?.findProblem(cluster) : undefined;
  return { shot: task?.shot ?? chapter.shot, caption: problem ?? describeCommand(log) };
}

/** Shows an edit's effect, from its cause to its outcome. */
export function viewEdit(chapter: ClusterChapter, comparison: Comparison, probe?: Probe): CardView {
  const { file, now, original } = comparison;
  if (now.log.isCutOff) return { shot: chapter.shot, caption: describeEnding(now.log) };
  const differences = comparison.differences.filter((each) => !now.log.bug || followsError(each, now.log));
  const task = findOpenTask(chapter, now.log);
  const own = chooseDifference(differences, task ? findTaskCommands(task, now.log) : []);
  const other = now.log.bug ? undefined : findOtherCause(comparison, own, probe?.hiddenPod);
  const difference = other?.difference ?? (probe?.unreached ? undefined : own);
  if (!difference) {
    const caption = now.log.bug ? describeEnding(now.log) : describeNoDifference(comparison, probe);
    return { ...viewProblem(task ?? chapter.warmUp, now.log), caption };
  }
  const { cause, moment, pod, entry } = difference;
  const [causeShot, outcomeShot] = [shotOf(cause.entry.row), shotOfOutcome(difference)];
  // kubectl's shot includes the gates, so the camera needn't move on to those.
  const shot = causeShot === 'kubectl' && outcomeShot === 'admission' ? causeShot : outcomeShot;
  const { command } = entry ?? cause.entry;
  const originalMoment = pod.book.entries.findLast((each) => each.command <= command)?.moment;
  const originalCaption = describePod(clusterAt(pod.book.log, originalMoment), pod.book.name);
  const causeCaption = original
    ? blameFile(other?.file ?? file, describeCause(difference))
    : describeCause(difference);
  const caption = describeDifference(causeCaption, difference, other?.all ?? differences);
  // The picture rests at the end of the run, so leave out a part that has started again by then.
  const { stopped: stillStopped } = clusterAt(now.log);
  const stopped = describeParts(
    clusterAt(now.log, momentAfter(now.log, command + 1)).stopped.filter((part) =>
      stillStopped.includes(part),
    ),
  );
  const ending =
    other && !own
      ? `, which ${probe?.hiddenPod ? 'hides' : 'may hide'} your change to ${code(file)}`
      : stopped && `, while ${lowerFirstWord(stopped)}`;
  return {
    moment,
    shot,
    pod: pod.now.name,
    // The picture starts this caption with a sentence about the error.
    caption: withPeriod(now.log.bug ? caption.slice(causeCaption.length + 1) : caption + ending),
    cause: {
      moment: cause.moment,
      shot: cause.moment < moment ? causeShot : shot,
      caption: causeCaption,
    },
    original: { moment: originalMoment, shot, caption: originalCaption, pod: pod.book.name, run: pod.book },
  };
}

/** Whether a run's error explains a difference. What the file's working lines have changed is no result of it. */
function followsError({ cause, outcome }: Difference, { commands }: ChapterLog): boolean {
  const hasError = commands[cause.entry.command]?.rows.some(({ kind }) => kind === 'error');
  return !!hasError && outcome.type !== 'detour' && (cause.type === 'missing' || isRefusal(cause.entry));
}

/**
 * Compares a run with all of the book's files. What the reader's other files do is old news, such as an earlier
 * task, unless it hides the edit's effect on `hiddenPod`, keeps a Pod from reaching the edited file, or stops the
 * Pod that the edit's `own` effect is about.
 */
function findOtherCause(
  { file, now, book, original }: Comparison,
  own: Difference | undefined,
  hiddenPod: string | undefined,
): { file: string; difference: Difference; all: Difference[] } | undefined {
  const all = original ? findDifferences(now, original) : [];
  const suspects = editedFiles(book.files, original?.files ?? {});
  const reaches = ({ entries }: History): boolean => entries.some(({ row }) => row.file === file);
  const difference = all.find(({ pod, outcome, rank, cause }) =>
    own
      ? pod.now.name === own.pod.now.name &&
        rank < own.rank &&
        stopsPod(outcome) &&
        cause.entry.row.file !== file
      : pod.book.name === hiddenPod || (reaches(pod.book) && !reaches(pod.now)),
  );
  const culprit = suspects.find((each) => each === difference?.cause.entry.row.file) ?? suspects[0];
  return difference && culprit ? { file: culprit, difference, all } : undefined;
}

/** Takes the first difference, but if an open task's commands show the same outcome, the first of theirs. */
function chooseDifference(
  differences: readonly Difference[],
  taskCommands: readonly number[],
): Difference | undefined {
  const [first] = differences;
  const isTasks = ({ entry, cause, rank }: Difference): boolean =>
    rank <= (first?.rank ?? 0) && taskCommands.includes((entry ?? cause.entry).command);
  return differences.find(isTasks) ?? first;
}

function shotOfOutcome({ outcome, entry, cause }: Difference): Shot {
  const shot = shotOf((entry ?? cause.entry).row);
  // Only the whole cluster has both the nodes and the database's column for a Pod's node.
  if (outcome.type === 'no-host' || (outcome.type === 'hosts' && outcome.hosts.length > 1)) return 'whole';
  return outcome.type === 'node' && shot !== 'scheduler' ? 'whole' : shot;
}
