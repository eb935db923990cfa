/**
 * Sends the engine's requests and watches to an external API server over HTTP. The simulation must run on a
 * wall clock, because its processes wait for real responses.
 */
import { Agent, IncomingMessage, request } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ApiRequest, ApiResponse, Transport, Watch } from '@one-pod/simulator/api/client/client.ts';
import { statusError } from '@one-pod/simulator/api/client/client.ts';
import type { OutputPiece, OutputStream, PortForwarder } from '@one-pod/simulator/api/client/pod-streams.ts';
import { requestTarget } from '@one-pod/simulator/api/client/request-text.ts';
import type { KubeObject, WatchEvent } from '@one-pod/simulator/api/object.ts';
import { CommandError } from '@one-pod/simulator/internal/kubectl/errors/errors.ts';
import { PrintedError } from '@one-pod/simulator/internal/kubectl/errors/printed-error.ts';
import { refused } from '@one-pod/simulator/internal/kubectl/rest/unexpected-responses.ts';
import { Channel } from '@one-pod/simulator/sim/channel.ts';
import type { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { inWebContainer, noWebSockets } from '../webcontainer/in-webcontainer.ts';
import { openWebSocket, remotePort, remoteProcess } from './streams/client.ts';

export class HttpTransport implements Transport {
  readonly #sim: Simulation;
  readonly #server: URL;
  readonly #agent: Agent;

  /**
   * @param server an address, with `http://` or without. Throws a CommandError for any other kind.
   * @param secureAgent an agent from node:https with the certificates to use, for an address with `https://`
   */
  constructor(sim: Simulation, server: string, secureAgent?: Agent) {
    this.#agent = secureAgent ?? new Agent({ keepAlive: true });
    this.#sim = sim;
    const url = URL.parse(server.includes('://') ? server : `http://${server}`);
    if (!url || url.protocol !== (secureAgent ? 'https:' : 'http:')) {
      const message = `this kubectl can't connect to ${server}. Use an address like http://HOST:PORT.`;
      throw new PrintedError(`error: ${message}`, message);
    }
    this.#server = url;
  }

  /** Rejects with a CommandError when the server does not answer. */
  async roundTrip(request: ApiRequest): Promise<ApiResponse> {
    if (request.headers?.['upgrade'] === 'websocket') return this.#upgrade(request);
    const incoming = await this.#send(request);
    if (incoming.statusCode !== 200 || request.query?.['follow'] !== 'true') return this.#read(incoming);
    return { ...responseOf(incoming, ''), body: this.#followLog(incoming) };
  }

  #read(incoming: IncomingMessage): Promise<ApiResponse> {
    return this.#awaitExternal('the rest of the answer', async () =>
      responseOf(incoming, await textOf(incoming)),
    );
  }

  #followLog(incoming: IncomingMessage): OutputStream {
    const output = new Channel<OutputPiece>(this.#sim, 'a log');
    incoming.setEncoding('utf8').on('data', (text: string) => output.send({ stream: 'stdout', text }));
    incoming.on('error', () => output.close()).once('close', () => output.close());
    return { output, close: () => incoming.destroy() };
  }

  /**
   * Opens a WebSocket for exec, attach or port-forward. The response's body is a ProcessStream, or a
   * PortForwarder that opens another WebSocket for each connection.
   */
  async #upgrade(request: ApiRequest): Promise<ApiResponse> {
    const headers = Object.fromEntries(
      Object.entries(request.headers ?? {}).filter(([name]) => !name.startsWith('sec-websocket-')),
    );
    const open = (sent: ApiRequest) =>
      openWebSocket(new URL(this.#targetOf(sent), this.#server), headers, this.#agent).catch((error: Error) =>
        Promise.reject(unreachable(withHint(error), this.#server)),
      );
    const socket = await this.#awaitExternal(`an upgrade of ${request.path}`, () => open(request));
    if (socket instanceof IncomingMessage) return this.#read(socket);
    if (!request.path.endsWith('/portforward'))
      return { status: 101, headers: {}, body: remoteProcess(this.#sim, socket) };
    socket.terminate();
    const ports: PortForwarder<Duplex> = {
      async connect(port) {
        const opened = await open({ ...request, query: { ports: String(port) } });
        if (opened instanceof IncomingMessage) return { error: await textOf(opened) };
        return { listener: remotePort(opened) };
      },
    };
    return { status: 101, headers: {}, body: ports };
  }

  async watch<T extends KubeObject>(request: ApiRequest): Promise<Watch<T>> {
    const incoming = await this.#send(request);
    if (incoming.statusCode !== 200)
      throw statusError(JSON.parse(await this.#awaitExternal('the refusal', () => textOf(incoming))));
    const events = new Channel<WatchEvent<T>>(this.#sim, `watch ${request.path}`);
    void forwardLines(incoming, (line) => events.send(JSON.parse(line) as WatchEvent<T>)).finally(() =>
      events.close(),
    );
    return { events, stop: () => incoming.destroy() };
  }

  /** Closes all connections, including idle keep-alive ones. */
  close(): void {
    this.#agent.destroy();
  }

  #targetOf(request: ApiRequest): string {
    return this.#server.pathname.replace(/\/$/, '') + requestTarget(request);
  }

  #send(sent: ApiRequest): Promise<IncomingMessage> {
    const { method, path, headers, body, bodyText } = sent;
    const text = bodyText ?? (body === undefined ? undefined : JSON.stringify(body));
    const { 'accept-encoding': _, ...plain } = headers ?? {};
    const framed = {
      ...(sent.typed && text !== undefined && { 'content-type': 'application/json' }),
      ...plain,
      ...(text !== undefined && { 'content-length': String(Buffer.byteLength(text)) }),
    };
    return this.#awaitExternal(`the answer to ${method} ${path}`, () => {
      const options = {
        agent: this.#agent,
        method,
        headers: framed,
        path: this.#targetOf(sent),
      };
      return new Promise<IncomingMessage>((answered, failed) => {
        request(this.#server, options, answered)
          .on('error', (error) => failed(unreachable(error, this.#server)))
          .end(text);
      });
    });
  }

  /** Lets a process wait for something that happens outside the simulation. */
  async #awaitExternal<T>(waitsFor: string, start: () => Promise<T>): Promise<T> {
    const outcome = await this.#sim.block<{ value: T } | { error: unknown }>(waitsFor, (wake) => {
      start().then(
        (value) => wake({ value }),
        (error: unknown) => wake({ error }),
      );
    });
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  }
}

/**
 * Converts a connection error to kubectl's message. Source: k8s.io/kubectl/pkg/cmd/util/helpers.go,
 * `StandardErrorMessage`.
 */
function unreachable(error: Error & { code?: string }, server: URL): CommandError {
  if (error.code === 'ECONNREFUSED') return refused(server.origin);
  return new CommandError(`Unable to connect to the server: ${error.message}`);
}

function responseOf({ statusCode = 0, headersDistinct }: IncomingMessage, text: string): ApiResponse {
  const headers = Object.fromEntries(
    Object.entries(headersDistinct).map(([name, values = []]) => [
      name,
      values.length === 1 ? (values[0] as string) : values,
    ]),
  );
  const json = /^application\/json\b/.test(headersDistinct['content-type']?.[0] ?? '');
  return { status: statusCode, headers, body: json && text !== '' ? JSON.parse(text) : text };
}

async function textOf(incoming: IncomingMessage): Promise<string> {
  let text = '';
  for await (const part of incoming.setEncoding('utf8')) text += part;
  return text;
}

/** Calls `onLine` for each line of a response. Resolves when either side closes the connection. */
async function forwardLines(incoming: IncomingMessage, onLine: (line: string) => void): Promise<void> {
  let rest = '';
  try {
    for await (const part of incoming.setEncoding('utf8')) {
      const lines = (rest + part).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) onLine(line);
    }
  } catch (error) {
    if (!incoming.destroyed) throw error;
  }
}

const withHint = (error: NodeJS.ErrnoException): Error =>
  inWebContainer && error.code !== 'ECONNREFUSED' ? new Error(`${error.message}. ${noWebSockets}`) : error;
