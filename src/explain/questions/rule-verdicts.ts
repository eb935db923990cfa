/** What each rule said about one request, and which of these verdicts weighs the most. */
import type { EventData, TraceEvent } from '#engine';
import { isBuiltInPlugin } from '../../engine/apiserver/admission/order.ts';

type Evaluation = EventData['policy.evaluated'];

/** The weightiest comes first. `ignored` is a failure that didn't reject the request. `depends` rests on a guess. */
export const RESULTS = [
  'denied',
  'failed',
  'ignored',
  'warned',
  'audited',
  'depends',
  'changed',
  'not tested',
  'allowed',
  'not matched',
] as const;
export type Result = (typeof RESULTS)[number];

export interface RuleVerdict extends Pick<Evaluation, 'expression' | 'reads'> {
  readonly result: Result;
  readonly by: string;
  /** For `depends`, what to paste or type. */
  readonly message?: string | undefined;
  /** For `depends`, what was guessed. */
  readonly about?: string;
}

export const API_SERVER = 'the API server';

export const isRefusal = ({ result }: Pick<RuleVerdict, 'result'>): boolean =>
  result === 'denied' || result === 'failed';

export const weightOf = ({ result }: Pick<RuleVerdict, 'result'>): number => -RESULTS.indexOf(result);

export const isObjection = (verdict: Pick<RuleVerdict, 'result'>): boolean =>
  weightOf(verdict) >= weightOf({ result: 'audited' });

export const resultOf = ([first]: readonly RuleVerdict[]): Result =>
  first && !isDeprecation(first) ? first.result : 'not matched';

/** Such a warning is shown, but doesn't count. */
const isDeprecation = ({ by, result, message = '' }: RuleVerdict): boolean =>
  by === API_SERVER && result === 'warned' && /deprecated/i.test(message);

/** Among equals, the reader's rules come first. */
const byWeight = (verdicts: readonly RuleVerdict[]): RuleVerdict[] =>
  verdicts.toSorted(
    (a, b) =>
      Number(isDeprecation(a)) - Number(isDeprecation(b)) ||
      weightOf(b) - weightOf(a) ||
      Number(isRules(b)) - Number(isRules(a)),
  );

/** A pass or an error that rests on a guess becomes `depends`. A denial or a warning stays as it is. */
export function withGuesses(
  verdicts: readonly RuleVerdict[],
  guesses: readonly EventData['admission.guessed'][],
): RuleVerdict[] {
  const isReplaced = ({ by, result }: RuleVerdict): boolean =>
    guesses.some(
      ({ rule, outcome }) =>
        rule === by &&
        (outcome === 'missing' ? result === 'failed' || result === 'ignored' : !isNotable({ result })),
    );
  const kept = verdicts.filter((verdict) => !isReplaced(verdict));
  const refusals = kept.filter(isRefusal);
  const added = guesses
    // After a refusal, only the guesses behind it can change the answer.
    .filter(({ rule, outcome }) => refusals.every(({ by }) => by === rule && outcome === 'objected'))
    .filter((guess, at, all) => at === all.findIndex(({ about }) => about === guess.about))
    .map(({ rule, about, advice }): RuleVerdict => {
      const { reads = [] } = verdicts.find((each) => each.by === rule && isReplaced(each)) ?? {};
      return { result: 'depends', by: rule, about, message: advice, reads };
    });
  if (verdicts[0]?.result === 'not tested' || added.length === 0) return [...verdicts];
  return byWeight([...kept, ...added]);
}

/** Whether one of the reader's rules said this, and not a part of Kubernetes. */
export const isRules = ({ by }: Pick<RuleVerdict, 'by'>): boolean =>
  by !== API_SERVER && !isBuiltInPlugin(by);

export function reachedValidatingRules(events: readonly TraceEvent[]): boolean {
  const validated = events.findIndex(({ kind }) => kind === 'object.validated');
  const rest = validated < 0 ? events.filter(({ step }) => step === 9) : events.slice(validated);
  return rest.flatMap(verdictsIn).some(isRules);
}

/** An object that the API server found invalid before the rules had their turn is "not tested". */
export function ordered(verdicts: readonly RuleVerdict[], reachedAll: boolean): RuleVerdict[] {
  const own = verdicts.filter(isRules);
  const refusal = verdicts.find(isRefusal);
  // The rule's change may be the reason.
  const isTested = (own.length > 0 && reachedAll) || own.some(({ result }) => result === 'changed');
  return refusal?.by !== API_SERVER || isTested ? byWeight(verdicts) : [{ ...refusal, result: 'not tested' }];
}

export function verdictsIn({ kind, data }: TraceEvent): RuleVerdict[] {
  switch (kind) {
    case 'policy.evaluated': {
      const { request: _request, object: _object, policy, ...verdict } = data;
      return [{ ...verdict, by: policy }];
    }
    case 'admission.skipped':
      return [{ result: 'not matched', by: data.name, message: data.reason }];
    case 'hook.called':
      return [{ result: 'allowed', by: data.hook }];
    case 'hook.remarked':
      return [{ result: data.isWarning ? 'warned' : 'audited', by: data.hook, message: data.message }];
    case 'admission.mutated':
      return isBuiltInPlugin(authorOf(data)) ? [] : [{ result: 'changed', by: authorOf(data) }];
    case 'admission.failed':
      return [{ result: data.ignored ? 'ignored' : 'failed', by: authorOf(data), message: data.message }];
    case 'admission.validated':
      if (data.plugin.endsWith('AdmissionPolicy') || (data.allowed && isBuiltInPlugin(data.plugin)))
        return [];
      return [{ result: data.allowed ? 'allowed' : 'denied', by: authorOf(data), message: data.message }];
    default:
      return [];
  }
}

/** The name of a plugin, a webhook or a policy. The trace adds a policy's binding in parentheses. */
export const authorOf = ({ plugin, hook }: { plugin: string; hook?: string | undefined }): string =>
  hook?.split(' (')[0] ?? plugin;

/** Whether a verdict says more than that the request went through. */
export const isNotable = ({ result }: Pick<RuleVerdict, 'result'>): boolean =>
  result !== 'allowed' && result !== 'not matched';

/** A second round, or a second binding, asks the same rule again. */
export function withoutRepeats(verdicts: readonly RuleVerdict[]): RuleVerdict[] {
  const sorted = verdicts.toSorted((a, b) => weightOf(b) - weightOf(a));
  return sorted.filter(
    (verdict) =>
      verdict ===
      sorted.find(
        ({ by, result, message }) =>
          by === verdict.by &&
          (!isNotable(verdict) || (result === verdict.result && message === verdict.message)),
      ),
  );
}
