/** Calls a server that runs beside the cluster, on the same machine: a webhook, or a scheduler extender. */
import { host } from '../../sim/host.ts';
import type { HttpAnswer, TlsConfig } from '../../sim/http.ts';
import { hasNode, sendByNode } from '../../sim/node-http.ts';
import type { Simulation } from '../../sim/simulation.ts';

/** Matches URLs on this machine. The cluster can't reach any other outside address. */
const local = /^https?:\/\/(?:localhost|127\.0\.0\.\d{1,3}|\[::1\])(?::\d+)?(?:[/?]|$)/;

export interface LocalCall {
  /** The name of the webhook or extender, for error messages. */
  readonly name: string;
  readonly url: string;
  /** The request's body, which is sent as JSON. */
  readonly body: unknown;
  readonly timeoutSeconds: number;
  readonly tls?: TlsConfig;
}

const sender = (): typeof host.send => (host.send === undefined && hasNode ? sendByNode : host.send);

/** Whether the URL is on this machine, and the engine is able to send HTTP requests. */
export const isReachable = (url: string): boolean => local.test(url) && Boolean(sender());

/** Sends a POST request to a server on this machine. Returns the response, or why there was none. */
export async function callLocalServer(
  sim: Simulation,
  { name, url, body, timeoutSeconds, tls }: LocalCall,
): Promise<HttpAnswer> {
  const refuse = (why: string): HttpAnswer => {
    host.readerError(name, new Error(why));
    return { failure: 'refused' };
  };
  if (!local.test(url))
    return refuse(`${url} isn't on this machine. Start the server here, and use http://localhost.`);
  const send = sender();
  if (!send)
    return refuse(
      `${url} can't be reached, because this program runs without a network. Run it in Node.js or in a WebContainer.`,
    );
  host.entering(name);
  return sim.waitForOutside(`the answer from ${url}`, () =>
    send({ url, body: JSON.stringify(body), timeoutMs: timeoutSeconds * 1_000, tls }).catch((error: Error) =>
      refuse(`Couldn't call ${url}: ${error.message}`),
    ),
  );
}

/** Go's error message for a failed call. Undefined for a timeout, which each client words differently. */
export function describeCallFailure(
  url: string,
  { failure }: HttpAnswer & { failure: string },
): string | undefined {
  const [, secure, host = ''] = /^http(s?):\/\/([^/?]*)/.exec(url) ?? [];
  const address = `${host.replace('localhost', '127.0.0.1')}${/:\d+$/.test(host) ? '' : secure ? ':443' : ':80'}`;
  if (failure === 'untrusted')
    return 'tls: failed to verify certificate: x509: certificate signed by unknown authority';
  if (failure === 'refused') return `dial tcp ${address}: connect: connection refused`;
  return failure === 'closed' ? 'EOF' : undefined;
}

/** Parses a response's body for the trace. A body that isn't JSON stays text. */
export function readBody(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return body;
  }
}
