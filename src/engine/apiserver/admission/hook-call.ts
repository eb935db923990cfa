/** Wraps a custom admission hook as a Webhook. served-webhook.ts calls those that have a server. */

import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { deepCopy, type KubeObject } from '../../api/object.ts';
import type { AdmissionContext } from '../../plugin-api/admission/admission.ts';
import { host } from '../../sim/host.ts';
import { isLanguageError } from '../../sim/language-errors.ts';
import type { FieldRead } from '../trace-events.ts';
import type {
  AdmissionRequest,
  MutatingHook,
  MutatingWebhook,
  ReviewResponse,
  ValidatingHook,
  ValidatingWebhook,
} from './hooks.ts';
import { CallFailed, callReaderCode, TIMEOUT_SECONDS_DEFAULT, type Webhook } from './webhook.ts';

type HookFunction = MutatingHook<KubeObject> | ValidatingHook<KubeObject>;
export type AnyHook = HookFunction | MutatingWebhook | ValidatingWebhook;

/**
 * An admission context with callbacks that record which fields a hook or policy reads. They're set by the
 * workbench, the page where readers test their hooks and policies.
 */
export interface WatchedContext extends AdmissionContext {
  watchReview?: (hook: string, review: AdmissionRequest<KubeObject>) => AdmissionRequest<KubeObject>;
  watchReads?: (reads: readonly FieldRead[], holdsWithout: HoldsWithout) => void;
}

/** Tests whether a policy's expressions have the same result without the fields that `isUnknown` selects. */
export type HoldsWithout = (isUnknown: (read: FieldRead) => boolean) => boolean;

export function webhookOf(hook: AnyHook, mutates: boolean): Webhook {
  const { name, rules, failurePolicy, namespaceSelector, objectSelector, sideEffects } = hook;
  const { timeoutSeconds = TIMEOUT_SECONDS_DEFAULT, reinvocationPolicy } = hook as MutatingWebhook;
  return {
    name,
    configuration: name,
    rules,
    failurePolicy,
    namespaceSelector,
    objectSelector,
    matchConditions: hook.matchConditions ?? [],
    sideEffects,
    reinvocationPolicy,
    async call(review, context) {
      if (!('clientConfig' in hook)) return call(hook, timeoutSeconds, review, context);
      const { callServer } = await context.server.sim.load(() => import('./served-webhook.ts'));
      return callServer(hook, mutates, timeoutSeconds, review, context);
    },
  };
}

async function call(
  hook: HookFunction,
  timeoutSeconds: number,
  review: AdmissionRequest<KubeObject>,
  { server: { sim }, watchReview }: WatchedContext,
): Promise<ReviewResponse> {
  const request = watchReview?.(hook.name, review) ?? review;
  const object = review.name || `${review.object?.metadata?.generateName ?? ''}…`;
  const label = { callee: hook.name, method: 'review', object, input: object };
  const ask = (): unknown => hook.review(request);
  const outcome = await callReaderCode<unknown>(sim, hook.name, timeoutSeconds, () =>
    host.calls ? host.calls.record(label, () => ({ request: review }), ask) : ask(),
  );
  if (!outcome) {
    const url = `https://${hook.name}/?timeout=${timeoutSeconds}s`;
    throw new CallFailed(`failed to call webhook: Post "${url}": context deadline exceeded`);
  }
  if ('error' in outcome) {
    const text = thrownText(outcome.error);
    throw new CallFailed(
      `failed to call webhook: an error on the server (${JSON.stringify(text)}) has prevented the request from succeeding`,
      text,
    );
  }
  const error = errorOf(outcome.value);
  const ignored = error ? undefined : ignoredField(outcome.value as ReviewResponse);
  if (error || ignored) {
    const { describeIgnoredField, describeUnreadableResponse } = await sim.load(loadAdvice);
    host.calls?.blame(hook.name, object);
    host.readerError(
      hook.name,
      new TypeError(ignored ? describeIgnoredField(ignored) : describeUnreadableResponse(outcome.value)),
    );
  }
  if (error) throw new CallFailed(error);
  return deepCopy(outcome.value as ReviewResponse);
}

const loadAdvice = () => import('./response-advice.ts');

const FIELD = /^(?:uid|allowed|patch|patchType|status|warnings|auditAnnotations)$/;

/**
 * Finds an unknown field in a hook's response, which the API server ignores. Doesn't report a misplaced
 * `message` or `reason` in a denial, because the denial's error already shows that its explanation is
 * missing.
 */
export const ignoredField = (response: ReviewResponse): string | undefined =>
  Object.keys(response).find(
    (key) => !FIELD.test(key) && (response.allowed || !/^(?:message|reason)$/.test(key)),
  );

/** Describes what's wrong with a hook's response, worded like Go's JSON decoder. */
function errorOf(value: unknown): string | undefined {
  if (value === undefined || value === null)
    return 'received invalid webhook response: webhook response was absent';
  const unreadable = (what: unknown, field: string, type: string): string =>
    `failed to call webhook: json: cannot unmarshal ${jsonKind(what)} into Go ${field} of type ${type}`;
  if (typeof value !== 'object' || Array.isArray(value)) {
    return unreadable(value, 'struct field AdmissionReview.response', 'v1.AdmissionResponse');
  }
  const { allowed, patch, status, warnings } = value as Record<string, unknown>;
  if (allowed !== undefined && typeof allowed !== 'boolean') {
    return unreadable(allowed, 'struct field AdmissionResponse.response.allowed', 'bool');
  }
  if (typeof (status ?? {}) !== 'object')
    return unreadable(status, 'struct field AdmissionResponse.response.status', 'v1.Status');
  if (!Array.isArray(warnings ?? []))
    return unreadable(warnings, 'struct field AdmissionResponse.response.warnings', '[]string');
  if (patch === undefined || Array.isArray(patch)) return undefined;
  return `received undecodable patch in webhook response: json: cannot unmarshal ${jsonKind(patch)} into Go value of type jsonpatch.Patch`;
}

function thrownText(error: unknown): string {
  if (!(error instanceof Error)) return `threw ${jsonKind(error)}`;
  return isLanguageError(error) ? `threw a ${error.name}` : error.message;
}
