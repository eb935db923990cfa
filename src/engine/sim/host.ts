/**
 * The engine's only door to the outside. The engine has no clock, timers, network or globals of its own; what it
 * needs of its surroundings stands here, and whoever embeds it (the sandbox worker, a build, a test) assigns its own
 * functions before the reader's program is imported. It is module state on purpose: a program says `new Cluster()`,
 * so there is no parameter to pass it in, and every run has a realm of its own.
 */
import type { HttpAnswer, HttpRequest } from './http.ts';

/** Both are the platform's; neither Node's nor the DOM's types are visible in here. */
declare const MessageChannel: new () => {
  port1: { onmessage: (() => void) | null };
  port2: { postMessage(message: null): void };
};
declare const console: { log(text: string): void };

let channel: InstanceType<typeof MessageChannel> | undefined;
const waiting: (() => void)[] = [];

/**
 * A message to yourself is the shortest macrotask that no browser delays. The port only has a listener while
 * something is waiting, so that Node can exit.
 */
function nextMacrotask(): Promise<void> {
  const { port1, port2 } = (channel ??= new MessageChannel());
  port1.onmessage ??= () => {
    waiting.shift()?.();
    if (waiting.length === 0) port1.onmessage = null;
  };
  port2.postMessage(null);
  return new Promise((resolve) => waiting.push(resolve));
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
