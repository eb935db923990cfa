/** Chooses what the picture shows at a chapter's card: the warm-up's problem, an edit's effect, or a command's. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { code, withPeriod } from '../words.ts';
import type { ChapterTask, ClusterChapter } from './chapters.ts';
import { clusterAt, momentAfter, rowsOf } from './cluster-at.ts';
import { addTypedResult, describeEnding, describeParts, describePod } from './describe-run.ts';
import type { Comparison } from './edits/comparison.ts';
import { describeCause } from './edits/describe-cause.ts';
import { describeFields } from './edits/describe-fields.ts';
import { describeOutcome, summarizeOutcome } from './edits/describe-outcome.ts';
import type { Difference } from './edits/differences.ts';
import type { Shot } from './shot.ts';
import { shotOf } from './shot.ts';
import { findOpenTask, findTaskCommands } from './tasks.ts';

/** A frame of the picture. Backticks in its caption mark code. */
export interface Frame {
  /** Undefined for the end of the run. */
  readonly moment?: number | undefined;
  readonly shot: Shot;
  readonly caption: string;
}

/** The frame at which the picture rests. */
export interface CardView extends Frame {
  /** The frame from which an edit plays. */
  readonly cause?: Frame & { readonly moment: number };
  /** The frame of the book's run that corresponds to this one. */
  readonly original?: Frame;
}

/** A caption only mentions a second difference if it stays below this length, so that it fits above the picture. */
const CAPTION_LENGTH_MAX = 200;

/** Shows what a task is about, at the end of the command that causes its problem. */
export function viewProblem(task: ChapterTask, log: ChapterLog): CardView {
  const last = findTaskCommands(task, log).at(-1);
  const moment = last === undefined ? undefined : momentAfter(log, last + 1);
  return {
    moment,
    shot: task.shot,
    caption: task.findProblem(clusterAt(log, moment)) ?? describeEnding(log),
  };
}

/** Shows the end of the run, after the reader has typed a command. */
export function viewCommand(chapter: ClusterChapter, log: ChapterLog, comparison?: Comparison): CardView {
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
    return { shot: shotOfOutcome(difference), caption: describeDifference(difference, differences) };
  const task = chapter.tasks.find((each) => findTaskCommands(each, log).includes(last));
  // A further task's button is below the card, where the verdict is out of view.
  const problem =
    task?.testCommands && task === findOpenTask(chapter, log) ? task.findProblem(cluster) : undefined;
  return { shot: task?.shot ?? chapter.shot, caption: problem ?? addTypedResult(describeEnding(log), log) };
}

/** Shows an edit's effect, from its cause to its outcome. */
export function viewEdit(chapter: ClusterChapter, comparison: Comparison): CardView {
  const { differences, now } = comparison;
  const task = findOpenTask(chapter, now.log);
  const difference = chooseDifference(differences, task ? findTaskCommands(task, now.log) : []);
  if (!difference)
    return { ...viewProblem(task ?? chapter.warmUp, now.log), caption: describeNoDifference(comparison) };
  const { cause, moment, pod, entry } = difference;
  const [causeShot, outcomeShot] = [shotOf(cause.entry.row), shotOfOutcome(difference)];
  // kubectl's shot includes the gates, so the camera needn't move on to those.
  const shot = causeShot === 'kubectl' && outcomeShot === 'admission' ? causeShot : outcomeShot;
  const { command } = entry ?? cause.entry;
  const originalMoment = pod.book.entries.findLast((each) => each.command <= command)?.moment;
  const original = describePod(clusterAt(pod.book.log, originalMoment), pod.book.name);
  const stopped = describeParts(clusterAt(now.log, moment).stopped);
  return {
    moment,
    shot,
    caption: `${describeDifference(difference, differences)} ${stopped}`.trim(),
    cause: {
      moment: cause.moment,
      shot: cause.moment < moment ? causeShot : shot,
      caption: describeCause(difference),
    },
    original: { moment: originalMoment, shot, caption: original },
  };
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

/** Says "cause, so outcome", and adds what else the edit does to other Pods, if there's room. */
function describeDifference(difference: Difference, all: readonly Difference[]): string {
  const sharing = (one: Difference): Difference[] =>
    all.filter((each) => each !== one && JSON.stringify(each.outcome) === JSON.stringify(one.outcome));
  const group = [difference, ...sharing(difference)];
  const [cause, outcome] = [describeCause(difference), describeOutcome(difference, group.slice(1))];
  // Don't list the same fields twice.
  const fields = difference.outcome.type === 'fields' && describeFields(difference.outcome.changes);
  const caption = `${cause} ${fields && cause.includes(fields) ? outcome.replace(fields, 'that way') : outcome}`;
  const other = all.find((each) => !group.some(({ pod }) => pod === each.pod) && !isSideEffect(each));
  const longer = other && `${caption} Also, ${withPeriod(summarizeOutcome(other, sharing(other)))}`;
  return longer && longer.length <= CAPTION_LENGTH_MAX ? longer : caption;
}

/** Whether a difference is too small to mention next to another, such as other points or another address. */
const isSideEffect = ({ outcome }: Difference): boolean =>
  outcome.type === 'detour' ||
  (outcome.type === 'fields' && outcome.changes.every(({ path }) => path === 'status.podIP'));

function describeNoDifference({ file, now, book, hasSameEvents }: Comparison): string {
  if (!hasSameEvents) return `With your ${code(file)}, the Pods’ events happen in another order.`;
  const bookRows = rowsOf(book.log).map(({ words }) => words);
  const printed = rowsOf(now.log).find(({ event, words }) => !event && !bookRows.includes(words));
  if (printed) return `Your ${code(file)} adds a line to the log, “${printed.words}”, and changes no event.`;
  const command = now.log.commands.find(({ printed }, at) => printed !== book.log.commands[at]?.printed);
  if (command) return `Your ${code(file)} changes no event, only what ${code(command.line)} prints.`;
  return `With these commands, your ${code(file)} does the same as the book’s.`;
}

function shotOfOutcome({ outcome, entry, cause }: Difference): Shot {
  const shot = shotOf((entry ?? cause.entry).row);
  // Only the whole cluster has both the nodes and the database's column for a Pod's node.
  if (outcome.type === 'no-host' || (outcome.type === 'hosts' && outcome.hosts.length > 1)) return 'whole';
  return outcome.type === 'node' && shot !== 'scheduler' ? 'whole' : shot;
}
