/** A proxy between real clients and our API server, which records their requests for tests/cli/serve/real-clients.test.ts. */
import { writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import {
  issueServerCertificate,
  LOOPBACK_NAMES,
  loadOrCreateAuthority,
} from '@one-pod/simulator/internal/node/certificates.ts';
import {
  ADMINISTRATOR,
  Client,
  objectIn,
  readStream,
  type ServerAddress,
} from '@one-pod/simulator/internal/tests/interop/client.ts';
import { kubeconfigFor } from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import { expect, onTestFinished } from 'vitest';
import { listen, type Request } from '../../src/cli/server/listen.ts';
import { isEndless, type RecordedRequest, recordingPath, STREAM_RESULT } from '../cli/serve/recording.ts';
import { startOurApiServer } from './our-api-server.ts';

const RECORDED_HEADERS =
  /^(?:accept|content-type|user-agent|upgrade|impersonate-.*|sec-websocket-.*|x-stream-.*)$/;

/**
 * Runs our API server until the test ends. With RECORD=1, a passing test's requests are saved under `name`.
 */
export async function startRecordedServer(
  name: string,
  flags: readonly string[] = [],
): Promise<ServerAddress & { readonly kubeconfig: string }> {
  const server = await startOurApiServer(flags);
  onTestFinished(async () => {
    await server.stop();
    expect(server.program.output()).not.toContain('Error');
  });
  if (!process.env['RECORD']) return server;
  const recorder = new Recorder(server);
  const authority = await loadOrCreateAuthority(server.folder);
  const serverKeys = await issueServerCertificate(authority, LOOPBACK_NAMES);
  const tls = { ...serverKeys, ca: authority.cert, requestCert: true, rejectUnauthorized: false };
  const proxy = await listen({ port: 0, tls }, (request, response) =>
    recorder.pass(request, response as ServerResponse),
  );
  proxy.server.on('upgrade', (request, socket) => recorder.tunnel(request, socket));
  onTestFinished(async ({ task }) => {
    await proxy.close();
    if (task.result?.state === 'pass') writeFileSync(recordingPath(name), recorder.text());
  });
  const address = { url: proxy.url, folder: server.folder };
  return { ...address, kubeconfig: await kubeconfigFor(address, ADMINISTRATOR) };
}

class Recorder {
  readonly #server: ServerAddress;
  readonly #clients = new Map<string, Promise<Client>>();
  readonly #requests: RecordedRequest[] = [];

  constructor(server: ServerAddress) {
    this.#server = server;
  }

  async pass(incoming: Request, outgoing: ServerResponse): Promise<void> {
    const request = toRecordedRequest(incoming);
    const body = await buffer(incoming);
    const client = await this.#client(request.user);
    const { status, headers, stream } = await client.open(
      request.method,
      request.path,
      body,
      request.headers,
    );
    const type = headers['content-type'] ?? '';
    const content = isEndless(request.path) ? undefined : await readStream(stream);
    const { kind, metadata } = content ? objectIn(content, type) : {};
    const response = { status, type, kind, name: metadata?.name, uid: metadata?.uid };
    this.#requests.push({ ...request, ...(body.length > 0 && { body: body.toString('base64') }), response });
    outgoing.writeHead(status, { 'content-type': type });
    if (content) outgoing.end(content);
    else stream.pipe(outgoing).once('close', () => stream.destroy());
  }

  async tunnel(incoming: IncomingMessage, socket: Duplex): Promise<void> {
    const request: RecordedRequest = { ...toRecordedRequest(incoming), response: { status: 101 } };
    this.#requests.push(request);
    const upstream = (await this.#client(request.user)).upgrade(
      request.method,
      request.path,
      request.headers,
    );
    const sent: Buffer[] = [];
    socket.on('data', (bytes) => sent.push(bytes)).on('error', () => upstream.destroy());
    upstream.on('data', (bytes) => {
      if (STREAM_RESULT.test(String(bytes))) request.body ??= Buffer.concat(sent).toString('base64');
    });
    socket.pipe(upstream).pipe(socket);
  }

  /**
   * Formats the requests as JSON lines. Omits repeated reads and controllers' conflicts, which vary with
   * timing.
   */
  text(): string {
    const reads = new Set<string>();
    let text = '';
    for (const request of this.#requests) {
      const line = `${JSON.stringify(request)}\n`;
      if (reads.has(line) || (request.response.status === 409 && request.user !== ADMINISTRATOR)) continue;
      if (request.method === 'GET') reads.add(line);
      text += line;
    }
    return text;
  }

  #client(user: string): Promise<Client> {
    const client = this.#clients.get(user) ?? Client.of(this.#server, user);
    this.#clients.set(user, client);
    return client;
  }
}

/** Converts a request to its recorded form, which has the user's name but no credentials. */
function toRecordedRequest({
  method = '',
  url = '',
  headers,
  socket,
}: Request): Omit<RecordedRequest, 'response'> {
  const claims = headers.authorization?.split('.')[1];
  const user = claims
    ? JSON.parse(Buffer.from(claims, 'base64url').toString()).sub
    : (socket as TLSSocket).getPeerCertificate().subject.CN;
  const recordedHeaders = Object.entries(headers).filter(([name]) => RECORDED_HEADERS.test(name));
  return { user, method, path: url, headers: Object.fromEntries(recordedHeaders) };
}
