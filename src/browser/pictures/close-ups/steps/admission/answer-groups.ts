/** Groups the rows of the admission table that got the same result for the same reason. */
import type { SelectorLoss } from '../../../../../explain/admission/selector-losses.ts';
import type { StartupResult } from '../../../../../explain/admission/startup/check.ts';
import { groupBy } from '../../../../../explain/group-by.ts';
import {
  type AdmissionResult,
  API_SERVER,
  isFromReaderRule,
  isNotable,
  isRefusal,
} from '../../../../../explain/questions/rule-verdicts.ts';
import type { ObjectRow, RowAnswer } from './rows.ts';

export interface AnswerGroup {
  readonly result: AdmissionResult;
  readonly rows: readonly ObjectRow[];
  /**
   * The admission rules' answers that explain the result. Mutations are listed separately, so they're only
   * included if they depend on a value that the simulation guessed.
   */
  readonly answers: readonly RowAnswer[];
  /** The problems found by starting each row's mutated Pod. All entries have the same `kind`. */
  readonly startups: readonly StartupResult[];
  /** How long the mutated Pods were run to check that they still work. Only set if they did. */
  readonly minutes: number | undefined;
  /** The Services and controllers whose selectors no longer match these Pods. */
  readonly losses: readonly SelectorLoss[];
  readonly lostSettings: readonly string[];
  /** Whether the reader's webhook or policy got these objects rejected, or breaks their Pods. */
  readonly isHarm: boolean;
  /** Whether other mutated Pods have been test-started, but this group's haven't yet. */
  readonly isUnchecked: boolean;
  /** Whether `answers` only holds the first row's messages, because the others mention different names. */
  readonly isExample?: boolean;
  /**
   * The kinds, such as Deployment, that are accepted although their Pods are rejected. Only set on the first
   * such group.
   */
  readonly owners?: readonly string[];
}

/** Groups rows by their answers, and sorts the groups by severity, starting with Pods that break. */
export function groupRowsByAnswer(
  rows: readonly ObjectRow[],
  results: ReadonlyMap<string, StartupResult>,
): AnswerGroup[] {
  const singles = rows.map((row) => createSingleRowGroup(row, results));
  const equal = groupBy(singles, (group) => keyOf(group, [])).map(mergeGroups);
  const groups = groupBy(equal, (group) => keyOf(group, group.rows[0]?.names ?? []))
    .map((similar) => ({ ...mergeGroups(similar), isExample: similar.length > 1 }))
    .sort((a, b) => urgencyOf(b) - urgencyOf(a));
  const isOwner = (row: ObjectRow): boolean => isRefusal(row) && row.ending === 'accepted';
  const owners = [...new Set(rows.filter(isOwner).map(({ kind }) => kind))];
  const first = groups.find((group) => group.rows.some(isOwner));
  return groups.map((group) => (group === first ? { ...group, owners } : group));
}

function createSingleRowGroup(row: ObjectRow, results: ReadonlyMap<string, StartupResult>): AnswerGroup {
  const { losses = [], lostSettings = [] } = row;
  const { answers } = row.dependents?.[row.decidedBy] ?? row;
  const startup = results.get(row.title);
  const isChanged = answers.some(({ result }) => result === 'changed');
  const isCausedByRule = (answer: RowAnswer): boolean =>
    isFromReaderRule(answer) || (isChanged && answer.by === API_SERVER);
  return {
    result: row.result,
    rows: [row],
    answers: answers.filter(isNotable).flatMap((answer) => {
      if (answer.result === 'changed') return answer.unless ? { ...answer, words: '' } : [];
      // Strip the details that PodSecurity puts in parentheses. They're shown when the row is expanded.
      return answer.by === 'PodSecurity'
        ? { ...answer, words: answer.words.replace(/ \(.*?\)/g, '') }
        : answer;
    }),
    startups: startup && startup.kind !== 'quiet' ? [startup] : [],
    minutes: startup?.kind === 'quiet' ? startup.minutes : undefined,
    losses,
    lostSettings,
    isHarm:
      startup?.kind === 'fails' ||
      losses.length + lostSettings.length > 0 ||
      answers.filter(isRefusal).some(isCausedByRule),
    isUnchecked: row.result === 'changed' && row.pod !== undefined && !startup && results.size > 0,
  };
}

/** Matches a word, a name or an image, without the punctuation after it. */
const WORD = /[\w./:@-]*[\w-]/g;

/**
 * Returns a key that's equal for groups that should be merged. Words in `ignored` are removed from the
 * messages.
 */
function keyOf(group: AnswerGroup, ignored: readonly string[]): unknown {
  const { result, answers, startups, minutes, losses, lostSettings, isUnchecked } = group;
  const reasons = answers.map((answer) => ({
    ...answer,
    words: answer.words.replace(WORD, (word) => (ignored.includes(word) ? '' : word)),
  }));
  return [
    result,
    reasons,
    minutes,
    losses,
    lostSettings,
    isUnchecked,
    { ...startups[0], container: '', why: '' },
  ];
}

const mergeGroups = (groups: readonly [AnswerGroup, ...AnswerGroup[]]): AnswerGroup => ({
  ...groups[0],
  rows: groups.flatMap(({ rows }) => rows),
  startups: groups.flatMap(({ startups }) => startups),
});

function urgencyOf({ startups: [startup], losses, lostSettings, result }: AnswerGroup): number {
  if (startup?.kind === 'fails' || losses.length + lostSettings.length > 0) return 3;
  if (isRefusal({ result })) return 2;
  if (startup?.kind === 'needs') return 1;
  if (!isNotable({ result })) return -2;
  return startup && result === 'changed' ? -1 : 0;
}
