/** Groups the rows that got the same answer for the same reason. */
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
  /** The reader's rule got these objects rejected, or keeps them from running. */
  readonly isHarm: boolean;
}

/** Pods that won't run come first. */
export function answerGroups(
  rows: readonly ObjectRow[],
  results: ReadonlyMap<string, Startup>,
): AnswerGroup[] {
  const singles = rows.map((row): AnswerGroup => {
    const { answers } = row.dependents?.[row.decidedBy] ?? row;
    const startup = results.get(row.title);
    const isChanged = answers.some(({ result }) => result === 'changed');
    const isOwn = (answer: RowAnswer): boolean => isRules(answer) || (isChanged && answer.by === API_SERVER);
    return {
      result: row.result,
      rows: [row],
      answers: answers.filter(isNotable).flatMap((answer) => {
        if (answer.result !== 'changed') return answer;
        return answer.unless ? { ...answer, words: '' } : [];
      }),
      startups: startup && startup.kind !== 'quiet' ? [startup] : [],
      isHarm: startup?.kind === 'fails' || answers.filter(isRefusal).some(isOwn),
    };
  });
  return groupsOf(singles, ({ result, answers, startups }) => [
    result,
    answers,
    { ...startups[0], container: '', why: '' },
  ])
    .map((same) => ({
      ...same[0],
      rows: same.flatMap(({ rows }) => rows),
      startups: same.flatMap(({ startups }) => startups),
    }))
    .sort((a, b) => urgencyOf(b) - urgencyOf(a));
}

function urgencyOf({ startups: [startup], result }: AnswerGroup): number {
  if (startup?.kind === 'fails') return 3;
  if (isRefusal({ result })) return 2;
  if (startup?.kind === 'needs') return 1;
  if (!isNotable({ result })) return -2;
  return startup && result === 'changed' ? -1 : 0;
}
