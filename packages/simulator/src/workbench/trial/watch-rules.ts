/**
 * Records each guess (a value that the reader didn't supply) that an admission rule read, or that decided
 * whether it ran. explain/questions/admission-guesses.ts decides what that means for the request's result.
 */

import type { HoldsWithout, WatchedContext } from '../../apiserver/admission/hook-call.ts';
import type { RequestContext } from '../../apiserver/request/request-context.ts';
import type { FieldRead } from '../../apiserver/trace-events.ts';
import type {
  AdmissionAttributes,
  AdmissionChain,
  AdmissionContext,
} from '../../plugin-api/admission/admission.ts';
import type { EventData, TraceEvent } from '../../trace/events.ts';
import type { Trace } from '../../trace/trace.ts';
import { findSelectorGuesses } from './guessed-selectors.ts';
import type { Guesses } from './guesses.ts';
import type { RuleAnswer, RuleReads } from './rule-reads.ts';
import type { AdmissionRule } from './rules.ts';
import type { Guess } from './trace-events.ts';
import { HookReads, likelyReads } from './unseen-reads.ts';

type GuessOutcome = EventData['admission.guessed']['outcome'];

/** What happened to one request in one phase of admission, mutating or validating. */
interface Phase {
  readonly attributes: AdmissionAttributes;
  readonly context: AdmissionContext;
  readonly events: readonly TraceEvent[];
  readonly hookReads: HookReads;
  /** For the reads of each policy evaluation, a way to test whether its result needs them. */
  readonly reevaluations: ReadonlyMap<readonly FieldRead[], HoldsWithout>;
  readonly isRefused: boolean;
}

export class RuleWatch {
  /** The recorded reads for each of the reader's rules. */
  reads: readonly RuleReads[] = [];
  /** The lines to print, one for each guess that affected a rule. */
  readonly notes = new Set<string>();
  readonly #trace: Trace;
  readonly #guesses: Guesses;

  constructor(trace: Trace, guesses: Guesses) {
    this.#trace = trace;
    this.#guesses = guesses;
  }

  /** Wraps an admission chain, so that it also emits `admission.guessed` and `admission.filled`. */
  instrument(chain: AdmissionChain): AdmissionChain {
    const watch =
      <T>(
        isValidating: boolean,
        run: (attributes: AdmissionAttributes, context: AdmissionContext) => Promise<T>,
      ) =>
      async (attributes: AdmissionAttributes, context: WatchedContext): Promise<T> => {
        const start = this.#trace.events.length;
        const phaseReads = this.reads.filter(({ rule }) => rule.isValidating === isValidating);
        const hookReads = new HookReads();
        context.watchReview = (hook, review) => {
          const reads = phaseReads.find(({ rule }) => rule.name === hook);
          return hookReads.instrument(hook, reads?.instrument(review) ?? review);
        };
        const reevaluations = new Map<readonly FieldRead[], HoldsWithout>();
        context.watchReads = (reads, holdsWithout) => reevaluations.set(reads, holdsWithout);
        if (!isValidating) this.#guesses.recordRequest(attributes);
        let isRefused = true;
        try {
          const result = await run(attributes, context);
          isRefused = false;
          return result;
        } finally {
          const { id } = context as RequestContext;
          const events = this.#trace.events.slice(start).filter(({ data }) => Object(data).request === id);
          const phase = { attributes, context, events, hookReads, reevaluations, isRefused };
          const objects = [attributes.object ?? [], attributes.oldObject ?? []].flat();
          for (const reads of phaseReads) {
            const { rule } = reads;
            const answers = rule.isHook ? hookAnswers(rule, phase) : policyAnswers(rule, events);
            reads.add(objects, answers);
            this.#check(rule, answers, phase);
          }
          const filled =
            events.some(({ kind }) => kind === 'hook.called') && this.#guesses.listGuessedValues(attributes);
          if (filled && filled.values.length > 0) context.emit('admission.filled', filled);
          if (isRefused) this.#checkPodSecurity(phase);
        }
      };
    return {
      ...chain,
      admit: watch(false, chain.admit.bind(chain)),
      validate: watch(true, chain.validate.bind(chain)),
    };
  }

