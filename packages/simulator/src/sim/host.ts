/**
 * Connects the engine to its host: the environment that runs it, such as a Web Worker or Node.js.
 * The engine gets real time, real timers and the network from the `host` object. The environment fills in
 * that object before any cluster is created.
 *
 * `host` is a global because `new Cluster()` has no parameter for it. Each script that uses the engine runs
 * with its own JavaScript globals, so each gets its own `host`.
 */
import type { CallRecorder } from './call-recorder.ts';
import type { HttpAnswer, HttpRequest } from './http.ts';
import { RandomStream } from './random.ts';

/** The engine is compiled without the types of Node.js or the DOM, so it declares these globals itself. */
declare const MessageChannel: new () => {
  port1: { onmessage: (() => void) | null };
  port2: { postMessage(message: null): void };
};
declare const setImmediate: ((callback: () => void) => void) | undefined;
declare const console: Record<'log' | 'warn', (text: string) => void>;

/** Node's `setImmediate`. It's captured early, because the program runner replaces the global with a stub. */
const nativeSetImmediate = typeof setImmediate === 'undefined' ? undefined : setImmediate;
let channel: InstanceType<typeof MessageChannel> | undefined;
const waiting: (() => void)[] = [];

/** Waits for the event loop's next task. Avoids `setTimeout(0)`, which browsers can delay by 4 ms or more. */
function nextMacrotask(): Promise<void> {
  if (nativeSetImmediate) return new Promise((resolve) => nativeSetImmediate(resolve));
  const { port1, port2 } = (channel ??= new MessageChannel());
  port1.onmessage ??= () => waiting.shift()?.();
  port2.postMessage(null);
  return new Promise((resolve) => waiting.push(resolve));
}

export const ignoreReaderError = (_name: string, _error: unknown): void => {};

/** Defaults that the environment running the engine can overwrite. See `Host` in cluster/host.ts. */
export const host = {
  seed: 1,
  files: undefined as Readonly<Record<string, string>> | undefined,
  macrotask: nextMacrotask,
  output: (_view: unknown, text: string): void => console.log(text),
  note: (text: string): void => console.warn(text),
  clusterCreated: (_cluster: unknown, _options?: unknown): void => {},
  traceCreated: (_trace: unknown): void => {},
  checkpoint: async (): Promise<void> => {},
  entering: (_name: string): void => {},
  readerError: ignoreReaderError,
  /**
   * Records the calls of custom plugins and hooks. Only set by hosts that let the reader inspect those calls.
   */
  calls: undefined as CallRecorder | undefined,
  clockMoved: (_now: number): void => {},
  /** The simulation that was created or ran last. `Date` reads its clock. */
  simulation: undefined as
    | {
        readonly now: number;
        readonly running: string | undefined;
        readonly process?: unknown;
        random(name: string): RandomStream;
      }
    | undefined,
  /** The simulated time at which the program first read `Date`. */
  dateReadAt: undefined as number | undefined,
  hasClusterDate: false,
  hasSeededRandom: false,
  /** Creates a seeded generator. The worker that runs programs uses this to avoid bundling RandomStream. */
  randomStream: (seed: number): RandomStream => new RandomStream(seed, 'program'),
  /** Sends a real HTTP request. Leave it undefined to use node-http.ts. Set it to null to turn sending off. */
  send: undefined as ((request: HttpRequest) => Promise<HttpAnswer>) | null | undefined,
};
