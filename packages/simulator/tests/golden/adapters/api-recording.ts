/** The format of tests/golden/recordings/api, for both the engine's adapter and the recorder. */
import type { ApiRequest } from '../../../src/api/client/client.ts';
import { readObject } from '../../../src/api/protobuf/envelope.ts';
import type { Connection } from '../../../src/apiserver/authenticators/authenticator.ts';
import { type Answer, ExchangeComparison, type Json, type VolatileRules } from './api-exchange.ts';
import { CA_BUNDLE, type RecordedCall } from './api-webhooks.ts';

export interface RecordedRequest {
  readonly method: ApiRequest['method'];
  readonly path: string;
  readonly headers?: Readonly<Record<string, string | readonly string[]>>;
  readonly user: string;
  readonly body?: unknown;
  readonly bodyText?: string;
  readonly save?: Readonly<Record<string, string>>;
  readonly wait?: number;
}

export interface Exchange {
  readonly request: RecordedRequest;
  readonly response: Answer & { readonly unordered?: boolean };
  readonly webhookCalls?: readonly RecordedCall[];
  readonly auditAnnotations?: Json;
  readonly etcd?: readonly RecordedKey[];
}

export interface RecordedKey {
  readonly key: string;
  /** The bytes that etcd stores under the key, in base64. */
  readonly value?: string;
}

export interface RecordedCase {
  readonly name: string;
  readonly ns?: string;
  /** The Kubernetes version that the case was recorded with, if it differs from the file's. */
  readonly kubernetes?: string | undefined;
  readonly history?: string;
  readonly prepare?: readonly Exchange[];
  readonly cleanup?: readonly (Exchange | RecordedRequest)[];
  readonly steps: readonly (Exchange | { readonly note: string })[];
}

export interface RecordedFile extends VolatileRules {
  readonly topic: string;
  readonly kubernetes?: string;
  readonly managedFields: string;
  readonly prepare?: readonly Exchange[];
  readonly cases: readonly RecordedCase[];
}

export const connections: Readonly<Record<string, Connection>> = {
  admin: { id: 1, certificate: { commonName: 'kubernetes-admin', organizations: ['system:masters'] } },
  jane: { id: 2, certificate: { commonName: 'jane', organizations: ['dev'] } },
  'node-1': { id: 3, certificate: { commonName: 'system:node:node-1', organizations: ['system:nodes'] } },
  none: { id: 4, certificate: undefined },
};

/** Returns all recorded webhook calls in the file. */
export const webhookCallsOf = ({ cases }: RecordedFile): RecordedCall[] =>
  cases.flatMap(({ steps }) => steps.flatMap((step) => ('note' in step ? [] : (step.webhookCalls ?? []))));

/** Adds the decoded object to an etcd entry. The raw bytes can't be compared, as they contain timestamps. */
export function withObject(recorded: RecordedKey): Json {
  const { value } = recorded;
  if (value === undefined) return { ...recorded };
  return { ...recorded, object: readObject(Uint8Array.from(Buffer.from(value, 'base64'))).object };
}

/**
 * Serializes JSON as the Python recorder did, with a space after each comma and colon. The spacing matters,
 * because some responses quote the request.
 */
export function pythonJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(pythonJson).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}: ${pythonJson(item)}`);
  return `{${fields.join(', ')}}`;
}

/** Replaces `{{name}}` with a saved value, and `{{repeat:x:3}}` with `xxx`. */
export function fillTemplates<T>(value: T, saved: ReadonlyMap<string, string>): T {
  const text = JSON.stringify(value).replace(/\{\{([^{}]+)\}\}/g, (whole, name: string) => {
    const [repeat, character = '', count] = name.split(':');
    if (repeat === 'repeat') return character.repeat(Number(count));
    if (name === 'caBundle') return saved.get(name) ?? CA_BUNDLE;
    const known = saved.get(name);
    return known === undefined ? whole : JSON.stringify(known).slice(1, -1);
  });
  return JSON.parse(text) as T;
}

/** Puts the case's namespace in place of `$NS`. */
export const inNamespace = (request: RecordedRequest, { ns = '' }: RecordedCase): RecordedRequest =>
  JSON.parse(JSON.stringify(request).replaceAll('$NS', ns));

/** Copies the response fields listed in the request's `save` into `saved`, for later `{{name}}` templates. */
export function saveValues(
  { save = {} }: RecordedRequest,
  { body }: Answer,
  saved: Map<string, string>,
): void {
  for (const [name, path] of Object.entries(save))
    saved.set(name, String(path.split('.').reduce<unknown>((at, key) => (at as Json)?.[key], body)));
}

export const comparisonFor = (
  file: RecordedFile,
  { steps }: RecordedCase,
  saved: ReadonlyMap<string, string>,
): ExchangeComparison =>
  new ExchangeComparison(file, (value) => fillTemplates(value, saved), {
    managedFields: file.managedFields === 'recorded',
    ordered: steps.some((step) => 'request' in step && step.request.wait !== undefined),
  });
