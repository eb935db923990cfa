/**
 * Runs the user's program in a worker thread, so that timeouts work: the server still answers while a hook is
 * in an endless loop. A thread that's stuck or has crashed is replaced.
 */
import { createInterface } from 'node:readline';
import { Worker } from 'node:worker_threads';
import { UserError } from '../user-error.ts';
import { log } from './log.ts';
import {
  type OutputOrError,
  STARTUP_REPLY_ID,
  type ThreadCall,
  type ThreadData,
  type ThreadReply,
} from './thread-messages.ts';

/** How long the thread has to answer the ping that follows a timed-out call, before it's replaced. */
const STUCK_MS = 1_000;
const CALLS_MAX = 1_000;

interface OpenCall<Input, Output> extends ThreadCall<Input> {
  settle(outcome: OutputOrError<Output>): void;
}

export class ProgramThread<Input, Output> {
  /** Rejects if a thread had to be replaced, and the new one couldn't start. */
  readonly failed: Promise<never>;
  readonly #script: URL;
  readonly #data: ThreadData<unknown>;
  readonly #calls = new Map<number, OpenCall<Input, Output>>();
  #fail: (error: unknown) => void = () => {};
  /** The current worker, or undefined while one is starting. */
  #worker: Worker | undefined;
  #stuckTimer: NodeJS.Timeout | undefined;
  #lastId = STARTUP_REPLY_ID;

  /** @param script the worker's entry point. It has to call `answerCalls`, which passes `options` on. */
  constructor(script: URL, options: unknown) {
    this.#script = script;
    this.#data = { options, lastStarted: new Float64Array(new SharedArrayBuffer(8)) };
    this.failed = new Promise((_, reject) => (this.#fail = reject));
  }

  get ready(): boolean {
    return this.#worker !== undefined;
  }

  /**
   * Starts the worker, and resolves with its description of the program. Rejects with a UserError if the
   * program can't be used.
   */
  start<Description>(): Promise<Description> {
    const worker = new Worker(this.#script, { workerData: this.#data, stdout: true });
    createInterface(worker.stdout).on('line', (text) => log('info', 'program output', { text }));
    return new Promise((resolve, reject) => {
      const ended = (why: string): void =>
        worker === this.#worker ? this.#replace(why) : reject(new UserError(why));
      worker.on('error', (error) => ended(`The program crashed: ${String(error)}`));
      worker.on('exit', (code) => ended(`The program exited with code ${code}.`));
      worker.on('message', (reply: ThreadReply<Output & Description>) => {
        this.#clearStuckTimer();
        if (reply.id !== STARTUP_REPLY_ID) return this.#calls.get(reply.id)?.settle(reply);
        if ('error' in reply) return ended(reply.error);
        this.#worker = worker;
        for (const { id, input } of this.#calls.values()) worker.postMessage({ id, input });
        resolve(reply.output);
      });
    });
  }

  /** Sends a call to the worker. Always resolves within `timeoutMs`, with the output or an error. */
  async call(input: Input, timeoutMs: number): Promise<OutputOrError<Output>> {
    if (this.#calls.size >= CALLS_MAX) return { error: `${CALLS_MAX} other requests are already waiting.` };
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      const settle = (outcome: OutputOrError<Output>): void => {
        clearTimeout(timer);
        this.#calls.delete(id);
        resolve(outcome);
      };
      const timer = setTimeout(() => {
        settle({ error: `The program didn't answer within ${timeoutMs} ms.` });
        this.#checkIfStuck();
      }, timeoutMs);
      this.#calls.set(id, { id, input, settle });
      this.#worker?.postMessage({ id, input });
    });
  }

  #checkIfStuck(): void {
    if (!this.#worker || this.#stuckTimer) return;
    this.#worker.postMessage({ id: ++this.#lastId });
    this.#stuckTimer = setTimeout(
      () => this.#replace('The program is stuck, perhaps in an endless loop.'),
      STUCK_MS,
    );
  }

  #clearStuckTimer(): void {
    clearTimeout(this.#stuckTimer);
    this.#stuckTimer = undefined;
  }

  /**
   * Restarts the worker. Calls that the old one had started fail, so none runs twice. The rest go to the new
   * one.
   */
  #replace(error: string): void {
    log('error', 'restarting the program', { error });
    const old = this.#worker;
    this.#worker = undefined;
    this.#clearStuckTimer();
    old
      ?.terminate()
      .then(() => {
        const [lastStarted = STARTUP_REPLY_ID] = this.#data.lastStarted;
        for (const call of this.#calls.values()) if (call.id <= lastStarted) call.settle({ error });
        return this.start();
      })
      .catch(this.#fail);
  }
}
