/**
 * Applies the matching MutatingAdmissionPolicies to a request's object.
 * Source: k8s.io/apiserver/pkg/admission/plugin/policy/mutating/{dispatcher,reinvocationcontext}.go,
 * policy/generic/policy_dispatcher.go, 1.36.4.
 */
import { type DeepReadonly, deepCopy, deepEqual, deepFreeze, type KubeObject } from '../../../api/object.ts';
import type { PatchOperation } from '../../../api/patch/json-patch.ts';
import { StatusError } from '../../../api/status.ts';
import {
  type AdmissionAttributes,
  type AdmissionContext,
  refused,
} from '../../../plugin-api/admission/admission.ts';
import { goCodec } from '../../decoding/go-codec.ts';
import { perObject } from '../../per-object.ts';
import { asMatched, asRequested } from '../equivalent-resources.ts';
import { MUTATING_POLICIES } from '../order.ts';
import { patchBetween } from '../patched.ts';
import type { Reinvocation } from '../reinvocation.ts';
import { activation } from './activation.ts';
import { type Invocation, invocationNames, invocationsOf, traceEvaluation } from './bound-policies.ts';
import { Evaluator, OutOfBudget } from './expression.ts';
import { FieldReads, type RecordedReads } from './field-reads.ts';
import { compileConditions, evaluateConditions, findConditionReads } from './match-conditions.ts';
import { applyMutation, type CompiledMutation, compileMutation, MutationFailed } from './mutation.ts';
import type { MutatingAdmissionPolicy, Params } from './policy.ts';

interface PolicyError {
  readonly invocation: Invocation<MutatingAdmissionPolicy>;
  readonly message: string;
  /** The reason for the Status response. Absent if the policy or its binding is misconfigured. */
  readonly reason?: 'Invalid';
  readonly unapplied?: PatchOperation | undefined;
  readonly reads?: RecordedReads | undefined;
}

/** Runs the mutating policies for one request, and tracks which of them must run again. */
export class MutatingPolicyRound {
  readonly #reinvocation: Reinvocation;
  #reinvocable = new Set<string>();
  #toReinvoke = new Set<string>();
  #output: DeepReadonly<KubeObject> | undefined;

  constructor(reinvocation: Reinvocation) {
    this.#reinvocation = reinvocation;
  }

