/** The threads that run programs for prerender.ts. They're reused, because each one has to compile the engine. */
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { PrerenderEngine } from './prerender-engine.ts';
import type { ThreadMessage, ThreadRequest } from './prerender-thread.ts';

/**
 * How long a thread may stay busy after its program has ended, such as with pending promises, before it's
 * terminated.
 */
const GRACE_PERIOD_MS = 1_000;

export interface ThreadRun extends ThreadRequest {
  readonly timeoutMs: number;
  /** Handles a message from the program. Returns true once the program has ended. */
  onMessage(message: Exclude<ThreadMessage, { type: 'free' }>): boolean;
}

interface Thread {
  readonly worker: Worker;
  readonly engine: PrerenderEngine;
}

const idle: Thread[] = [];
/**
 * A semaphore that allows one running program per core. A page starts all its programs at once, and more
 * threads would only slow each one down.
 */
const slots = { free: availableParallelism(), waiting: [] as (() => void)[] };

/**
 * Runs a program, and resolves when it ends. On a timeout or a deadlock, rejects with a message that's meant
 * to follow the program's name, such as "does not end within 30 s".
 */
export async function runInThread(engine: PrerenderEngine, run: ThreadRun): Promise<void> {
  if (slots.free === 0) await new Promise<void>((admit) => slots.waiting.push(admit));
  else slots.free--;
  const releaseSlot = (): void => {
    const next = slots.waiting.shift();
    if (next) next();
    else slots.free++;
  };
  const thread = acquireThread(engine);
  thread.worker.ref();
  return new Promise<void>((done, fail) => {
    const timeOut = (): void => {
      const inside = entered ? `, and the last of its code that was called is ${entered}` : '';
      if (!ended) stop(new Error(`does not end within ${run.timeoutMs / 1000} s${inside}`));
    };
    // Read the thread's messages first, because this thread may have been busy with a page for all that time.
    let timer = setTimeout(() => setImmediate(timeOut), run.timeoutMs);
    let entered = '';
    let ended = false;
    const releaseThread = (): void => {
      clearTimeout(timer);
      for (const event of ['error', 'exit', 'message']) thread.worker.removeAllListeners(event);
      releaseSlot();
    };
    const stop = (error?: Error): void => {
      releaseThread();
      void thread.worker.terminate();
      if (error) fail(error);
    };
    thread.worker.on('error', stop);
    thread.worker.on('exit', () =>
      stop(ended ? undefined : new Error('waits for something that never happens')),
    );
    thread.worker.on('message', (message: ThreadMessage) => {
      if (message.type === 'free') {
        idle.push(thread);
        thread.worker.unref();
        releaseThread();
        return;
      }
      if (message.type === 'entering') entered = message.name;
      if (ended || !run.onMessage(message)) return;
      ended = true;
      clearTimeout(timer);
      timer = setTimeout(() => stop(), GRACE_PERIOD_MS);
      done();
    });
    const { program, listsModules } = run;
    thread.worker.postMessage({ program, listsModules } satisfies ThreadRequest);
  });
}

/**
 * Returns an idle thread with this engine, or starts one. Terminates any idle thread that it finds with an
 * outdated engine.
 */
function acquireThread(engine: PrerenderEngine): Thread {
  for (let thread = idle.pop(); thread; thread = idle.pop()) {
    if (thread.engine === engine) return thread;
    void thread.worker.terminate();
  }
  const worker = new Worker(engine.thread, {
    eval: true,
    workerData: engine,
    execArgv: ['--experimental-vm-modules', '--disable-warning=ExperimentalWarning'],
  });
  return { worker, engine };
}
