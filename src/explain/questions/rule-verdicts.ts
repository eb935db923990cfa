/** The verdicts of the policies, webhooks and admission plugins on one request, ordered by severity. */

import { isBuiltInPlugin } from '@one-pod/simulator/internal/apiserver/admission/order.ts';
import type { EventData, TraceEvent } from '#engine';

type Evaluation = EventData['policy.evaluated'];

/**
 * The possible results, most severe first. `ignored` is a failure that didn't reject the request. `depends`
 * means that the result relies on a value that we guessed.
 */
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
export type AdmissionResult = (typeof RESULTS)[number];

export interface RuleVerdict extends Pick<Evaluation, 'expression' | 'reads' | 'missingKey'> {
  readonly result: AdmissionResult;
  readonly by: string;
  /** The denial, warning or error. For `depends`, it says what to paste or type to settle the guess. */
  readonly message?: string | undefined;
  /** The message's core, without the rule's name and expression. */
  readonly reason?: string | undefined;
  /** For `depends`, what was guessed. */
  readonly about?: string;
  /** The guesses that the verdict relies on, for results other than `depends`. */
  readonly guesses?: readonly EventData['admission.guessed'][];
}

export const API_SERVER = 'the API server';

export const isRefusal = ({ result }: Pick<RuleVerdict, 'result'>): boolean =>
  result === 'denied' || result === 'failed';

export const severityOf = ({ result }: Pick<RuleVerdict, 'result'>): number => -RESULTS.indexOf(result);

export const isObjection = (verdict: Pick<RuleVerdict, 'result'>): boolean =>
  severityOf(verdict) >= severityOf({ result: 'audited' });

export const resultOf = ([first]: readonly RuleVerdict[]): AdmissionResult =>
  first && !isServerWarning(first) ? first.result : 'not matched';

/**
 * Whether a verdict is a warning from the API server itself, as for a deprecated API. These are shown, but
 * don't affect the result.
 */
export const isServerWarning = ({ by, result }: RuleVerdict): boolean =>
  by === API_SERVER && result === 'warned';

/** Sorts verdicts with the most severe first. In a tie, the reader's rules come before built-in plugins. */
export const sortBySeverity = (verdicts: readonly RuleVerdict[]): RuleVerdict[] =>
  verdicts.toSorted(
    (a, b) =>
      Number(isServerWarning(a)) - Number(isServerWarning(b)) ||
      severityOf(b) - severityOf(a) ||
      Number(isFromReaderRule(b)) - Number(isFromReaderRule(a)),
  );

/** Whether a verdict comes from one of the reader's rules, as opposed to Kubernetes itself. */
export const isFromReaderRule = ({ by }: Pick<RuleVerdict, 'by'>): boolean =>
  by !== API_SERVER && !isBuiltInPlugin(by);

function reachedValidatingRules(events: readonly TraceEvent[]): boolean {
  const validated = events.findIndex(({ kind }) => kind === 'object.validated');
  const rest = validated < 0 ? events.filter(({ step }) => step === 9) : events.slice(validated);
  return rest.flatMap(verdictsIn).some(isFromReaderRule);
}

/**
 * A request's verdicts, each once, with the most severe first. If the API server rejects the object before it calls
 * the reader's policies and webhooks, the only verdict is `not tested`.
 * @param hasValidating the reader has a validating policy or webhook, which only sees a valid object
 */
export function finalizeVerdicts(
  all: readonly RuleVerdict[],
  events: readonly TraceEvent[],
  hasValidating: boolean,
): RuleVerdict[] {
  const verdicts = withoutRepeats(all);
  const refusal = verdicts.find(isRefusal);
  if (refusal?.by !== API_SERVER) return sortBySeverity(verdicts);
  const readerVerdicts = verdicts.filter(isFromReaderRule);
  const calledAll = readerVerdicts.length > 0 && (!hasValidating || reachedValidatingRules(events));
  // The reader's own mutation may have made the object invalid.
  const isTested = calledAll || readerVerdicts.some(({ result }) => result === 'changed');
  return isTested ? sortBySeverity(verdicts) : [{ ...refusal, result: 'not tested' }];
}

export function verdictsIn({ kind, data }: TraceEvent): RuleVerdict[] {
  switch (kind) {
    case 'policy.evaluated': {
      const {
        request: _request,
        object: _object,
        warnings: _warnings,
        conditionReads: _reads,
        policy,
        ...verdict
      } = data;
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
    case 'admission.failed': {
      const { ignored, message, reason } = data;
      return [{ result: ignored ? 'ignored' : 'failed', by: authorOf(data), message, reason }];
    }
    case 'admission.validated':
      if (data.plugin.endsWith('AdmissionPolicy') || (data.allowed && isBuiltInPlugin(data.plugin)))
        return [];
      return [
        {
          result: data.allowed ? 'allowed' : 'denied',
          by: authorOf(data),
          message: data.message,
          reason: data.reason,
        },
      ];
    default:
      return [];
  }
}

/** Returns the name of the webhook or policy behind an event, or else that of the admission plugin. */
export const authorOf = ({ plugin, hook }: { plugin: string; hook?: string | undefined }): string =>
  hook ?? plugin;

/** Whether a verdict says more than that the request went through. */
export const isNotable = ({ result }: Pick<RuleVerdict, 'result'>): boolean =>
  result !== 'allowed' && result !== 'not matched';

/** Removes duplicate verdicts, such as those from a reinvoked webhook or a policy with two bindings. */
function withoutRepeats(verdicts: readonly RuleVerdict[]): RuleVerdict[] {
  const sorted = verdicts.toSorted((a, b) => severityOf(b) - severityOf(a));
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
