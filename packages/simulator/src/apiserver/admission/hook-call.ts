/** Wraps a custom admission hook as a Webhook. served-webhook.ts calls those that have a server. */

import { jsonKind } from '../../api/go-json/go-decoder.ts';
import type { KubeObject } from '../../api/object.ts';
import type { AdmissionContext } from '../../plugin-api/admission/admission.ts';
import { host } from '../../sim/host.ts';
import { isLanguageError } from '../../sim/language-errors.ts';
import type { FieldRead } from '../trace-events.ts';
import { decodeOperations, decodeResponse } from './decode-response.ts';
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
  if ('error' in outcome) throw serverError(outcome.error);
  const report = (advice: string): void => {
    host.calls?.blame(hook.name, object);
    host.readerError(hook.name, new TypeError(advice));
  };
  let response: ReviewResponse;
  try {
    response = decodeHookResponse(outcome.value);
  } catch (error) {
    report((await sim.load(loadAdvice)).describeUnreadableResponse(outcome.value));
    throw error instanceof CallFailed ? error : serverError(error);
  }
  const ignored = ignoredField(outcome.value as ReviewResponse);
  if (ignored) report((await sim.load(loadAdvice)).describeIgnoredField(ignored));
  return response;
}

/** Reads a hook's return value as the JSON that its server would send. Throws if that's unreadable. */
export function decodeHookResponse(value: unknown): ReviewResponse {
  // In JSON, `undefined` in a list becomes null, and a Date becomes a string. A cycle or a BigInt throws.
  const json = JSON.parse(JSON.stringify(value) ?? 'null');
  const response = decodeResponse(json);
  return response.allowed ? { ...response, patch: decodeOperations(json.patch) } : response;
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

/** The failure of a call whose server threw an error, and so answered with a 500. */
function serverError(error: unknown): CallFailed {
  const text = thrownText(error);
  return new CallFailed(
    `failed to call webhook: an error on the server (${JSON.stringify(text)}) has prevented the request from succeeding`,
    text,
  );
}

function thrownText(error: unknown): string {
  if (!(error instanceof Error)) return `threw ${jsonKind(error)}`;
  return isLanguageError(error) ? `threw a ${error.name}` : error.message;
}
