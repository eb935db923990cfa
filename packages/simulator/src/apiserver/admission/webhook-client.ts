/**
 * Posts an AdmissionReview to the webhook in a stored configuration, and validates the response.
 * Source: k8s.io/apiserver/pkg/util/webhook/client.go, pkg/admission/plugin/webhook/request;
 * k8s.io/client-go/rest/request.go.
 */

import { readBody } from '../../api/client/local-server.ts';
import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import { goQuote } from '../../api/encoding/go-quote.ts';
import type { WebhookClientConfig } from '../../api/generated/apiextensions-v1.ts';
import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { readBase64 } from '../../api/go-json/own-forms.ts';
import type { KubeObject } from '../../api/object.ts';
import type { PatchOperation } from '../../api/patch/json-patch.ts';
import { standInsOf } from '../../sim/stand-ins.ts';
import { TYPE_META_STRUCT } from '../decoding/wrong-kind.ts';
import { decodeOperations, decodeResponse, undecodablePatch } from './decode-response.ts';
import type { ReviewResponse } from './hooks.ts';
import { CallFailed, TIMEOUT_SECONDS_DEFAULT, type Webhook } from './webhook.ts';
import type { AdmissionReview, WebhookAnswer, WebhookServer } from './webhook-server.ts';
import { checkAnswerStatus, postReview } from './webhook-transport.ts';

type ReviewVersion = AdmissionReview['apiVersion'];

const V1 = 'admission.k8s.io/v1';

/** A webhook in a stored configuration. */
interface StoredWebhook extends Omit<Webhook, 'configuration' | 'call'> {
  readonly clientConfig: WebhookClientConfig;
  readonly timeoutSeconds?: number;
  readonly admissionReviewVersions?: readonly string[];
}

export function webhooksOf(configuration: KubeObject, servers: readonly WebhookServer[]): Webhook[] {
  const { webhooks = [] } = configuration as KubeObject & { webhooks?: readonly StoredWebhook[] };
  const mutates = configuration.kind === 'MutatingWebhookConfiguration';
  return webhooks.map((stored) => ({
    ...stored,
    configuration: configuration.metadata.name ?? '',
    sideEffects: stored.sideEffects ?? 'Unknown',
    async call(request, context) {
      if (standInsOf(context.server.sim).options.webhooks) return { allowed: true };
      const { timeoutSeconds = TIMEOUT_SECONDS_DEFAULT } = stored;
      const review = reviewBody(request, reviewVersion(stored));
      const answer = await postReview({ ...stored, timeoutSeconds, review }, servers, context.server, fail);
      return parseReviewResponse(answer, request.uid, mutates, review.apiVersion);
    },
  }));
}

function fail(why: string): never {
  throw new CallFailed(`failed to call webhook: ${why}`);
}

function invalid(why: string): never {
  throw new CallFailed(`received invalid webhook response: ${why}`);
}

/** The body that's posted to a webhook. As in Go, an empty name or namespace is left out. */
export function reviewBody(
  request: AdmissionReview['request'],
  apiVersion: ReviewVersion = V1,
): AdmissionReview {
  const fields = Object.entries(request).filter(([, value]) => value !== '');
  return { kind: 'AdmissionReview', apiVersion, request: Object.fromEntries(fields) as never };
}

/**
 * Picks the first of a webhook's `admissionReviewVersions` that the API server supports.
 * Source: plugin/webhook/request `CreateAdmissionObjects`.
 */
function reviewVersion({ admissionReviewVersions = [] }: StoredWebhook): ReviewVersion {
  const version = admissionReviewVersions.find((each) => each === 'v1' || each === 'v1beta1');
  return version === 'v1beta1' ? 'admission.k8s.io/v1beta1' : V1;
}

