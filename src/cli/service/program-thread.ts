/**
 * The user's program, in a thread of its own. That's what makes time limits work: the server still answers while a hook
 * is in an endless loop, and it replaces a thread that's stuck or has crashed.
 */
import { createInterface } from 'node:readline';
import { Worker } from 'node:worker_threads';
import { UserError } from '../user-error.ts';
import { log } from './log.ts';
import { type Call, type OutputOrError, type Reply, STARTUP, type ThreadData } from './thread-messages.ts';

/** After a call has timed out, the thread has this long to show that it isn't stuck. */
const STUCK_MS = 1_000;
const CALLS_MAX = 1_000;

interface OpenCall<Input, Output> extends Call<Input> {
  settle(outcome: OutputOrError<Output>): void;
}

export class ProgramThread<Input, Output> {
  /** Rejects if a thread had to be replaced, and the new one couldn't start. */
  readonly failed: Promise<never>;
  readonly #script: URL;
  readonly #data: ThreadData<unknown>;
  readonly #calls = new Map<number, OpenCall<Input, Output>>();
  #fail: (error: unknown) => void = () => {};
  /** Undefined while a thread is starting. */
  #worker: Worker | undefined;
  #stuck: NodeJS.Timeout | undefined;
  #lastId = STARTUP;

  /** @param script calls `answerCalls`, and gets the options */
  constructor(script: URL, options: unknown) {
    this.#script = script;
    this.#data = { options, lastStarted: new Float64Array(new SharedArrayBuffer(8)) };
    this.failed = new Promise((_, reject) => (this.#fail = reject));
  }

  get ready(): boolean {
    return this.#worker !== undefined;
  }

  /** Resolves with the script's description of the program. Rejects with a UserError if the program can't be used. */
  start<Description>(): Promise<Description> {
    const worker = new Worker(this.#script, { workerData: this.#data, stdout: true });
    createInterface(worker.stdout).on('line', (text) => log('info', 'program output', { text }));
    return new Promise((resolve, reject) => {
      const ended = (why: string): void =>
        worker === this.#worker ? this.#replace(why) : reject(new UserError(why));
      worker.on('error', (error) => ended(`The program crashed: ${String(error)}`));
      worker.on('exit', (code) => ended(`The program exited with code ${code}.`));
      worker.on('message', (reply: Reply<Output & Description>) => {
        this.#responded();
        if (reply.id !== STARTUP) return this.#calls.get(reply.id)?.settle(reply);
        if ('error' in reply) return ended(reply.error);
        this.#worker = worker;
        for (const { id, input } of this.#calls.values()) worker.postMessage({ id, input });
        resolve(reply.output);
      });
    });
  }

  /** Always resolves within the time limit. */
  async call(input: Input, timeoutMs: number): Promise<OutputOrError<Output>> {
    if (this.#calls.size >= CALLS_MAX) return { error: `${CALLS_MAX} other requests are already waiting.` };
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      const settle = (outcome: OutputOrError<Output>): void => {
        clearTimeout(late);
        this.#calls.delete(id);
        resolve(outcome);
      };
      const late = setTimeout(() => {
        settle({ error: `The program didn't answer within ${timeoutMs} ms.` });
        this.#checkIfStuck();
      }, timeoutMs);
      this.#calls.set(id, { id, input, settle });
      this.#worker?.postMessage({ id, input });
    });
  }

  #checkIfStuck(): void {
    if (!this.#worker || this.#stuck) return;
    this.#worker.postMessage({ id: ++this.#lastId });
    this.#stuck = setTimeout(
      () => this.#replace('The program is stuck, perhaps in an endless loop.'),
      STUCK_MS,
    );
  }

  #responded(): void {
    clearTimeout(this.#stuck);
    this.#stuck = undefined;
  }

  /** Calls that the old thread has started fail, so none runs twice. The others go to the new thread. */
  #replace(error: string): void {
    log('error', 'restarting the program', { error });
    const old = this.#worker;
    this.#worker = undefined;
    this.#responded();
    old
      ?.terminate()
      .then(() => {
        const [lastStarted = STARTUP] = this.#data.lastStarted;
        for (const call of this.#calls.values()) if (call.id <= lastStarted) call.settle({ error });
        return this.start();
      })
      .catch(this.#fail);
  }
}
