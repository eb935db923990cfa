/**
 * Step 11, the response: sends the object to the client. If the request failed, sends a Status instead.
 * Source: k8s.io/apiserver/pkg/endpoints/handlers/{response,negotiation}.
 */
import type { ApiRequest, ApiResponse } from '../api/client/client.ts';
import type { KubeList, KubeObject } from '../api/object.ts';
import { type ApiStatus, StatusError } from '../api/status.ts';
import { EtcdError } from '../etcd/etcd.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Micros } from '../sim/time.ts';
import { warningHeaders } from './filters/warning-recorder.ts';
import { mediaTypes, type ResponseForm } from './negotiation/accepted-forms.ts';
import type { Resource } from './resource.ts';
import { etcdError } from './storage/storage.ts';

/** The response for a non-resource path, such as /healthz. */
export interface NonResourceResponse {
  readonly status: number;
  readonly body: unknown;
  readonly contentType?: string;
}

/** Converts any error that a request caused into a Status. */
export function toStatus(error: unknown): ApiStatus {
  if (error instanceof StatusError) return error.status;
  if (error instanceof EtcdError) return etcdError(error).status;
  // Answer any other error as the real server answers a panic (a crash in Go). Leave out the error's own
  // message: this simulation runs in a browser, and each browser words its errors differently.
  const text = 'This request caused apiserver to panic. Look in the logs for details.';
  const why = `an error on the server (${JSON.stringify(text)}) has prevented the request from succeeding`;
  return new StatusError(500, 'InternalError', why, {
    causes: [{ reason: 'UnexpectedServerResponse', message: text }],
  }).status;
}

const NOT_ALLOWED = 'the server does not allow this method on the requested resource';
export const methodNotAllowed = (): StatusError => new StatusError(405, 'MethodNotAllowed', NOT_ALLOWED, {});
export const noSuchPath = (): StatusError =>
  new StatusError(404, 'NotFound', 'the server could not find the requested resource', {});

export type HandlerResponse = Promise<{ readonly status: number; readonly body: unknown }>;

/** Converts an object or a list to the requested format, such as a Table (the columns of `kubectl get`). */
export const convertToFormat = (
  body: KubeObject | KubeList,
  form: ResponseForm | undefined,
  now: Micros,
): unknown => (form && body.kind !== 'Status' ? form.show(body, now) : body);

/** Picks a format from the Accept header, or undefined for the plain object. May throw 406 Not Acceptable. */
export async function negotiate(
  request: ApiRequest,
  resource: Resource,
  sim: Simulation,
): Promise<ResponseForm | undefined> {
  const first = request.headers?.accept?.split(',')[0];
  if (!first || mediaTypes.includes(first)) return undefined;
  const { formFor } = await sim.load(() => import('./negotiation/answer-forms.ts'));
  return formFor(request, resource, sim);
}

export function respond(
  status: number,
  body: unknown,
  warnings: readonly string[] = [],
  contentType = 'application/json',
): ApiResponse {
  const headers: Record<string, string | readonly string[]> = {};
  if (contentType) headers['content-type'] = contentType;
  if (warnings.length > 0) headers.warning = warningHeaders(warnings);
  return { status, headers, body };
}

/** Builds the response for a rejected request. */
export function buildErrorResponse(error: unknown, warnings: readonly string[] = []): ApiResponse {
  const status = toStatus(error);
  // The real server sets no Content-Type on a timeout response, so Go's HTTP library picks text/plain.
  const isText = status.code === 504 && status.message?.includes('allotted');
  const response = respond(status.code, status, warnings, isText ? 'text/plain; charset=utf-8' : undefined);
  const retry = status.details?.retryAfterSeconds;
  return retry === undefined
    ? response
    : { ...response, headers: { ...response.headers, 'retry-after': String(retry) } };
}
