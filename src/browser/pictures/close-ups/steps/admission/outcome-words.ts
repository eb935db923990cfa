/** The outcome of the reader's requests in words: a workbench's headline, and the table's counts. */
import type { Tally } from '../../../../../explain/admission/outcome.ts';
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

export const wordsOf = (result: Result): string => (result === 'ignored' ? 'failed (ignored)' : result);

/** What follows a result that rests on guesses. Code is in backquotes. */
export const unlessWords = (unless: readonly string[] = []): string =>
  unless.length > 0 ? `, unless ${unless.join(', or ')}` : '';

/** Such as `2 denied, 8 allowed`. */
export const countsOf = ({ groups }: Tally): string =>
  groups.map(({ titles, result }) => `${titles.length} ${wordsOf(result)}`).join(', ');

export function headlineFor({ groups, titles, isOneRule, canMutate, ruleNoun, noun }: Tally): string {
  const total = titles.length;
  if (total === 0) return 'There are no objects to try your rule on.';
  const requests = count(total, noun);
  const yours = `Your ${ruleNoun === 'rules' ? 'rule' : ruleNoun}`;
  const countOf = (wanted: Result): number =>
    groups.find(({ result }) => result === wanted)?.titles.length ?? 0;
  const phrases = (verbs: typeof deeds): string[] =>
    groups
      .filter(({ result }) => verbs[result])
      .map(
        (group, at) => `${verbs[group.result]} ${group.titles.length}${at === 0 ? ` of ${requests}` : ''}`,
      );
  const guessed = countOf('depends');
  const untested = countOf('not tested');
  const depend = guessed > 0 && `${guessed} ${guessed === 1 ? 'depends' : 'depend'} on a guess`;
  const unseen = untested > 0 && `${untested} ${untested === 1 ? 'wasn’t' : 'weren’t'} tested`;
  const another = (...open: (string | false)[]): string =>
    open.some(Boolean) ? ` Another ${open.filter(Boolean).join(', and ')}.` : '';
  const sentence = (parts: readonly string[], unless = ''): string =>
    `${isOneRule ? yours : 'Admission'} ${series(parts, 'and', groups.length)}${unless}.`;

  const [only, ...more] = groups.flatMap(({ result, cases }) => (deeds[result] ? cases : []));
  // There's room for one guess. The table has the others.
  const unless = only?.length === 1 && more.length === 0 ? unlessWords(only).replace(/`(.*?)`/g, '“$1”') : '';
  if (only) return sentence(phrases(deeds), unless) + another(depend, unseen);
  if (depend) return `The answer for ${guessed} of ${requests} depends on a guess.${another(unseen)}`;
  const allowed = countOf('allowed');
  if (allowed > 0) {
    const got = `${allowed === 1 ? `the ${noun}` : `any of the ${count(allowed, noun)}`} that it got`;
    return sentence(canMutate ? [`doesn’t change ${got}`] : phrases(passes)) + another(unseen);
  }
  if (untested === total)
    return `${yours} wasn’t tested on ${total === 1 ? `the ${noun}` : `any of ${requests}`}.`;
  return unseen ? sentence(phrases(passes)) + another(unseen) : `${yours} ran on none of the ${noun}s.`;
}
