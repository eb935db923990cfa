/** Runs one call of a reader's `reconcile` in a process of its own, so that it can be stopped if it never ends. */
import { host } from '../../sim/host.ts';
import type { Watchdog } from '../../sim/node-watchdog.ts';
import { NeverSettledError, type Simulation } from '../../sim/simulation.ts';
import { formatDuration, seconds } from '../../sim/time.ts';
import type { ControllerApiOptions } from './controller-api.ts';
import { OBJECTS_MAX } from './hot-loops.ts';

const REQUESTS_MAX = 100;
/** A reconcile that has written this many different objects is making progress, and may send more requests. */
const MANY_OBJECTS = 25;
const RECONCILE_TIMEOUT = seconds(3);
/** The most times that one reconcile may wait. This catches a loop whose waits never advance the clock. */
const WAITS_MAX = 10_000;

/**
 * How a reconcile ended: it returned, threw, or was stopped. `endless` gives the reason for a stop, and
 * completes the sentence "Its reconcile of default/blog …".
 */
export type ReconcileEnd =
  { readonly value: unknown } | { readonly error: unknown } | { readonly endless: string };

export interface ReconcileCall {
  readonly sim: Simulation;
  readonly name: string;
  readonly watchdog: Watchdog | undefined;
  /** The paths of the objects that this reconcile has written so far. */
  readonly written: ReadonlySet<string>;
  run(send: ControllerApiOptions['send']): unknown;
}

export async function callReconcile({
  sim,
  name,
  watchdog,
  written,
  run,
}: ReconcileCall): Promise<ReconcileEnd> {
  let end: (outcome: ReconcileEnd) => void = () => {};
  let isOver = false;
  let requests = 0;
  /**
   * The tail of the write queue. A simulated process waits for one thing at a time, so writes run in
   * sequence, even those in a `Promise.all`.
   */
  let lastWrite: Promise<unknown> = Promise.resolve();
  const pendingWrites = new Set<Promise<unknown>>();

  const enter = (): void => {
    host.entering(name);
    watchdog?.enter(name);
  };

  function send<T>(write: () => Promise<T>): Promise<T> {
    if (isOver) throw new Error(`${name} used its api after reconcile had returned. Is an await missing?`);
    const callSite = new Error();
    const response = lastWrite.then(async () => {
      const limit = written.size < MANY_OBJECTS ? REQUESTS_MAX : OBJECTS_MAX;
      if (++requests > limit) {
        end({ endless: `has sent ${limit} requests, and still hasn't returned` });
        // Block forever instead of throwing, because the reader's loop might catch an error.
        await sim.block('nothing', () => {});
      }
      watchdog?.leave();
      try {
        return await write();
      } catch (error) {
        throw withCallerStack(callSite, error);
      } finally {
        pendingWrites.delete(response);
        enter();
      }
    });
    pendingWrites.add(response);
    lastWrite = response.catch(() => {});
    return response;
  }

  async function runReconcile(): Promise<ReconcileEnd> {
    try {
      const value = await sim.runReaderCode(name, () => run(send));
      // Wait for the writes that the reader's code didn't await, so that their errors fail the reconcile too.
      for (const response of pendingWrites) await response;
      return { value };
    } catch (error) {
      if (error instanceof NeverSettledError)
        return { endless: "waits for a promise that nothing in the cluster settles, such as a real timer's" };
      while (pendingWrites.size > 0) await lastWrite;
      return { error };
    }
  }

  const process = sim.spawn(`controller/${name}`, async () => {
    const outcome = await runReconcile();
    end(outcome);
  });
  let waits = 0;
  process.resuming = () => {
    if (pendingWrites.size > 0) return;
    enter();
    if (++waits > WAITS_MAX) end({ endless: `has waited ${WAITS_MAX} times, and still hasn't returned` });
  };
  const outcome = await sim.block<ReconcileEnd>(`${name} to reconcile`, (wake) => {
    end = wake;
    const check = (): void => {
      // Extend the timeout while a write is pending, because a slow API server isn't the controller's fault.
      if (pendingWrites.size > 0) cancel = sim.after(RECONCILE_TIMEOUT, check);
      else wake({ endless: `still hasn't returned after ${formatDuration(RECONCILE_TIMEOUT)}` });
    };
    let cancel = sim.after(RECONCILE_TIMEOUT, check);
    process.whenOver(() => cancel());
  });
  isOver = true;
  watchdog?.leave();
  if (!process.over) process.finish('stopped');
  sim.cause = process.cause;
  return outcome;
}

/** Replaces a failed write's stack, which only shows the engine, with the stack of the reader's call. */
function withCallerStack({ stack = '' }: Error, error: unknown): unknown {
  if (error instanceof Error)
    error.stack = stack.replace(/^Error\n/, () => `${error.name}: ${error.message}\n`);
  return error;
}
