/** HTTP helpers for the class server, which read a request's JSON and token, and build responses. */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type * as z from 'zod';

export interface ClassResponse {
  readonly status: number;
  readonly body?: unknown;
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Writes a streaming response, instead of `body`. */
  readonly stream?: (response: ServerResponse) => void;
}

export const errorResponse = (status: number, error: string): ClassResponse => ({ status, body: { error } });
export const okOrNotFound = (body: object | undefined, notFoundMessage: string): ClassResponse =>
  body ? { status: 200, body } : errorResponse(404, notFoundMessage);

export type ParsedBody = { readonly value: unknown } | ClassResponse;

/**
 * Reads the request's body as JSON, or returns an error response. Requires the JSON content type,
 * which other sites can't send without a CORS preflight.
 */
export async function readJsonBody(request: IncomingMessage, bytesMax: number): Promise<ParsedBody> {
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers['content-type'] ?? ''))
    return errorResponse(415, 'Send application/json.');
  const tooLong = errorResponse(413, `A request can have up to ${bytesMax} bytes.`);
  if (Number(request.headers['content-length'] ?? 0) > bytesMax) return tooLong;
  const parts: Buffer[] = [];
  let bytes = 0;
  try {
    // Leaving the loop early must not destroy the request, or the error response couldn't be sent.
    for await (const part of request.iterator({ destroyOnReturn: false })) {
      bytes += (part as Buffer).length;
      if (bytes > bytesMax) return tooLong;
      parts.push(part as Buffer);
    }
    return { value: JSON.parse(Buffer.concat(parts).toString('utf8')) };
  } catch (error) {
    return errorResponse(400, error instanceof SyntaxError ? 'This isn’t JSON.' : 'The request was cut off.');
  }
}

/** Calls `handle` with the body if it matches the schema. Otherwise, responds with the first problem. */
export function withBody<Value>(
  body: ParsedBody,
  schema: z.ZodType<Value>,
  handle: (value: Value) => ClassResponse,
): ClassResponse {
  if ('status' in body) return body;
  const parsed = schema.safeParse(body.value);
  if (parsed.success) return handle(parsed.data);
  const { code, path, message } = parsed.error.issues[0] as z.core.$ZodIssue;
  // A refinement's message is written for participants, who wouldn't know the field's name.
  return errorResponse(400, code === 'custom' ? message : `${path.join('.') || 'body'}: ${message}`);
}

export const tokenOf = ({ headers }: IncomingMessage): string =>
  /^Bearer ([\w-]{1,64})$/.exec(headers.authorization ?? '')?.[1] ?? '';

export const isSameSecret = (a: string, b: string): boolean => timingSafeEqual(hashOf(a), hashOf(b));
const hashOf = (text: string): Buffer => createHash('sha256').update(text).digest();
