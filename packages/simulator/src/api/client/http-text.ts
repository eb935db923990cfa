/** Sends plain HTTP requests to the API server, for clients such as curl and wget. */
import type { ApiRequest, Transport } from './client.ts';
import { type OpenBody, send } from './open-body.ts';
import { splitTarget } from './request-target.ts';

export interface TextRequest {
  readonly method: string;
  /** The path, including the query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface TextResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** The rest of the body, if the response stays open. */
  readonly open?: OpenBody | undefined;
}

export async function sendText(transport: Transport, request: TextRequest): Promise<TextResponse> {
  const { method, path, headers, body } = request;
  const answer = await send(transport, {
    method: method as ApiRequest['method'],
    ...splitTarget(path),
    headers,
    ...(body && { bodyText: body }),
  });
  // The real API server indents its JSON for curl and wget. We indent it for every caller.
  const text = typeof answer.body === 'string' ? answer.body : `${JSON.stringify(answer.body, null, 2)}\n`;
  return {
    status: answer.status,
    headers: { 'content-type': 'application/json' },
    body: text,
    open: answer.open,
  };
}
