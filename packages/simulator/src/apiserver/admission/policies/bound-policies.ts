/**
 * Finds the policies, bindings and parameters that apply to a request.
 * Source: k8s.io/apiserver/pkg/admission/plugin/policy/{generic,matching}, 1.36.4.
 */

import type { KubeObject } from '../../../api/object.ts';
import { labelSelector } from '../../../api/selectors.ts';
import type { AdmissionAttributes, AdmissionContext } from '../../../plugin-api/admission/admission.ts';
import type { EventData } from '../../../trace/events.ts';
import type { Server } from '../../request/request-context.ts';
import { findKind } from '../../resources/registry.ts';
import type { StoredResource } from '../../storage/stored-resource.ts';
import { matchedAs } from '../equivalent-resources.ts';
import { POLICY_GROUP, sortedByName } from '../links.ts';
import { isSelected, ruleMatches, traceSkip } from '../matching.ts';
import type { MatchResources, ParamKind, ParamRef, Params, PolicyBinding, PolicySpec } from './policy.ts';

type Policy = KubeObject & { readonly spec: PolicySpec };

/** A policy with one of its bindings and that binding's parameters, or a configuration error. */
export interface Invocation<P extends Policy> {
  readonly policy: P;
  /** The request, converted to the version that the policy's rules match. */
  readonly attributes: AdmissionAttributes;
  /** The policy's binding. Undefined if `error` is about the policy itself. */
  readonly binding: PolicyBinding | undefined;
  readonly params: readonly Params[];
  readonly error?: string;
}

/** Returns the invocations for a request, sorted by policy name and then by binding name. */
export function invocationsOf<P extends Policy>(
  kind: 'validating' | 'mutating',
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): readonly Invocation<P>[] {
  const { server } = context;
  if (isExempt(attributes)) return [];
  const policies = sortedByName(server.list<P>(POLICY_GROUP, `${kind}admissionpolicies`));
  const bindings = sortedByName(server.list<PolicyBinding>(POLICY_GROUP, `${kind}admissionpolicybindings`));
  const invocations: Invocation<P>[] = [];
  for (const policy of policies) {
    const bound = bindings.filter(({ spec }) => spec.policyName === policy.metadata.name);
    const matched = matchedBy(policy.spec.matchConstraints, attributes, context);
    const { name = '' } = policy.metadata;
    if (!matched) traceSkip(name, policy.spec.matchConstraints ?? {}, attributes, context);
    if (bound.length === 0 || !matched) continue;
    const unknown = unknownParamKind(policy.spec.paramKind, context);
    if (unknown !== undefined) {
      const error = `failed to configure policy: failed to find resource referenced by paramKind: '${unknown}'`;
      invocations.push({ policy, attributes: matched, binding: undefined, params: [], error });
      continue;
    }
    for (const binding of bound) {
      if (!matchedBy(binding.spec.matchResources, attributes, context)) {
        traceSkip(name, binding.spec.matchResources ?? {}, attributes, context, "Its binding's");
        continue;
      }
      const params = paramsOf(policy.spec.paramKind, binding.spec.paramRef, attributes, context);
      if (params.length === 0)
        context.emit('admission.skipped', { name, reason: 'Its binding found no params.' });
      const outcome =
        typeof params === 'string'
          ? { params: [], error: `failed to configure binding: ${params}` }
          : { params };
      invocations.push({ policy, attributes: matched, binding, ...outcome });
    }
  }
  return invocations;
}

/**
 * Whether policies skip this request. They don't apply to policies and their bindings, or to token and access
 * reviews.
 */
function isExempt({ resource: { group, resource } }: AdmissionAttributes): boolean {
  if (group === POLICY_GROUP) return resource.includes('admissionpolic');
  return group === 'authentication.k8s.io' || group === 'authorization.k8s.io';
}

/** Returns the paramKind as Go prints it if no such resource exists, and undefined otherwise. */
function unknownParamKind(paramKind: ParamKind | undefined, context: AdmissionContext): string | undefined {
  if (!paramKind || resourceOf(paramKind, context)) return undefined;
  const { apiVersion = '', kind = '' } = paramKind;
  return `${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`;
}

