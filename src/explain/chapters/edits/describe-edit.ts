/** Writes an edit's caption, in at most two sentences. Backticks mark code. */
import { code } from '../../words.ts';
import { rowsOf } from '../cluster-at.ts';
import { lowerFirstWord } from '../describe-moment.ts';
import type { Comparison, Probe } from './comparison.ts';
import { nounOf } from './describe-fields.ts';
import { describeOutcome, summarizeOutcome } from './describe-outcome.ts';
import type { Difference } from './differences.ts';

/** A caption only mentions a second difference if it stays below this length, so that it fits above the picture. */
const CAPTION_LENGTH_MAX = 200;

/** Returns a text that's equal for Pods that end up alike. For example, each may have got another label. */
const groupOf = ({ outcome }: Difference): string =>
  JSON.stringify(
    outcome.type === 'fields' ? [...new Set(outcome.changes.map(({ path }) => nounOf(path)))] : outcome,
  );

/**
 * Describes an edit by its cause and its outcome, as in "node-2 now gets 70 points. So redis goes to node-2."
 * If there's room, it adds what the edit does to other Pods.
 */
export function describeDifference(
  cause: string,
  difference: Difference,
  all: readonly Difference[],
): string {
  const sharing = (one: Difference): Difference[] =>
    all.filter((each) => each !== one && groupOf(each) === groupOf(one));
  const group = [difference, ...sharing(difference)];
  const caption = `${cause} ${describeOutcome(difference, group.slice(1), cause)}`;
  const other = all.find((each) => !group.some(({ pod }) => pod === each.pod) && !isSideEffect(each));
  const longer = other && `${caption}, and ${summarizeOutcome(other, sharing(other))}`;
  return longer && longer.length <= CAPTION_LENGTH_MAX ? longer : caption;
}

/** Whether a difference is too small to mention next to another, such as other points or another address. */
const isSideEffect = ({ outcome }: Difference): boolean =>
  outcome.type === 'detour' ||
  (outcome.type === 'fields' && outcome.changes.every(({ path }) => path === 'status.podIP'));

/** Starts a sentence with the file that it's about. */
export const blameFile = (file: string, sentence: string): string =>
  `With your ${code(file)}, ${lowerFirstWord(sentence)}`;

/** Says why the latest edit has changed nothing for any Pod, and in which run it would. */
export function describeNoDifference(
  { file, now, book, hasSameEvents }: Comparison,
  probe: Probe | undefined,
): string {
  const offer = probe?.testRun ? ` It makes a difference in a run ${probe.testRun.test.title}.` : '';
  if (probe?.unreached) {
    const [start = ''] = /^[^`\n;]{0,50}/.exec(probe.unreached) ?? [];
    const statement = code(start.length < probe.unreached.length - 1 ? `${start}…` : start);
    return `With these commands, ${statement} never runs.${offer}`;
  }
  if (!hasSameEvents) return blameFile(file, 'the Pods’ events happen in another order.');
  const bookRows = rowsOf(book.log).map(({ words }) => words);
  const printed = rowsOf(now.log).find(({ event, words }) => !event && !bookRows.includes(words));
  if (printed) return `Your ${code(file)} adds a line to the log, “${printed.words}”, and changes no event.`;
  const command = now.log.commands.find(({ printed }, at) => printed !== book.log.commands[at]?.printed);
  if (command) return `Your ${code(file)} changes no event, only what ${code(command.line)} prints.`;
  return `Your change to ${code(file)} ${probe?.hasRun ? 'runs, but has' : 'has'} no effect with these commands.${offer}`;
}
