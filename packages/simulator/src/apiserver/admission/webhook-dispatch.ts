/**
 * Finds the webhooks that match a request, calls them, and applies their responses.
 * Source: k8s.io/apiserver/pkg/admission/plugin/webhook/{generic,mutating,validating,request,errors}, 1.36.4.
 */

import { type DeepReadonly, deepCopy, deepEqual, deepFreeze, type KubeObject } from '../../api/object.ts';
import { applyJsonPatch, type PatchOperation } from '../../api/patch/json-patch.ts';
import { patchError } from '../../api/patch/operation-error.ts';
import { PatchError } from '../../api/patch/patch-error.ts';
import { badRequest, internalError, StatusError } from '../../api/status.ts';
import {
  type AdmissionAttributes,
  type AdmissionContext,
  refused,
} from '../../plugin-api/admission/admission.ts';
import type { EventData } from '../../trace/events.ts';
import type { ExpectedKind } from '../decoding/codec.ts';
import { kindOf, registeredType } from '../decoding/decode.ts';
import { goCodec } from '../decoding/go-codec.ts';
import { describeUnknownConversion, describeUnregisteredKind } from '../decoding/wrong-kind.ts';
import { asRequested, matchedAs } from './equivalent-resources.ts';
import type { AdmissionRequest, ReviewResponse } from './hooks.ts';
import { POLICY_GROUP } from './links.ts';
import { isFromPerson, isSelected, ruleMatches, traceSkip } from './matching.ts';
import { MUTATING_WEBHOOKS, VALIDATING_WEBHOOKS } from './order.ts';
import { patchBetween } from './patched.ts';
import type { Reinvocation } from './reinvocation.ts';
import { runWithDeadline } from './request-deadline.ts';
import { optionsOf, targetOf, userInfoOf } from './request-parts.ts';
import { CallFailed, type Webhook } from './webhook.ts';

/** The object of a request. It's undefined for DELETE. */
type ReviewedObject = DeepReadonly<KubeObject> | undefined;

/** Calls the mutating webhooks in order for one request, and tracks which of them must run again. */
export class MutatingRound {
  readonly #webhooks: readonly Webhook[];
  readonly #reinvocation: Reinvocation;
  #reinvocable = new Set<Webhook>();
  #toReinvoke = new Set<Webhook>();
  #output: ReviewedObject;

  constructor(webhooks: readonly Webhook[], reinvocation: Reinvocation) {
    this.#webhooks = webhooks;
    this.#reinvocation = reinvocation;
  }