/** Parses the AdmissionReview in a webhook's response. Throws CallFailed. */
function readAnswer(answer: WebhookAnswer, requestVersion: ReviewVersion): Record<string, unknown> {
  const { status = 200, body } = answer;
  checkAnswerStatus(answer, fail);
  if (body === '') fail(`0-length response with status code: ${status} and content type: application/json`);
  const value = (typeof body === 'string' ? readBody(body) : body) ?? {};
  if (typeof value !== 'object' || Array.isArray(value)) {
    const why = `cannot unmarshal ${jsonKind(value)} into Go value of type ${TYPE_META_STRUCT}`;
    fail(`couldn't get version/kind; json parse error: json: ${why}`);
  }
  const review = value as Record<string, unknown>;
  // A missing kind or apiVersion defaults to the one in the request.
  const { kind = 'AdmissionReview', apiVersion = requestVersion } = review;
  const [, version] = /^admission\.k8s\.io\/(v1|v1beta1)$/.exec(String(apiVersion)) ?? [];
  if (kind !== 'AdmissionReview' || !version)
    fail(
      `no kind ${goQuote(String(kind))} is registered for version ${goQuote(String(apiVersion))} in scheme "pkg/util/webhook/client.go:71"`,
    );
  const { patch } = (review['response'] ?? {}) as { patch?: unknown };
  const base64Error = typeof patch === 'string' ? readBase64(patch).error : undefined;
  if (base64Error) fail(base64Error.message);
  if (apiVersion !== requestVersion) {
    const [, wanted] = requestVersion.split('/');
    fail(`converting (${version}.AdmissionReview) to (${wanted}.AdmissionReview): unknown conversion`);
  }
  return review;
}

/** Reads a webhook's verdict on the review with this uid and version. Throws CallFailed. */
export function parseReviewResponse(
  answer: WebhookAnswer,
  uid: string,
  mutates: boolean,
  requestVersion: ReviewVersion = V1,
): ReviewResponse {
  const review = readAnswer(answer, requestVersion);
  const decoded = decodeResponse(review.response);
  // Go reads null as a field that isn't there.
  const response: Record<string, unknown> = Object.fromEntries(
    Object.entries(review.response as object).filter(([, value]) => value !== null),
  );
  const { patch = '' } = response;
  const isV1 = requestVersion === V1;
  // In v1beta1, the response needn't echo the request's uid, and its patch is always a JSON patch.
  const patchType = isV1 ? response.patchType : patch && 'JSONPatch';
  if (isV1) checkV1(response, review, uid, mutates);
  if (patch === '' || !mutates || !decoded.allowed) return decoded;
  return { ...decoded, patch: decodePatch(String(patch), String(patchType)) };
}

function checkV1(
  { uid: responseUid = '', patch = '', patchType }: Record<string, unknown>,
  { apiVersion, kind }: Record<string, unknown>,
  uid: string,
  mutates: boolean,
): void {
  if (responseUid !== uid)
    invalid(`expected response.uid=${goQuote(uid)}, got ${goQuote(String(responseUid))}`);
  if (!apiVersion || !kind)
    invalid(
      `expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got ${apiVersion ?? '/'}, Kind=${kind ?? ''}`,
    );
  if (!mutates && patch) invalid('validating webhook may not return response.patch');
  if (!mutates && patchType !== undefined) invalid('validating webhook may not return response.patchType');
  if (patch && patchType === undefined) invalid('webhook returned response.patch but not response.patchType');
  if (!patch && patchType !== undefined)
    invalid('webhook returned response.patchType but not response.patch');
  if (patchType === '') invalid('webhook returned invalid response.patchType of ""');
}

/** Decodes a response's patch, which is base64-encoded JSON. Throws CallFailed if it's invalid. */
function decodePatch(base64: string, type: string): readonly PatchOperation[] {
  let patch: readonly PatchOperation[];
  try {
    const text = textOrBytes(fromBase64(base64));
    // Use `parseJson` only for its Go-style errors, because it keeps numbers as they were written.
    parseJson(text);
    patch = decodeOperations(JSON.parse(text));
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw undecodablePatch(error.message);
  }
  if (patch.length > 0 && type !== 'JSONPatch')
    throw new CallFailed(`unsupported patch type ${goQuote(type)}`);
  return patch;
}