  #check(rule: AdmissionRule, answers: readonly RuleAnswer[], phase: Phase): void {
    const { attributes, context, events, isRefused } = phase;
    const { skipped, matched } = findSelectorGuesses(rule, attributes, context, this.#guesses, events);
    // Ignore a skipped mutating rule if this phase rejected the request, which a later mutation couldn't
    // prevent.
    if (skipped && (rule.isValidating || !isRefused)) this.#record(rule, skipped, 'passed', phase);
    if (matched && answers.some(({ hasActed }) => hasActed)) this.#record(rule, matched, 'objected', phase);
    for (const { reads, hasActed, missingKey } of answers)
      for (const read of this.#withoutNeedlessReads(reads, rule, phase)) {
        const guess = this.#guesses.findGuess(read, rule, attributes, reads);
        if (!guess) continue;
        const isMissing = read.value === undefined && read.path.at(-1) === missingKey;
        this.#record(rule, guess, isMissing ? 'missing' : hasActed ? 'objected' : 'passed', phase);
      }
  }

  /** Leaves out an evaluation's reads if no guess can change its result, as in `isAdmin || true`. */
  #withoutNeedlessReads(
    reads: readonly FieldRead[],
    rule: AdmissionRule,
    { attributes, reevaluations }: Phase,
  ): readonly FieldRead[] {
    const isGuess = (read: FieldRead): boolean =>
      this.#guesses.findGuess(read, rule, attributes, reads) !== undefined;
    const [evaluated = [], holdsWithout] = [...reevaluations].find(([[first]]) => first === reads[0]) ?? [];
    return evaluated.some(isGuess) && holdsWithout?.(isGuess) ? reads.slice(evaluated.length) : reads;
  }

  #checkPodSecurity(phase: Phase): void {
    const name = 'PodSecurity';
    const guess =
      phase.events.some(
        ({ kind, data }) => kind === 'admission.validated' && data.plugin === name && !data.allowed,
      ) && this.#guesses.levelGuess(phase.attributes.namespace);
    if (guess) this.#record({ name, isValidating: true }, guess, 'objected', phase);
  }

  #record(
    { name, isValidating }: Pick<AdmissionRule, 'name' | 'isValidating'>,
    guess: Guess,
    outcome: GuessOutcome,
    { attributes, context }: Phase,
  ): void {
    context.emit('admission.guessed', { ...guess, rule: name, isValidating, outcome });
    if (attributes.resource.resource !== 'events')
      this.notes.add(`Note: For ${name}, we had to guess ${guess.about}. ${guess.advice}`);
  }
}

const hasMutated = ({ name }: AdmissionRule, events: readonly TraceEvent[]): boolean =>
  events.some(({ kind, data }) => kind === 'admission.mutated' && data.hook === name);

const policyAnswers = (rule: AdmissionRule, events: readonly TraceEvent[]): RuleAnswer[] =>
  events.flatMap(({ kind, data }) => {
    if (kind !== 'policy.evaluated' || data.policy !== rule.name) return [];
    const { result, expression, reads = [], conditionReads = [], hasMoreReads, missingKey } = data;
    const isPass = result === 'allowed' || (result === 'audited' && !expression);
    return {
      reads: [...reads, ...conditionReads, ...(hasMoreReads ? likelyReads(rule) : [])],
      hasActed: isPass ? hasMutated(rule, events) : result !== 'not matched',
      hasFailed: missingKey !== undefined,
      missingKey,
    };
  });

function hookAnswers(rule: AdmissionRule, { events, hookReads }: Phase): RuleAnswer[] {
  const hookEvents = events.filter(({ data }) => Object(data).hook === rule.name);
  if (hookEvents.length === 0) return [];
  const hasActed = hookEvents.some(({ kind, data }) =>
    kind === 'admission.validated' ? !data.allowed : /^(?:admission\.|hook\.remarked)/.test(kind),
  );
  const hasFailed = hookEvents.some(({ kind }) => kind === 'admission.failed');
  return [{ reads: hookReads.of(rule), hasActed, hasFailed, missingKey: hasFailed ? 'extra' : undefined }];
}
