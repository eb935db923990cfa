/**
 * Adjusts admission verdicts that depend on a guess: a value that a rule read, but the reader didn't supply.
 */
import type { EventData } from '#engine';
import {
  isNotable,
  isObjection,
  isRefusal,
  isServerWarning,
  type RuleVerdict,
  sortBySeverity,
} from './rule-verdicts.ts';

type Guess = EventData['admission.guessed'];

/**
 * Applies guesses to a request's verdicts. A pass or an error that relies on a guess becomes `depends`. A
 * denial, a warning or a change keeps its result, and lists its guesses.
 */
export function applyGuesses(verdicts: readonly RuleVerdict[], guesses: readonly Guess[]): RuleVerdict[] {
  if (verdicts[0]?.result === 'not tested') return [...verdicts];
  const annotated = verdicts.map((verdict) => ({ ...verdict, guesses: guessesBehind(verdict, guesses) }));
  const isReplaced = ({ by, result }: RuleVerdict): boolean =>
    guesses.some(
      ({ rule, outcome }) =>
        rule === by &&
        (outcome === 'missing'
          ? result === 'failed' || result === 'ignored'
          : outcome === 'passed' && !isNotable({ result })),
    );
  const remaining = annotated.filter((verdict) => !isReplaced(verdict));
  const refusals = remaining.filter(isRefusal);
  // If one refusal is certain, it doesn't matter what the other rules would say.
  if (refusals.some(({ guesses }) => guesses.length === 0)) return annotated;
  const isNamed = ({ about }: Guess): boolean =>
    refusals.some(({ guesses }) => guesses.some((each) => each.about === about));
  const open = guesses
    .filter((guess) => guess.outcome !== 'objected' && !isNamed(guess))
    .filter((guess, at, all) => at === all.findIndex(({ about }) => about === guess.about))
    .map(({ rule, about, advice }): RuleVerdict => {
      const { reads = [] } = verdicts.find((each) => each.by === rule && isReplaced(each)) ?? {};
      return { result: 'depends', by: rule, about, message: advice, reads };
    });
  return open.length > 0 ? sortBySeverity([...remaining, ...open]) : annotated;
}

/**
 * Returns the guesses that a verdict relies on: those of its rule and, for an objection, those of the
 * mutating rules.
 */
function guessesBehind(verdict: RuleVerdict, guesses: readonly Guess[]): Guess[] {
  if (!isNotable(verdict) || isServerWarning(verdict)) return [];
  return guesses
    .flatMap((guess): Guess[] => {
      const { rule, isValidating, outcome, unless } = guess;
      if (rule === verdict.by) return outcome === 'passed' ? [] : [guess];
      if (isValidating || !isObjection(verdict)) return [];
      return [outcome === 'objected' ? guess : { ...guess, unless: `${unless}, and ${rule} changes it` }];
    })
    .filter((guess, at, all) => at === all.findIndex(({ unless }) => unless === guess.unless));
}
