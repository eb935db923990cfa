import type { Server } from './api-server.ts';
import type { KubeObject } from './objects.ts';

type Reaction = (
  object: KubeObject,
  event: 'ADDED' | 'MODIFIED' | 'DELETED',
) => unknown;

/** The API server said no to a write. */
export class Refused extends Error {}

export class Client {
  #url: string;
  #fetch: Server;

  /** Gets what a part throws while it handles one object. */
  onError = (error: unknown): void => {
    throw error;
  };

  constructor(url: string, fetch: Server) {
    this.#url = url;
    this.#fetch = fetch;
  }

  /** @param path `/pods`, `/nodes` or `/replicasets` */
  async list(path: string): Promise<KubeObject[]> {
    const response = await this.send('GET', path);
    return (await response.json()).items;
  }

  async create(pod: KubeObject): Promise<void> {
    await this.send('POST', '/namespaces/default/pods', pod);
  }

  /** Sends back a changed Pod, Node or ReplicaSet. */
  async update(object: KubeObject): Promise<void> {
    const { kind, metadata } = object;
    const path = `/${kind.toLowerCase()}s/${metadata.name}`;
    await this.send('PUT', path, object);
  }

  async delete(pod: KubeObject): Promise<void> {
    await this.send('DELETE', podPath(pod));
  }

  /** Asks the API server to write the node into the Pod. */
  async bind(pod: KubeObject, node: KubeObject): Promise<void> {
    const { name, uid } = pod.metadata;
    await this.send('POST', `${podPath(pod)}/binding`, {
      metadata: { name, uid },
      target: { name: node.metadata.name },
    });
  }

  /** Runs `work`. If it throws, the part still goes on. */
  async attempt(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.onError(error);
    }
  }

  /** Calls `react` for each event, one after the other. */
  async watch(path: string, react: Reaction): Promise<void> {
    const { body } = await this.send('GET', path);
    if (!body) return;
    for await (const line of linesOf(body)) {
      const { object, type } = JSON.parse(line);
      try {
        await react(object, type);
      } catch (error) {
        this.onError(error);
      }
    }
  }

  async send(
    method: string,
    path: string,
    object?: object,
  ): Promise<Response> {
    const group = /^\/replicasets/.test(path)
      ? 'apis/apps'
      : 'api';
    const url = `${this.#url}/${group}/v1${path}`;
    const body = object ? JSON.stringify(object) : null;
    const headers = { 'Content-Type': 'application/json' };
    const response = await this.#fetch(
      new Request(url, { method, headers, body }),
    );
    if (response.ok) return response;
    const { message } = await response.json();
    if (method === 'GET') throw new Error(message);
    // Someone else changed or deleted the object first. That
    // write will wake this part again, so there's no retry.
    if ([404, 409].includes(response.status)) return response;
    throw new Refused(message);
  }
}

export function podPath({ metadata }: KubeObject): string {
  const { namespace = 'default', name } = metadata;
  return `/namespaces/${namespace}/pods/${name}`;
}

async function* linesOf(
  body: ReadableStream<Uint8Array>,
): AsyncGenerator<string> {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let unfinished = '';
  while (true) {
    const { done, value } = await reader.read();
    if (done) return;
    const text = decoder.decode(value, { stream: true });
    const lines = (unfinished + text).split('\n');
    unfinished = lines.pop() ?? '';
    yield* lines;
  }
}
