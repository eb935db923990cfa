/** Summarizes the test of an admission rule (a webhook or policy), for headlines and captions. */
import type { TrialTally } from '../../../../../explain/admission/outcome.ts';
import type { AdmissionResult } from '../../../../../explain/questions/rule-verdicts.ts';
import { count, formatList } from '../../../../../explain/words.ts';

/** The verbs for results in which the rule acted on a request. */
const actionVerbs: Partial<Record<AdmissionResult, string>> = {
  denied: 'denies',
  failed: 'fails on',
  ignored: 'fails but is ignored on',
  warned: 'warns about',
  audited: 'audits',
  changed: 'changes',
};

/**
 * The verbs for results in which the rule did nothing. A headline only uses them if no `actionVerbs` apply.
 */
const passVerbs: Partial<Record<AdmissionResult, string>> = { allowed: 'allows', 'not matched': 'skips' };

export const formatResult = (result: AdmissionResult): string =>
  result === 'ignored' ? 'failed (ignored)' : result;

/** Formats the ", unless …" clause for a result that depends on guessed values. Backticks mark code. */
export const formatUnlessClause = (unless: readonly string[] = []): string =>
  unless.length > 0 ? `, unless ${unless.join(', or ')}` : '';

/** Formats the number of requests with each result, such as `2 denied, 8 allowed`. */
export const formatResultCounts = ({ groups }: TrialTally): string =>
  groups.map(({ titles, result }) => `${titles.length} ${formatResult(result)}`).join(', ');

/** Warns about each rule that lets nothing through, which a headline such as "denies 7 of 12" doesn't show. */
export const describeRulesRejectingAll = ({ rejectingAll, noun }: TrialTally): string =>
  rejectingAll
    .map(
      ({ name, matched }) =>
        `${name} rejects ${matched === 1 ? `the only ${noun}` : `all ${count(matched, noun)}`} that it matches.`,
    )
    .join(' ');

export function describeTrialOutcome({
  groups,
  titles,
  isOneRule,
  canMutate,
  ruleNoun,
  noun,
}: TrialTally): string {
  const total = titles.length;
  if (total === 0) return 'There are no objects to try your rule on.';
  const requests = count(total, noun);
  const yours = `Your ${ruleNoun === 'rules' ? 'rule' : ruleNoun}`;
  const countOf = (wanted: AdmissionResult): number =>
    groups.find(({ result }) => result === wanted)?.titles.length ?? 0;
  const phrases = (verbs: typeof actionVerbs): string[] =>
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
    `${isOneRule ? yours : 'Admission'} ${formatList(parts, 'and', groups.length)}${unless}.`;

  const [only, ...more] = groups.flatMap(({ result, cases }) => (actionVerbs[result] ? cases : []));
  // The headline only has room for a single guess. If there are more, only the table shows them.
  const unless =
    only?.length === 1 && more.length === 0 ? formatUnlessClause(only).replace(/`(.*?)`/g, '“$1”') : '';
  if (only) return sentence(phrases(actionVerbs), unless) + another(depend, unseen);
  if (depend) return `The answer for ${guessed} of ${requests} depends on a guess.${another(unseen)}`;
  const allowed = countOf('allowed');
  if (allowed > 0) {
    const got = `${allowed === 1 ? `the ${noun}` : `any of the ${count(allowed, noun)}`} that it got`;
    return sentence(canMutate ? [`doesn’t change ${got}`] : phrases(passVerbs)) + another(unseen);
  }
  if (untested === total)
    return `${yours} wasn’t tested on ${total === 1 ? `the ${noun}` : `any of ${requests}`}.`;
  return unseen ? sentence(phrases(passVerbs)) + another(unseen) : `${yours} ran on none of the ${noun}s.`;
}
