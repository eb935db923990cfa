/** The outcome of the reader's requests in words: a workbench's headline, its Result, and the table's counts. */
import type { Group, Tally } from '../../../../../explain/admission/outcome.ts';
import type { Result } from '../../../../../explain/questions/rule-verdicts.ts';
import { count, series } from '../../../../../explain/words.ts';

/** What a rule does to a request. */
const deeds: Partial<Record<Result, string>> = {
  denied: 'denies',
  failed: 'fails on',
  ignored: 'fails but is ignored on',
  warned: 'warns about',
  audited: 'audits',
  changed: 'changes',
};

/** A headline only names these if the rule did nothing else. */
const passes: Partial<Record<Result, string>> = { allowed: 'allows', 'not matched': 'skips' };

const labels: Partial<Record<Result, string>> = {
  denied: 'Denied',
  failed: 'Failed',
  ignored: 'Failed, but let through',
  warned: 'Warned',
  audited: 'Audited',
  depends: 'Depends on a guess',
  'not tested': 'Not tested',
  changed: 'Changed',
};

const passLabels: Partial<Record<Result, string>> = { allowed: 'Allowed', 'not matched': 'Not matched' };

export const wordsOf = (result: Result): string => (result === 'ignored' ? 'failed (ignored)' : result);

/** What follows a result that rests on guesses. Code is in backquotes. */
export const unlessWords = (unless: readonly string[] = []): string =>
  unless.length > 0 ? `, unless ${unless.join(', or ')}` : '';

/** What follows a count of passes, if we chose their namespace. */
function whereOf({ titles, inDefault }: Group): string {
  if (inDefault.length === 0) return '';
  return inDefault.length === titles.length ? ' in default' : ` (${inDefault.length} in default)`;
}

/** The results that occur, each with its number of rows. */
export const countsOf = ({ groups }: Tally): { result: Result; words: string }[] =>
  groups.map((group) => ({
    result: group.result,
    words: `${group.titles.length} ${wordsOf(group.result)}${whereOf(group)}`,
  }));

export function headlineFor({ groups, titles, isOneRule, canMutate }: Tally): string {
  const total = titles.length;
  if (total === 0) return 'There are no requests to try your rule on.';
  const requests = count(total, 'request');
  const countOf = (wanted: Result): number =>
    groups.find(({ result }) => result === wanted)?.titles.length ?? 0;
  const phrases = (verbs: typeof deeds): string[] =>
    groups
      .filter(({ result }) => verbs[result])
      .map(
        (group, at) =>
          `${verbs[group.result]} ${group.titles.length}${at === 0 ? ` of ${requests}` : ''}${whereOf(group)}`,
      );
  const [guessed, untested] = [countOf('depends'), countOf('not tested')];
  const depend = guessed > 0 && `${guessed} ${guessed === 1 ? 'depends' : 'depend'} on a guess`;
  const unseen = untested > 0 && `${untested} ${untested === 1 ? 'wasn’t' : 'weren’t'} tested`;
  const another = (...open: (string | false)[]): string =>
    open.some(Boolean) ? ` Another ${open.filter(Boolean).join(', and ')}.` : '';
  const sentence = (parts: readonly string[], unless = ''): string =>
    `${isOneRule ? 'Your rule' : 'Admission'} ${series(parts, 'and', groups.length)}${unless}.`;

  const [only, ...more] = groups.flatMap(({ result, cases }) => (deeds[result] ? cases : []));
  // There's room for one guess. Result has the others.
  const unless =
    only?.unless.length === 1 && more.length === 0
      ? unlessWords(only.unless).replace(/`(.*?)`/g, '“$1”')
      : '';
  if (only) return sentence(phrases(deeds), unless) + another(depend, unseen);
  if (depend) return `The answer for ${guessed} of ${requests} depends on a guess.${another(unseen)}`;
  if (countOf('allowed') > 0)
    return sentence([...phrases(passes), ...(canMutate ? ['changes none'] : [])]) + another(unseen);
  if (untested === total)
    return `Your rule wasn’t tested on ${total === 1 ? 'the request' : `any of ${requests}`}.`;
  return unseen ? sentence(phrases(passes)) + another(unseen) : 'Your rule ran on none of the requests.';
}

/** Names the requests that need attention. If there are none, it names the others. Code is in backquotes. */
export function resultLines({ groups }: Tally): string[] {
  if (groups.length === 0) return [];
  const named = groups.some(({ result }) => labels[result]) ? labels : passLabels;
  const lines = groups.flatMap(({ result, cases }) =>
    named[result]
      ? cases.map(({ unless, titles }) => `${named[result]}${unlessWords(unless)}: ${series(titles)}.`)
      : [],
  );
  return [...lines, 'Select a row of the table for details.'];
}
