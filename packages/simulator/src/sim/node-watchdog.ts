/**
 * Exits Node.js with an error if a reader's controller is stuck in an infinite loop. A second thread watches
 * for that. The website and the build don't need this, because they run programs in workers that they can
 * stop.
 */

/** Tracks when a reader's code starts running, and when it returns. */
export interface Watchdog {
  enter(name: string): void;
  leave(): void;
  /** Signals to the watchdog that the main thread isn't stuck. */
  heartbeat(): void;
}

/** The part of Node's worker_threads module that this file uses. */
interface Threads {
  readonly isMainThread: boolean;
  readonly Worker: new (
    code: string,
    options: object,
  ) => { on(event: 'message' | 'error', listener: () => void): void; unref(): void };
}

declare const process:
  | {
      getBuiltinModule?(name: string): unknown;
      readonly stderr?: { write(text: string): void };
      readonly versions?: { readonly webcontainer?: string };
    }
  | undefined;

const node = typeof process === 'undefined' ? undefined : process;

const STUCK_SECONDS = 5;
/** The longest controller name that fits in the shared memory: `[heartbeat count, name length, …name]`. */
const NAME_MAX = 100;

/** The watchdog thread's code. It stops the stuck thread through the inspector, except in a debugger. */
const watcher = `
const { parentPort, workerData: shared } = require('node:worker_threads');
const inspector = require('node:inspector');
let seen, seconds = 0;
setInterval(() => {
  parentPort.postMessage(null);
  seconds = shared[1] > 0 && shared[0] === seen ? seconds + 1 : 0;
  seen = shared[0];
  if (seconds < ${STUCK_SECONDS}) return;
  const name = String.fromCharCode(...shared.slice(2, 2 + shared[1]));
  const message = 'Stopped after ${STUCK_SECONDS} s: the controller ' + name + ' never returned. Look for a loop that never ends in its reconcile.';
  const stop = (message) => {
    if (process.getBuiltinModule('node:inspector').url()) return;
    const place = new Error().stack.split('\\n').find((line) => line.includes('/')) ?? '';
    const fs = process.getBuiltinModule('node:fs');
    fs.writeSync(2, message + '\\n' + place + '\\n');
    fs.closeSync(2); // Otherwise, Node.js adds a line about a debugger.
    process.exit(124);
  };
  const session = new inspector.Session();
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression: '(' + stop + ')(' + JSON.stringify(message) + ')' });
  session.disconnect();
  seconds = 0;
}, 1000);`;

let watchdog: Watchdog | undefined;

/** Starts the watchdog on the first call. Returns undefined outside the main thread of Node.js. */
export function startNodeWatchdog(): Watchdog | undefined {
  // A WebContainer (Node.js in a browser) may lack threads and an inspector. There, the page stops the
  // process.
  if (node?.versions?.webcontainer) return undefined;
  const threads = node?.getBuiltinModule?.('node:worker_threads') as Threads | undefined;
  if (watchdog || !threads?.isMainThread) return watchdog;
  const shared = new Int32Array(new SharedArrayBuffer(4 * (2 + NAME_MAX)));
  const showLife = (): void => void Atomics.add(shared, 0, 1);
  const worker = new threads.Worker(watcher, { eval: true, workerData: shared, execArgv: [] });
  worker.on('message', showLife);
  // Ignore a watchdog that fails to start, so that programs still run where Node.js has no inspector.
  worker.on('error', () => {});
  worker.unref();
  watchdog = {
    enter(name) {
      const codes = [...name.slice(0, NAME_MAX)].map((letter) => letter.charCodeAt(0));
      shared.set([codes.length, ...codes], 1);
      showLife();
    },
    leave: () => shared.set([0], 1),
    heartbeat: showLife,
  };
  return watchdog;
}

export const printInNode = (text: string): void => node?.stderr?.write(`${text}\n`);