  async admit(attributes: AdmissionAttributes, context: AdmissionContext): Promise<AdmissionAttributes> {
    const { second } = this.#reinvocation;
    if (second && !deepEqual(this.#output, attributes.object)) this.#requireReinvocation();
    let current = attributes;
    for (const [index, webhook] of this.#webhooks.entries()) {
      const matched =
        second && !this.#toReinvoke.has(webhook) ? undefined : await matchWebhook(webhook, current, context);
      if (!matched) continue;
      const where = `round_${second ? 1 : 0}_index_${index}`;
      const object = await this.#callAndPatch(webhook, matched, context, where);
      if (object !== matched.object) {
        current = { ...current, object: asRequested(object, matched) };
        this.#requireReinvocation();
        this.#reinvocation.wanted = true;
      }
      if (webhook.reinvocationPolicy === 'IfNeeded') this.#reinvocable.add(webhook);
    }
    this.#output = current.object;
    return current;
  }

  /** Calls one webhook, and returns the object with the webhook's patch applied. */
  async #callAndPatch(
    webhook: Webhook,
    attributes: AdmissionAttributes,
    context: AdmissionContext,
    where: string,
  ): Promise<ReviewedObject> {
    const { name, configuration } = webhook;
    let mutated = false;
    try {
      const response = await callWebhook(webhook, attributes, context, MUTATING_WEBHOOKS);
      if (!response)
        context.auditAnnotations[`failed-open.mutation.webhook.admission.k8s.io/${where}`] = name;
      const object = response ? await applyPatch(name, response, attributes, context) : attributes.object;
      mutated = object !== attributes.object;
      return object;
    } finally {
      const value = JSON.stringify({ configuration, webhook: name, mutated });
      context.auditAnnotations[`mutation.webhook.admission.k8s.io/${where}`] = value;
    }
  }

  #requireReinvocation(): void {
    for (const webhook of this.#reinvocable) this.#toReinvoke.add(webhook);
    this.#reinvocable.clear();
  }
}

/** Asks all validating webhooks at once, and reports the first denial that arrives. */
export async function askValidatingWebhooks(
  webhooks: readonly Webhook[],
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Promise<void> {
  const { sim } = context.server;
  const asked: (readonly [Webhook, AdmissionAttributes])[] = [];
  for (const webhook of webhooks) {
    const matched = await matchWebhook(webhook, attributes, context);
    if (matched) asked.push([webhook, matched]);
  }
  const refusals: unknown[] = [];
  const processes = asked.map(([webhook, matched], index) =>
    sim.spawn(`call of webhook ${webhook.name}`, async () => {
      try {
        const response = await callWebhook(webhook, matched, context, VALIDATING_WEBHOOKS);
        const where = `failed-open.validating.webhook.admission.k8s.io/round_0_index_${index}`;
        if (!response) context.auditAnnotations[where] = webhook.name;
      } catch (error) {
        refusals.push(error);
      }
    }),
  );
  for (const process of processes) await sim.join(process);
  if (refusals.length > 0) throw refusals[0];
}

/**
 * Returns the request converted to the webhook's version, or undefined if the webhook doesn't match.
 * Source: webhook/predicates, webhook/matchconditions.
 */
async function matchWebhook(
  webhook: Webhook,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Promise<AdmissionAttributes | undefined> {
  const { rules = [], matchPolicy = 'Equivalent', matchConditions, failurePolicy } = webhook;
  // Webhooks don't apply to their own configurations. Otherwise, a broken one couldn't be removed.
  if (attributes.resource.group === POLICY_GROUP) return undefined;
  const matched = matchedAs(attributes, matchPolicy, (each) => rules.some((rule) => ruleMatches(rule, each)));
  if (!matched || !isSelected(webhook, attributes, context)) {
    traceSkip(webhook.name, matched ? webhook : {}, attributes, context);
    return undefined;
  }
  if (!matchConditions?.length) return matched;
  const { compiledWebhookConditions, evaluateConditions } = await context.server.sim.load(
    () => import('./policies/match-conditions.ts'),
  );
  const { matches, error } = evaluateConditions(compiledWebhookConditions(matchConditions), matched, context);
  if (matches) return matched;
  if (error !== undefined && failurePolicy !== 'Ignore') throw refused(attributes, error);
  if (isFromPerson(attributes, context))
    context.emit('admission.skipped', { name: webhook.name, reason: "Its matchConditions aren't all true." });
  return undefined;
}

/** Calls a webhook. Returns undefined if a failed call is ignored, and throws a StatusError for a denial. */
async function callWebhook(
  webhook: Webhook,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
  plugin: string,
): Promise<ReviewResponse | undefined> {
  const { name: hook, sideEffects } = webhook;
  if (attributes.dryRun && (sideEffects === 'Some' || sideEffects === 'Unknown')) {
    throw badRequest(`admission webhook "${hook}" does not support dry run`);
  }
  const review = buildReview(attributes, context);
  context.emit('hook.called', { plugin, hook, review });
  let response: ReviewResponse;
  try {
    const call = (): Promise<ReviewResponse> => webhook.call(review, context);
    // Streams such as exec have no deadline.
    response = await (attributes.operation === 'CONNECT' ? call() : runWithDeadline(context, call));
  } catch (error) {
    if (!(error instanceof CallFailed)) throw error;
    const message = `failed calling webhook "${hook}": ${error.message}`;
    const ignored = webhook.failurePolicy === 'Ignore';
    context.emit('admission.failed', { plugin, hook, message, reason: error.reason, ignored });
    if (ignored) return undefined;
    throw internalError(message);
  }
  for (const [key, value] of Object.entries(response.auditAnnotations ?? {})) {
    context.auditAnnotations[`${hook}/${key}`] = value;
    context.emit('hook.remarked', { hook, message: `${key}: ${value}`, isWarning: false });
  }
  // Warnings become HTTP headers, which can't be empty or contain control characters.
  for (const message of (response.warnings ?? []).filter((text) => /^\P{Cc}+$/u.test(text))) {
    context.warnings.push(message);
    context.emit('hook.remarked', { hook, message, isWarning: true });
  }
  const refusal = response.allowed ? undefined : denialError(hook, response.status);
  if (plugin === VALIDATING_WEBHOOKS || refusal) {
    context.emit('admission.validated', {
      plugin,
      hook,
      allowed: response.allowed,
      ...(refusal && { message: refusal.message, reason: reasonIn(response.status) }),
    });
  }
  if (refusal) throw refusal;
  return response;
}

const reasonIn = (status: ReviewResponse['status']): string => status?.message || status?.reason || '';

/** Builds the error for a webhook's denial. Source: webhook/errors/statuserror.go `ToStatusErr`. */
function denialError(name: string, status: ReviewResponse['status']): StatusError {
  const { code = 0, reason = '', details } = status ?? {};
  const why = reasonIn(status);
  const text = `admission webhook "${name}" denied the request${why ? `: ${why}` : ' without explanation'}`;
  return new StatusError(Math.max(code, 400), reason, text, details);
}

function buildReview(
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): AdmissionRequest<KubeObject> {
  const { resource, name, namespace, operation, user, object, oldObject, dryRun } = attributes;
  const target = targetOf(attributes, object?.kind ?? resource.kind);
  const shown = (each: ReviewedObject): DeepReadonly<KubeObject> | null =>
    each ? (context.codec?.finished(each as KubeObject, target.kind) ?? each) : null;
  return deepFreeze({
    uid: context.server.random.uuid(),
    ...target,
    name,
    namespace,
    operation,
    userInfo: userInfoOf(user),
    object: shown(object) as DeepReadonly<KubeObject>,
    oldObject: shown(oldObject),
    dryRun,
    options: optionsOf(attributes),
  });
}

/** Applies a webhook's patch and fills in defaults. Returns the same object if nothing changed. */
async function applyPatch(
  hook: string,
  { patch = [] }: ReviewResponse,
  { object: before, resource }: AdmissionAttributes,
  context: AdmissionContext,
): Promise<ReviewedObject> {
  if (patch.length === 0) return before;
  if (!before)
    throw internalError(
      `admission webhook "${hook}" attempted to modify the object, which is not supported for this operation`,
    );
  const { sim } = context.server;
  // Load all Go types, because the patch may turn the object into a kind of another API group.
  if (patch.some((operation) => operation?.path === '' || operation?.path === '/apiVersion'))
    await sim.load(() => import('../../api/go-types/other-tables.ts'));
  const kind = { ...resource, kind: before.kind };
  const base = goCodec.finished(before as KubeObject, kind);
  const operations = patch as readonly PatchOperation[];
  const result = operations.reduce<unknown>(
    (object, operation) => applyOperation(object, operation, hook, context),
    base,
  );
  checkKind(result as KubeObject, before, kind);
  const message = decodeError(result, kind);
  if (message !== undefined) {
    const operation = operations.findLast(
      (_, at) => !decodeError(applyJsonPatch(base, operations.slice(0, at)), kind),
    );
    if (operation) {
      const needsQuotes = NOT_A_STRING.test(message);
      traceUnapplied(hook, message, { operation, object: result, needsQuotes }, context);
    }
  }
  const draft = goCodec.draft(result, kind);
  // The changes are copied, because defaults are added to the draft later.
  const changes = deepCopy(patchBetween(goCodec.draft(base, kind), draft));
  if (changes.length === 0) return before;
  const changed = deepFreeze(deepCopy(draft));
  context.emit('admission.mutated', {
    plugin: MUTATING_WEBHOOKS,
    hook,
    before,
    object: changed,
    patch: changes,
    returned: deepCopy(patch as PatchOperation[]),
  });
  resource.defaults?.(draft);
  if (deepEqual(draft, changed)) return changed;
  const object = deepFreeze(draft);
  context.emit('object.defaulted', { before: changed, object });
  return object;
}

const NOT_A_STRING = /cannot unmarshal (?:number|bool) .* of type string$/;

/** Returns the error from decoding a patched object, if any, such as for a number in a label. */
function decodeError(object: unknown, kind: ExpectedKind): string | undefined {
  try {
    goCodec.draft(object, kind);
    return undefined;
  } catch (error) {
    if (error instanceof StatusError) return error.status.details?.causes?.[0]?.message ?? error.message;
    throw error;
  }
}

/** Throws a 500 if a patch has turned a built-in object into another kind. */
function checkKind(result: KubeObject, before: DeepReadonly<KubeObject>, expected: ExpectedKind): void {
  const isSame = result.kind === before.kind && result.apiVersion === before.apiVersion;
  if (isSame || expected.decodeCustomResource) return;
  const declared = { kind: String(result.kind ?? ''), apiVersion: String(result.apiVersion ?? '') };
  const actual = kindOf(declared, expected);
  const type = registeredType(actual, expected);
  if (!type) throw internalError(describeUnregisteredKind(actual, expected));
  if (actual.kind !== expected.kind)
    throw new StatusError(500, '', describeUnknownConversion(type, expected));
}

/** Applies one operation of a patch. If that fails, the request fails regardless of the failurePolicy. */
function applyOperation(
  object: unknown,
  operation: PatchOperation,
  hook: string,
  context: AdmissionContext,
): unknown {
  try {
    return applyJsonPatch(object, [operation]);
  } catch (error) {
    if (!(error instanceof PatchError)) throw error;
    const message = patchError(object, operation);
    traceUnapplied(hook, message, { operation, object }, context);
    throw internalError(message);
  }
}

function traceUnapplied(
  hook: string,
  message: string,
  unapplied: NonNullable<EventData['admission.failed']['unapplied']>,
  context: AdmissionContext,
): void {
  context.emit('admission.failed', { plugin: MUTATING_WEBHOOKS, hook, message, ignored: false, unapplied });
}
