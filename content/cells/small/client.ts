import type { Server } from './api-server.ts';
import type { KubeObject } from './objects.ts';

export class Client {
  #url: string;
  #fetch: Server;

  constructor(url: string, fetch: Server) {
    this.#url = `${url}/api/v1`;
    this.#fetch = fetch;
  }

  async list(path: string): Promise<KubeObject[]> {
    const response = await this.send('GET', path);
    return (await response.json()).items;
  }

  /** Calls `react` for each event, one after the other. */
  async watch(
    path: string,
    react: (object: KubeObject) => Promise<void>,
  ): Promise<void> {
    const { body } = await this.send('GET', path);
    const reader = body?.getReader();
    const decoder = new TextDecoder();
    let unfinished = '';
    while (reader) {
      const { done, value } = await reader.read();
      if (done) return;
      const text = decoder.decode(value, { stream: true });
      const lines = (unfinished + text).split('\n');
      unfinished = lines.pop() ?? '';
      for (const line of lines)
        await react(JSON.parse(line).object);
    }
  }

  async send(
    method: string,
    path: string,
    object?: object,
  ): Promise<Response> {
    const body = object ? JSON.stringify(object) : null;
    const headers = { 'Content-Type': 'application/json' };
    const response = await this.#fetch(
      new Request(this.#url + path, { method, headers, body }),
    );
    // Another write came first. The watch will bring that news.
    const isLate =
      object && [404, 409].includes(response.status);
    if (response.ok || isLate) return response;
    throw new Error((await response.json()).message);
  }
}

export function podPath({ metadata }: KubeObject): string {
  const { namespace, name } = metadata;
  return `/namespaces/${namespace}/pods/${name}`;
}
