/** The threads that run programs for prerender.ts. They're reused, because each one has to compile the engine. */
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { Program } from '../../runtime/protocol.ts';
import type { PrerenderEngine } from './prerender-engine.ts';
import type { ThreadMessage } from './prerender-thread.ts';

/** What a program may leave behind for a moment, such as promises that settle one another. */
const FREE_MS = 1_000;

export interface ThreadRun {
  readonly program: Program;
  readonly timeoutMs: number;
  /** Answers whether the program has ended. */
  onMessage(message: Exclude<ThreadMessage, { type: 'free' }>): boolean;
}

interface Thread {
  readonly worker: Worker;
  readonly engine: PrerenderEngine;
}

const idle: Thread[] = [];
/** A page asks for all its programs at once; more threads than cores would only make each of them late. */
const places = { free: availableParallelism(), waiting: [] as (() => void)[] };

/** Resolves when the program has ended; rejects if it can't, with a sentence that follows its name. */
export async function runInThread(engine: PrerenderEngine, run: ThreadRun): Promise<void> {
  if (places.free === 0) await new Promise<void>((admit) => places.waiting.push(admit));
  else places.free--;
  const leave = (): void => {
    const next = places.waiting.shift();
    if (next) next();
    else places.free++;
  };
  const thread = threadWith(engine);
  thread.worker.ref();
  return new Promise<void>((done, fail) => {
    let timer = setTimeout(() => {
      const inside = entered ? `, and the last of its code that was called is ${entered}` : '';
      stop(new Error(`does not end within ${run.timeoutMs / 1000} s${inside}`));
    }, run.timeoutMs);
    let entered = '';
    let ended = false;
    const leaveThread = (): void => {
      clearTimeout(timer);
      for (const event of ['error', 'exit', 'message']) thread.worker.removeAllListeners(event);
      leave();
    };
    const stop = (error?: Error): void => {
      leaveThread();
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
        leaveThread();
        return;
      }
      if (message.type === 'entering') entered = message.name;
      if (ended || !run.onMessage(message)) return;
      ended = true;
      clearTimeout(timer);
      timer = setTimeout(() => stop(), FREE_MS);
      done();
    });
    thread.worker.postMessage(run.program);
  });
}

/** An idle thread with this engine, or a new one. Threads with another engine aren't needed again. */
function threadWith(engine: PrerenderEngine): Thread {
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