/** Finds the resource for a paramKind, which is usually a custom resource. */
function resourceOf(paramKind: ParamKind, { server }: AdmissionContext): StoredResource | undefined {
  const { apiVersion = '', kind = '' } = paramKind;
  const { moreKinds } = server as Pick<Server, 'moreKinds'>;
  return findKind(apiVersion, kind) ?? moreKinds?.findKind(apiVersion, kind);
}

/** The outcome of evaluating a policy, as recorded in a `policy.evaluated` trace event. */
export type Evaluation = Omit<EventData['policy.evaluated'], 'request' | 'policy' | 'object'>;

export function traceEvaluation(
  { metadata, spec }: Policy,
  evaluation: Evaluation,
  { object, oldObject }: AdmissionAttributes,
  context: AdmissionContext,
): void {
  const result =
    evaluation.result === 'failed' && spec.failurePolicy === 'Ignore' ? 'ignored' : evaluation.result;
  context.emit('policy.evaluated', {
    policy: metadata.name ?? '',
    ...evaluation,
    ...(evaluation.message !== undefined &&
      /^(?:failed|ignored)$/.test(result) &&
      parseCelError(evaluation.message)),
    result,
    object: object ?? oldObject,
  });
}

/**
 * Extracts CEL's error, and the name of any missing key, from the sentence that Kubernetes wraps around it.
 */
function parseCelError(error: string): Pick<Evaluation, 'reason' | 'missingKey'> {
  const missingKey = /no such key: (.+)$/.exec(error)?.[1];
  return {
    reason: error.replace(/^(?:Internal error occurred|expression '.*?' resulted in error): /s, ''),
    ...(missingKey && { missingKey }),
  };
}

/** Returns the names of the policy and its binding, as fields for a trace event. */
export const invocationNames = ({
  policy,
  binding,
}: Invocation<Policy>): { hook: string; binding?: string } => ({
  hook: policy.metadata.name ?? '',
  ...(binding && { binding: binding.metadata.name ?? '' }),
});

/** Returns the request converted to the matching version, or undefined if it doesn't match. */
export function matchedBy(
  resources: MatchResources = {},
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): AdmissionAttributes | undefined {
  const { resourceRules = [], excludeResourceRules = [], matchPolicy = 'Equivalent' } = resources;
  if (!isSelected(resources, attributes, context)) return undefined;
  const among = (rules: typeof resourceRules) => (each: AdmissionAttributes) =>
    rules.some(
      (rule) =>
        ruleMatches(rule, each) && (!rule.resourceNames?.length || rule.resourceNames.includes(each.name)),
    );
  if (matchedAs(attributes, matchPolicy, among(excludeResourceRules))) return undefined;
  return resourceRules.length === 0 ? attributes : matchedAs(attributes, matchPolicy, among(resourceRules));
}

/** Finds a binding's parameter objects. Returns `[null]` if it takes none, and a string for an error. */
function paramsOf(
  kind: ParamKind | undefined,
  ref: ParamRef | undefined,
  { namespace }: AdmissionAttributes,
  context: AdmissionContext,
): readonly Params[] | string {
  if (!kind || !ref) return [null];
  const { server } = context;
  const resource = resourceOf(kind, context) as StoredResource;
  if (ref.namespace && !resource.namespaced)
    return 'paramRef.namespace must not be provided for a cluster-scoped `paramKind`';
  const paramsNamespace = resource.namespaced ? ref.namespace || namespace : '';
  if (resource.namespaced && paramsNamespace === '')
    return 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources';
  const { group, resource: plural } = resource;
  const selector = ref.selector && labelSelector(ref.selector);
  const params = ref.name
    ? [server.lookup<KubeObject>(group, plural, paramsNamespace, ref.name)].filter(
        (each) => each !== undefined,
      )
    : server
        .list<KubeObject>(group, plural, paramsNamespace)
        .filter(({ metadata }) => selector?.matches(metadata.labels ?? {}));
  if (params.length === 0 && ref.parameterNotFoundAction === 'Deny')
    return 'no params found for policy binding with `Deny` parameterNotFoundAction';
  return params;
}
