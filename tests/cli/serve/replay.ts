/** Sends a real client's recorded requests to a new server, where objects have other UIDs, versions and random names. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { encodeObject } from '@one-pod/simulator/api/protobuf/envelope.ts';
import { readMessage } from '@one-pod/simulator/api/protobuf/read.ts';
import {
  ADMINISTRATOR,
  Client,
  type OpenResponse,
  objectIn,
  PROTOBUF,
  type ServerAddress,
} from '@one-pod/simulator/internal/tests/interop/client.ts';
import { expect, vi } from 'vitest';
import type { KubeObject } from '#engine';
import { isEndless, type RecordedRequest, recordingPath, STREAM_RESULT } from './recording.ts';
import { LONG_TIMEOUT } from './served.ts';

/**
 * Replays a recording, and checks each response's status, content type and kind. Returns all output of logs,
 * exec, attach and port-forward.
 */
export async function replay(name: string, server: ServerAddress): Promise<string> {
  const player = new Player(server);
  // Retry each request, because the real client may have waited first, such as for a container to start.
  for (const line of readFileSync(recordingPath(name), 'utf8').trim().split('\n'))
    await vi.waitFor(() => player.play(JSON.parse(line)), LONG_TIMEOUT);
  return player.output;
}

class Player {
  output = '';
  readonly #server: ServerAddress;
  readonly #clients = new Map<string, Client>();
  /**
   * Maps recorded names and UIDs to this server's. Their lengths match, so replacing them in protobuf is
   * safe.
   */
  readonly #renamed = new Map<string, string>();

  constructor(server: ServerAddress) {
    this.#server = server;
  }

  async play(recorded: RecordedRequest): Promise<void> {
    const { method, headers, response } = recorded;
    const client = await this.#client(recorded.user);
    const path = this.#rename(recorded.path).replace(/\bresourceVersion=\d+/, 'resourceVersion=0');
    if (headers.upgrade) return this.#upgrade(client, path, recorded);
    if (isEndless(path)) return checkStream(await client.open(method, path, undefined, headers), recorded);
    const {
      status,
      object,
      bytes,
      headers: received,
    } = await client.send(method, path, await this.#adaptBody(path, recorded), headers);
    expect(
      [status, received['content-type'], object.kind],
      `${method} ${path}: ${bytes.subarray(0, 400)}`,
    ).toEqual([response.status, response.type, response.kind]);
    if (response.type === 'text/plain') this.output += bytes;
    for (const field of ['name', 'uid'] as const) {
      const [then, now] = [response[field], object.metadata?.[field]];
      if (then && now && then !== now) this.#renamed.set(then, now);
    }
  }

  /**
   * Adapts a recorded body to this server: a PUT gets the current resourceVersion, and others lose theirs.
   */
  async #adaptBody(
    path: string,
    { method, body = '', headers, response }: RecordedRequest,
  ): Promise<unknown> {
    const bytes = Buffer.from(this.#rename(atob(body)), 'latin1');
    if (method === 'PATCH')
      return String(bytes).replace(/"resourceVersion":"\d+"|(?<=resourceVersion","value":)"\d+"/g, (text) =>
        text.replace(/\d+/, ''),
      );
    if (!['PUT', 'DELETE'].includes(method) || bytes.length === 0 || response.status >= 400) return bytes;
    const object = objectIn<KubeObject & { preconditions?: Partial<KubeObject['metadata']> }>(
      bytes,
      headers['content-type'],
    );
    delete object.preconditions?.resourceVersion;
    if (method === 'PUT') {
      const admin = await this.#client(ADMINISTRATOR);
      const { uid, resourceVersion } = (await admin.get(path.replace(/\/finalize.*/, ''))).metadata;
      Object.assign(object.metadata, { uid, resourceVersion });
    }
    return headers['content-type'] === PROTOBUF ? encodeObject(object) : object;
  }

  async #upgrade(
    client: Client,
    path: string,
    { method, headers, body = '' }: RecordedRequest,
  ): Promise<void> {
    let received = '';
    const socket = client.upgrade(method, path, headers).on('data', (bytes) => {
      received += bytes;
    });
    await once(socket, 'data');
    expect(received, path).toMatch(/^HTTP\/1.1 101 /);
    socket.write(body, 'base64');
    await vi.waitFor(() => expect(received, path).toMatch(STREAM_RESULT), LONG_TIMEOUT);
    socket.destroy();
    this.output += received;
  }

  #rename(text: string): string {
    return [...this.#renamed].reduce((result, [then, now]) => result.replaceAll(then, now), text);
  }

  async #client(user: string): Promise<Client> {
    const client = this.#clients.get(user) ?? (await Client.of(this.#server, user));
    this.#clients.set(user, client);
    return client;
  }
}

/**
 * Checks a streaming response. With `sendInitialEvents`, an informer needs a bookmark of the watched type.
 */
async function checkStream(
  opened: OpenResponse,
  { path, headers, response }: RecordedRequest,
): Promise<void> {
  expect([opened.status, opened.headers['content-type']], path).toEqual([response.status, response.type]);
  if (path.includes('sendInitialEvents=true')) {
    const { apiVersion } = (await endOfInitialEvents(opened)) ?? {};
    if (headers.accept?.includes('as=PartialObjectMetadata')) expect(apiVersion, path).toBe('meta.k8s.io/v1');
    else expect(path).toMatch(new RegExp(`^/apis?/${apiVersion}/`));
  }
  opened.stream.destroy();
}

async function endOfInitialEvents({ stream, headers }: OpenResponse): Promise<KubeObject | undefined> {
  const isJson = headers['content-type'] === 'application/json';
  let unread = Buffer.alloc(0);
  for await (const bytes of stream) {
    unread = Buffer.concat([unread, bytes]);
    while (unread.length > 4) {
      const end = isJson ? unread.indexOf('\n') + 1 : 4 + unread.readUInt32BE();
      if (end === 0 || end > unread.length) break;
      const object: KubeObject = isJson
        ? JSON.parse(unread.toString('utf8', 0, end)).object
        : objectIn(field(field(unread.subarray(4, end), 2), 1), PROTOBUF);
      if (object.metadata.annotations?.['k8s.io/initial-events-end']) return object;
      unread = unread.subarray(end);
    }
  }
  return undefined;
}

const field = (message: Buffer, number: number): Buffer =>
  readMessage(message, []).find((each) => each.number === number)?.value as Buffer;
