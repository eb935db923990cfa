/**
 * The engine's only door to the outside. The engine has no clock, timers, network or globals of its own; what it
 * needs of its surroundings stands here, and whoever embeds it (the sandbox worker, a build, a test) assigns its own
 * functions before the reader's program is imported. It is module state on purpose: a program says `new Cluster()`,
 * so there is no parameter to pass it in, and every run has a realm of its own.
 */
import type { HttpAnswer, HttpRequest } from './http.ts';

/** These are the platform's; neither Node's nor the DOM's types are visible in here. */
declare const MessageChannel: new () => {
  port1: { onmessage: (() => void) | null; close(): void };
  port2: { postMessage(message: null): void };
};
declare const setImmediate: ((callback: () => void) => void) | undefined;
declare const console: { log(text: string): void };

/**
 * Node has a call for this. In a browser, a message to yourself is the shortest macrotask that isn't delayed.
 */
function nextMacrotask(): Promise<void> {
  return new Promise((resolve) => {
    if (typeof setImmediate === 'function') return setImmediate(resolve);
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}

/** The host of this program. cluster/host.ts describes its members; the kernel only passes views and clusters on. */
export const host = {
  seed: 1,
  macrotask: nextMacrotask,
  output: (_view: unknown, text: string): void => console.log(text),
  clusterCreated: (_cluster: unknown, _options?: unknown): void => {},
  entering: (_name: string): void => {},
  readerError: (_name: string, _error: unknown): void => {},
  clockMoved: (_now: number): void => {},
  /** Undefined leaves it to node-http.ts, and null forbids it. */
  send: undefined as ((request: HttpRequest) => Promise<HttpAnswer>) | null | undefined,
};