  /**
   * Applies the matching policies, and returns the attributes with the mutated object. Throws a StatusError
   * if a policy fails, unless its failurePolicy is Ignore.
   */
  async admit(attributes: AdmissionAttributes, context: AdmissionContext): Promise<AdmissionAttributes> {
    if (attributes.operation === 'DELETE') return attributes;
    const { second } = this.#reinvocation;
    if (second && !deepEqual(this.#output, attributes.object)) this.#requireReinvocation();
    const invocations = invocationsOf<MutatingAdmissionPolicy>('mutating', attributes, context);
    const errors: PolicyError[] = invocations.flatMap((invocation) =>
      invocation.error === undefined ? [] : [{ invocation, message: invocation.error }],
    );
    let current = attributes;
    for (const invocation of invocations) {
      for (const params of invocation.params) {
        const { attributes: matched } = invocation;
        const before = { ...matched, object: asMatched(current.object, matched) };
        const { object } = this.#invoke(invocation, params, before, context, errors);
        if (object !== before.object) current = { ...current, object: asRequested(object, matched) };
      }
    }
    this.#output = current.object;
    for (const { invocation, message, unapplied, reads } of errors)
      traceEvaluation(
        invocation.policy,
        { result: 'failed', message, ...(unapplied && { unapplied }), ...reads },
        current,
        context,
      );
    const fatal = errors.filter(({ invocation }) => invocation.policy.spec.failurePolicy !== 'Ignore');
    if (fatal.length > 0) throw reportDenial(fatal, attributes, context);
    return current;
  }

  #invoke(
    invocation: Invocation<MutatingAdmissionPolicy>,
    params: Params,
    attributes: AdmissionAttributes,
    context: AdmissionContext,
    errors: PolicyError[],
  ): AdmissionAttributes {
    const { policy } = invocation;
    const compiled = compiledPolicy(policy);
    const fail = (message: string, reads?: RecordedReads, unapplied?: PatchOperation): void =>
      void errors.push({ invocation, message, reason: 'Invalid', unapplied, reads });
    const { matches, error, unmet } = evaluateConditions(compiled, attributes, context, params);
    if (error !== undefined) fail(error, unmet);
    else if (unmet) traceEvaluation(policy, { result: 'not matched', ...unmet }, attributes, context);
    if (!matches) return attributes;
    const key = keyOf(invocation, params);
    if (this.#reinvocation.second && !this.#toReinvoke.has(key)) return attributes;
    let current = attributes;
    let read: RecordedReads = {};
    for (const mutation of compiled.mutations) {
      if (!current.object) continue;
      const reads = new FieldReads(activation(current, context, params));
      try {
        current = {
          ...current,
          object: mutateAndDefault(mutation, new Evaluator(reads.values, compiled.variables), current),
        };
        read = { ...read, ...reads.all, reads: [read, reads.all].flatMap((each) => each.reads ?? []) };
      } catch (error) {
        // An object that can't be decoded fails the request, whatever the failurePolicy.
        if (error instanceof StatusError)
          traceEvaluation(
            { ...policy, spec: {} },
            { result: 'failed', message: error.message },
            current,
            context,
          );
        if (!(error instanceof MutationFailed || error instanceof OutOfBudget)) throw error;
        fail(error.message, reads.all, error instanceof MutationFailed ? error.unapplied : undefined);
      }
    }
    const hasChanged = !deepEqual(current.object, attributes.object);
    if (errors.at(-1)?.invocation !== invocation) {
      const conditionReads = hasChanged && findConditionReads(compiled, attributes, context, params);
      traceEvaluation(policy, { result: 'allowed', ...read, ...conditionReads }, attributes, context);
    }
    if (hasChanged) {
      this.#requireReinvocation();
      this.#reinvocation.wanted = true;
      context.emit('admission.mutated', {
        plugin: MUTATING_POLICIES,
        ...invocationNames(invocation),
        before: attributes.object,
        object: current.object,
        patch: patchBetween(attributes.object, current.object),
      });
    }
    if (policy.spec.reinvocationPolicy === 'IfNeeded') this.#reinvocable.add(key);
    return current;
  }

  #requireReinvocation(): void {
    for (const key of this.#reinvocable) this.#toReinvoke.add(key);
    this.#reinvocable.clear();
  }
}

const compiledPolicy = perObject(({ spec }: MutatingAdmissionPolicy) => {
  const { compiler, ...common } = compileConditions(spec);
  return { ...common, mutations: (spec.mutations ?? []).map((each) => compileMutation(compiler, each)) };
});

const keyOf = ({ policy, binding }: Invocation<MutatingAdmissionPolicy>, params: Params): string =>
  [policy.metadata.name, binding?.metadata.name, params?.metadata.namespace, params?.metadata.name].join('/');

/** Applies one mutation, and returns the resulting object, decoded and with its defaults filled in. */
function mutateAndDefault(
  mutation: CompiledMutation,
  evaluator: Evaluator,
  attributes: AdmissionAttributes,
): DeepReadonly<KubeObject> {
  const before = attributes.object as KubeObject;
  const { group, version } = attributes.resource;
  const kind = { group, version, kind: before.kind };
  const changed = applyMutation(mutation, goCodec.finished(before, kind), kind, evaluator);
  const draft = goCodec.draft(changed, kind);
  attributes.resource.defaults?.(draft);
  return deepFreeze(deepCopy<KubeObject>(draft));
}

function reportDenial(
  errors: readonly PolicyError[],
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): StatusError {
  const messages = errors.map(({ invocation: { policy, binding }, message }) => {
    const { name } = policy.metadata;
    const who = binding ? `policy '${name}' with binding '${binding.metadata.name}'` : `policy "${name}"`;
    return `${who} denied request: ${message}`;
  });
  const [first] = errors as readonly [PolicyError];
  const [message] = messages as [string];
  context.emit('admission.validated', {
    plugin: MUTATING_POLICIES,
    ...invocationNames(first.invocation),
    allowed: false,
    message: first.message,
  });
  const { code, reason, details } = refused(attributes, 'admission request denied by policy').status;
  const causes = messages.map((each) => ({ message: each }));
  return new StatusError(code, first.reason ?? reason ?? 'Forbidden', message, { ...details, causes });
}
