/** Runs one call of a reader's `reconcile` in a process of its own, so that it can be stopped if it never ends. */
import { host } from '../../sim/host.ts';
import type { Watchdog } from '../../sim/node-watchdog.ts';
import { NeverSettledError, type Simulation } from '../../sim/simulation.ts';
import { formatDuration, seconds } from '../../sim/time.ts';
import type { ApiParts } from './controller-api.ts';
import { OBJECTS_MAX } from './hot-loops.ts';

const REQUESTS_MAX = 100;
/** A reconcile that has written this many different objects is making progress, and may send more requests. */
const MANY_OBJECTS = 25;
const WAIT_MAX = seconds(3);
/** A loop can also wait again and again without letting the clock move. */
const WAITS_MAX = 10_000;

/** `endless` completes the sentence "Its reconcile of default/blog …". */
export type ReconcileEnd =
  | { readonly value: unknown }
  | { readonly error: unknown }
  | { readonly endless: string };

export interface Call {
  readonly sim: Simulation;
  readonly name: string;
  readonly watchdog: Watchdog | undefined;
  /** The paths of the objects that it has written so far. */
  readonly written: ReadonlySet<string>;
  run(send: ApiParts['send']): unknown;
}

export async function callReconcile({ sim, name, watchdog, written, run }: Call): Promise<ReconcileEnd> {
  let end: (outcome: ReconcileEnd) => void = () => {};
  let isOver = false;
  let requests = 0;
  /** A process waits for one thing at a time, so writes take turns, even those in a `Promise.all`. */
  let lastWrite: Promise<unknown> = Promise.resolve();
  const unanswered = new Set<Promise<unknown>>();

  const enter = (): void => {
    host.entering(name);
    watchdog?.enter(name);
  };

  function send<T>(write: () => Promise<T>): Promise<T> {
    if (isOver) throw new Error(`${name} used its api after reconcile had returned. Is an await missing?`);
    const madeAt = new Error();
    const answer = lastWrite.then(async () => {
      const limit = written.size < MANY_OBJECTS ? REQUESTS_MAX : OBJECTS_MAX;
      if (++requests > limit) {
        end({ endless: `has sent ${limit} requests, and still hasn't returned` });
        // An error wouldn't do, because the loop might catch it.
        await sim.block('nothing', () => {});
      }
      watchdog?.leave();
      try {
        return await write();
      } catch (error) {
        throw pointedAt(madeAt, error);
      } finally {
        unanswered.delete(answer);
        enter();
      }
    });
    unanswered.add(answer);
    lastWrite = answer.catch(() => {});
    return answer;
  }

  async function outcomeOfRun(): Promise<ReconcileEnd> {
    try {
      const value = await sim.readerCode(name, () => run(send));
      // These writes lack an await. They still count, and so do their errors.
      for (const answer of unanswered) await answer;
      return { value };
    } catch (error) {
      if (error instanceof NeverSettledError)
        return { endless: "waits for a promise that nothing in the cluster settles, such as a real timer's" };
      while (unanswered.size > 0) await lastWrite;
      return { error };
    }
  }

  const process = sim.spawn(`controller/${name}`, async () => {
    const outcome = await outcomeOfRun();
    end(outcome);
  });
  let waits = 0;
  process.resuming = () => {
    if (unanswered.size > 0) return;
    enter();
    if (++waits > WAITS_MAX) end({ endless: `has waited ${WAITS_MAX} times, and still hasn't returned` });
  };
  const outcome = await sim.block<ReconcileEnd>(`${name} to reconcile`, (wake) => {
    end = wake;
    const check = (): void => {
      // A slow API server isn't the controller's fault.
      if (unanswered.size > 0) cancel = sim.after(WAIT_MAX, check);
      else wake({ endless: `still hasn't returned after ${formatDuration(WAIT_MAX)}` });
    };
    let cancel = sim.after(WAIT_MAX, check);
    process.whenOver(() => cancel());
  });
  isOver = true;
  watchdog?.leave();
  if (!process.over) process.finish('stopped');
  sim.cause = process.cause;
  return outcome;
}

/** Gives the error of a write the stack of the reader's call. Its own stack only shows the engine. */
function pointedAt({ stack = '' }: Error, error: unknown): unknown {
  if (error instanceof Error)
    error.stack = stack.replace(/^Error\n/, () => `${error.name}: ${error.message}\n`);
  return error;
}
