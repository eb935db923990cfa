/** Groups the rows that got the same answer for the same reason. */
import type { Loss } from '../../../../../explain/admission/losses.ts';
import type { Startup } from '../../../../../explain/admission/startup/check.ts';
import {
  API_SERVER,
  isNotable,
  isRefusal,
  isRules,
  type Result,
} from '../../../../../explain/questions/rule-verdicts.ts';
import { groupsOf } from './groups.ts';
import type { ObjectRow, RowAnswer } from './rows.ts';

export interface AnswerGroup {
  readonly result: Result;
  readonly rows: readonly ObjectRow[];
  /** The reasons. Changes have a list of their own, so they're only here if they rest on a guess. */
  readonly answers: readonly RowAnswer[];
  /** What the check found for each row, unless it found nothing. They're all of one kind. */
  readonly startups: readonly Startup[];
  /** How long the check ran these Pods, if it found nothing. */
  readonly minutes: number | undefined;
  /** What no longer selects these Pods. */
  readonly losses: readonly Loss[];
  /** The reader's rule got these objects rejected, or breaks their Pods. */
  readonly isHarm: boolean;
  /** Other Pods have been checked, but these haven't. */
  readonly isUnchecked: boolean;
  /** The messages quote different names, and `answers` has those of the first row. */
  readonly isExample?: boolean;
  /** The kinds that get in although their Pods are refused. Only the first such group has them. */
  readonly owners?: readonly string[];
}

/** Pods that break come first. */
export function answerGroups(
  rows: readonly ObjectRow[],
  results: ReadonlyMap<string, Startup>,
): AnswerGroup[] {
  const singles = rows.map((row) => groupOf(row, results));
  const equal = groupsOf(singles, (group) => keyOf(group, [])).map(joined);
  const groups = groupsOf(equal, (group) => keyOf(group, group.rows[0]?.names ?? []))
    .map((similar) => ({ ...joined(similar), isExample: similar.length > 1 }))
    .sort((a, b) => urgencyOf(b) - urgencyOf(a));
  const isOwner = (row: ObjectRow): boolean => isRefusal(row) && row.ending === 'accepted';
  const owners = [...new Set(rows.filter(isOwner).map(({ kind }) => kind))];
  const first = groups.find((group) => group.rows.some(isOwner));
  return groups.map((group) => (group === first ? { ...group, owners } : group));
}

function groupOf(row: ObjectRow, results: ReadonlyMap<string, Startup>): AnswerGroup {
  const { losses = [] } = row;
  const { answers } = row.dependents?.[row.decidedBy] ?? row;
  const startup = results.get(row.title);
  const isChanged = answers.some(({ result }) => result === 'changed');
  const isOwn = (answer: RowAnswer): boolean => isRules(answer) || (isChanged && answer.by === API_SERVER);
  return {
    result: row.result,
    rows: [row],
    answers: answers.filter(isNotable).flatMap((answer) => {
      if (answer.result === 'changed') return answer.unless ? { ...answer, words: '' } : [];
      // An open row has the details that PodSecurity puts in parentheses.
      return answer.by === 'PodSecurity'
        ? { ...answer, words: answer.words.replace(/ \(.*?\)/g, '') }
        : answer;
    }),
    startups: startup && startup.kind !== 'quiet' ? [startup] : [],
    minutes: startup?.kind === 'quiet' ? startup.minutes : undefined,
    losses,
    isHarm: startup?.kind === 'fails' || losses.length > 0 || answers.filter(isRefusal).some(isOwn),
    isUnchecked: row.result === 'changed' && row.pod !== undefined && !startup && results.size > 0,
  };
}

/** Matches a word, a name or an image, without the punctuation after it. */
const WORD = /[\w./:@-]*[\w-]/g;

/** @param ignored the words in a message that make no difference */
function keyOf(group: AnswerGroup, ignored: readonly string[]): unknown {
  const { result, answers, startups, minutes, losses, isUnchecked } = group;
  const reasons = answers.map((answer) => ({
    ...answer,
    words: answer.words.replace(WORD, (word) => (ignored.includes(word) ? '' : word)),
  }));
  return [result, reasons, minutes, losses, isUnchecked, { ...startups[0], container: '', why: '' }];
}

const joined = (groups: readonly [AnswerGroup, ...AnswerGroup[]]): AnswerGroup => ({
  ...groups[0],
  rows: groups.flatMap(({ rows }) => rows),
  startups: groups.flatMap(({ startups }) => startups),
});

function urgencyOf({ startups: [startup], losses, result }: AnswerGroup): number {
  if (startup?.kind === 'fails' || losses.length > 0) return 3;
  if (isRefusal({ result })) return 2;
  if (startup?.kind === 'needs') return 1;
  if (!isNotable({ result })) return -2;
  return startup && result === 'changed' ? -1 : 0;
}
