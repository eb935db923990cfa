/** Sends a recorded request over HTTPS. `fetch` would add a User-Agent, which changes the server's answers. */
import type { IncomingMessage } from 'node:http';
import { type Agent, request } from 'node:https';
import { text } from 'node:stream/consumers';
import type { Answer, Json } from '../../golden/adapters/api-exchange.ts';
import { pythonJson, type RecordedRequest } from '../../golden/adapters/api-recording.ts';
import { parseExactly } from '../record/json-text.ts';

/** The request timeout. It's above the API server's own 60 seconds, which don't apply to a watch. */
const LIMIT_SECONDS = 70;

export async function send(
  url: string,
  agent: Agent,
  { method, path, body, bodyText, headers }: RecordedRequest,
): Promise<{ answer: Answer; auditId: string }> {
  const sent = Buffer.from(bodyText ?? (body === undefined ? '' : pythonJson(body)));
  const signal = AbortSignal.timeout(LIMIT_SECONDS * 1_000);
  const options = { method, path, agent, signal, headers: { ...headers, 'Content-Length': sent.length } };
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      request(url, options, resolve).on('error', reject).end(sent),
    );
    const answer = answerOf(response, await text(response), /[?&]watch\b|\/watch\//.test(path));
    return { answer, auditId: String(response.headers['audit-id']) };
  } catch (error) {
    throw new Error(
      `${method} ${path} ${signal.aborted ? `took over ${LIMIT_SECONDS} seconds.` : `failed: ${(error as Error).message}`}`,
    );
  }
}

function answerOf(response: IncomingMessage, bodyText: string, isWatch: boolean): Answer {
  const status = response.statusCode ?? 0;
  const headers: Json = {};
  for (const name of ['Content-Type', 'Warning', 'Retry-After']) {
    const values = response.headersDistinct[name.toLowerCase()]?.map((each) =>
      Buffer.from(each, 'latin1').toString(),
    );
    if (values) headers[name] = values.length === 1 ? values[0] : values;
  }
  try {
    if (!isWatch || status !== 200) return { status, headers, body: parseExactly(bodyText) };
    return { status, headers, events: (bodyText.match(/.+/g) ?? []).map(parseExactly) };
  } catch {
    return { status, headers, bodyText };
  }
}
