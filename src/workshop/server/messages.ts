/** Reads a request's JSON and token, and describes its answer. */
import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';

export interface ClassResponse {
  readonly status: number;
  readonly body?: unknown;
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Takes over a response that stays open, in place of a body. */
  readonly stream?: (response: ServerResponse) => void;
}

export const refused = (status: number, error: string): ClassResponse => ({ status, body: { error } });
export const found = (body: object | undefined, otherwise: string): ClassResponse =>
  body ? { status: 200, body } : refused(404, otherwise);

export type Body = { readonly value: Readonly<Record<string, unknown>> } | ClassResponse;

/** The request's JSON object. We require its content type, because other sites can't send that without permission. */
export async function jsonOf(request: IncomingMessage, bytesMax: number): Promise<Body> {
  if (!/^application\/json\s*(?:;|$)/i.test(request.headers['content-type'] ?? ''))
    return refused(415, 'Send application/json.');
  const tooLong = refused(413, `A request can have up to ${bytesMax} bytes.`);
  if (Number(request.headers['content-length'] ?? 0) > bytesMax) return tooLong;
  const parts: Buffer[] = [];
  let bytes = 0;
  // Leaving the loop early must not destroy the request, or the answer couldn't be sent.
  for await (const part of request.iterator({ destroyOnReturn: false })) {
    bytes += (part as Buffer).length;
    if (bytes > bytesMax) return tooLong;
    parts.push(part as Buffer);
  }
  try {
    const value: unknown = JSON.parse(Buffer.concat(parts).toString('utf8'));
    if (typeof value === 'object' && value !== null && !Array.isArray(value))
      return { value: value as Record<string, unknown> };
  } catch {
    // The answer below covers this.
  }
  return refused(400, 'This isn’t a JSON object.');
}

export const tokenOf = ({ headers }: IncomingMessage): string =>
  /^Bearer ([\w-]{1,64})$/.exec(headers.authorization ?? '')?.[1] ?? '';

export const isSame = (a: string, b: string): boolean => timingSafeEqual(hashOf(a), hashOf(b));
const hashOf = (text: string): Buffer => createHash('sha256').update(text).digest();
