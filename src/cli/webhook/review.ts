/** Answers an AdmissionReview (admission.k8s.io/v1). If the hook fails, its failure policy decides the answer. */

import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import { RequestError } from '../server/body.ts';
import { parseObject, truncateForLog } from '../service/json.ts';
import type { ProgramThread } from '../service/program-thread.ts';
import type { Route } from '../service/service.ts';
import type { HookSettings, WireResponse } from './hooks.ts';
import type { HookCall } from './thread.ts';

const API_VERSION = 'admission.k8s.io/v1';

/** The hook gets a little less than its timeout, so that our answer arrives before the API server gives up. */
const ANSWER_MARGIN_MS = 200;

export const reviewRoute =
  (hook: HookSettings, thread: ProgramThread<HookCall, WireResponse>): Route =>
  async (body) => {
    const { apiVersion, kind, request } = parseObject(body);
    if (apiVersion !== API_VERSION || kind !== 'AdmissionReview')
      throw new RequestError(400, `The body must be an AdmissionReview of ${API_VERSION}.`);
    if (!isJsonObject(request) || typeof request['uid'] !== 'string')
      throw new RequestError(400, 'The AdmissionReview needs a request with a uid.');
    const outcome = await thread.call(
      { path: hook.path, body },
      hook.timeoutSeconds * 1_000 - ANSWER_MARGIN_MS,
    );
    const error = 'error' in outcome ? outcome.error : undefined;
    const response = 'error' in outcome ? applyFailurePolicy(hook, outcome.error) : outcome.output;
    // Objects stay out of the log, because they can be Secrets.
    const logFields = ['uid', 'operation', 'namespace', 'name'].map((field) => [
      field,
      truncateForLog(request[field]),
    ]);
    return {
      json: JSON.stringify({ apiVersion, kind, response: { uid: request['uid'], ...response } }),
      result: resultOf(response, error !== undefined),
      details: { ...Object.fromEntries(logFields), error },
    };
  };

function applyFailurePolicy({ name, failurePolicy }: HookSettings, error: string): WireResponse {
  if (failurePolicy === 'Fail')
    return {
      allowed: false,
      status: { code: 500, reason: 'InternalError', message: `the hook failed: ${error}` },
    };
  return { allowed: true, warnings: [`${name} failed and was ignored; see its log`] };
}

function resultOf({ allowed, patch }: WireResponse, failed: boolean): string {
  if (failed) return allowed ? 'failed-open' : 'failed-closed';
  if (!allowed) return 'denied';
  return patch ? 'patched' : 'allowed';
}
