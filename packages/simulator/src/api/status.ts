/**
 * Status objects, which the API server returns for every rejected request.
 * Source: k8s.io/apimachinery/pkg/api/errors and pkg/apis/meta/v1.
 */
import { goQuote } from './encoding/go-quote.ts';
import type { KubeObject } from './object.ts';

/** A one-word error code that programs can check, such as `NotFound`. */
export type StatusReason =
  | 'BadRequest'
  | 'Unauthorized'
  | 'Forbidden'
  | 'NotFound'
  | 'AlreadyExists'
  | 'Conflict'
  | 'Gone'
  | 'Invalid'
  | 'Timeout'
  | 'ServerTimeout'
  | 'TooManyRequests'
  | 'MethodNotAllowed'
  | 'NotAcceptable'
  | 'RequestEntityTooLarge'
  | 'UnsupportedMediaType'
  | 'InternalError'
  | 'Expired'
  | 'ServiceUnavailable'
  | (string & {});

/** One invalid field, with a `field` such as `spec.containers` and a `reason` such as FieldValueRequired. */
export interface ReasonCause {
  readonly reason?: string;
  readonly message?: string;
  readonly field?: string;
}

/** Names the object that a Status is about. If the object is invalid, `causes` lists the invalid fields. */
export interface StatusDetails {
  readonly name?: string;
  readonly group?: string;
  readonly kind?: string;
  readonly uid?: string;
  readonly causes?: readonly ReasonCause[];
  readonly retryAfterSeconds?: number;
}

/** A response that reports a request's failure or success. Source: apimachinery/pkg/apis/meta/v1/types.go. */
export interface ApiStatus {
  readonly kind: 'Status';
  readonly apiVersion: 'v1';
  readonly metadata: { readonly resourceVersion?: string };
  readonly status: 'Success' | 'Failure';
  readonly message?: string;
  readonly reason?: StatusReason;
  readonly details?: StatusDetails;
  readonly code: number;
}

/** The error for a rejected request. The API server turns it into a response. */
export class StatusError extends Error {
  override readonly name = 'StatusError';
  readonly status: ApiStatus;

  constructor(code: number, reason: StatusReason, message: string, details?: StatusDetails) {
    super(message);
    this.status = {
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      message,
      ...(reason && { reason }),
      ...(details && { details }),
      code,
    };
  }
}

/** A resource's plural name, such as `pods`, and its API group. The core group is `''`. */
export interface GroupResource {
  readonly group: string;
  readonly resource: string;
}

export const qualified = ({ group, resource }: GroupResource): string =>
  group ? `${resource}.${group}` : resource;

const about = ({ group, resource }: GroupResource, name: string): StatusDetails => ({
  ...(name && { name }),
  ...(group && { group }),
  kind: resource,
});

/** 404 `NotFound`: there's no object with this name. */
export const notFound = (what: GroupResource, name: string): StatusError =>
  new StatusError(404, 'NotFound', `${qualified(what)} "${name}" not found`, about(what, name));

/** 409 `AlreadyExists`: there's already an object with this name. */
export const alreadyExists = (what: GroupResource, name: string): StatusError =>
  new StatusError(409, 'AlreadyExists', `${qualified(what)} "${name}" already exists`, about(what, name));

/** 409 `Conflict`: the object has changed since the client read it, or this change isn't possible. */
export const conflict = (what: GroupResource, name: string, why: string): StatusError => {
  const message = `Operation cannot be fulfilled on ${qualified(what)} "${name}": ${why}`;
  return new StatusError(409, 'Conflict', message, about(what, name));
};

/** 403 `Forbidden`: the user isn't allowed to do this, or an admission plugin rejects it. */
export const forbidden = (what: GroupResource, name: string, why: string): StatusError => {
  const message = `${qualified(what)}${name ? ` "${name}"` : ''} is forbidden: ${why}`;
  return new StatusError(403, 'Forbidden', message, about(what, name));
};

export const tooManyRequests = (
  why: string,
  retryAfterSeconds: number,
  causes: readonly ReasonCause[],
): StatusError =>
  new StatusError(429, 'TooManyRequests', why, { causes, ...(retryAfterSeconds && { retryAfterSeconds }) });

/** 400 `BadRequest`: the API server doesn't understand the request. */
export const badRequest = (why: string): StatusError => new StatusError(400, 'BadRequest', why);

/** 500 `InternalError`: something went wrong in the API server, or in a webhook or custom code that it called. */
export const internalError = (why: string): StatusError =>
  new StatusError(500, 'InternalError', `Internal error occurred: ${why}`, { causes: [{ message: why }] });

/** Combines several errors into one. Source: k8s.io/apimachinery/pkg/util/errors `NewAggregate`. */
export function joinErrors(errors: readonly string[]): string {
  const distinct = [...new Set(errors)];
  return distinct.length === 1 ? distinct.join() : `[${distinct.join(', ')}]`;
}

/** Joins the errors of several fields into one message. */
export const causesText = (causes: readonly ReasonCause[]): string =>
  joinErrors(causes.map((cause) => `${cause.field}: ${cause.message}`));

/** 422 `Invalid`: the object has mistakes. The message lists them. */
export function invalid(
  kind: { group: string; kind: string },
  name: string,
  causes: readonly ReasonCause[],
): StatusError {
  const what = kind.group ? `${kind.kind}.${kind.group}` : kind.kind;
  return new StatusError(422, 'Invalid', `${what} ${goQuote(name)} is invalid: ${causesText(causes)}`, {
    ...(name && { name }),
    ...(kind.group && { group: kind.group }),
    ...(kind.kind && { kind: kind.kind }),
    causes,
  });
}

/** The Status for a successful request that has no object to return. */
export const success = (code: number): KubeObject =>
  ({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code }) as unknown as KubeObject;

/** Whether a create failed because its namespace is being deleted. */
export const isNamespaceTerminating = (error: unknown): boolean =>
  error instanceof StatusError &&
  (error.status.details?.causes?.some(({ reason }) => reason === 'NamespaceTerminating') ?? false);

export const isNotFound = (error: unknown): boolean =>
  error instanceof StatusError && error.status.code === 404;

/** Waits for a request. Returns the HTTP status code if the API server rejects it, and undefined otherwise. */
export async function errorCodeOf(request: Promise<unknown>): Promise<number | undefined> {
  try {
    await request;
    return undefined;
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return error.status.code;
  }
}

/** Waits for a request, and returns whether the API server accepted it. */
export const succeeds = async (request: Promise<unknown>): Promise<boolean> =>
  (await errorCodeOf(request)) === undefined;

/** Awaits a request, and returns undefined instead of throwing if the response is a 404. */
export async function ifFound<T>(work: Promise<T>): Promise<T | undefined> {
  try {
    return await work;
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}
