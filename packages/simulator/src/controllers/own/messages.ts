/** The error messages for failures of a reader's controller. */
import { StatusError } from '../../api/status.ts';
import { host, ignoreReaderError } from '../../sim/host.ts';
import { isLanguageError } from '../../sim/language-errors.ts';
import { printInNode } from '../../sim/node-watchdog.ts';
import { ProcessError } from '../../sim/simulation.ts';
import { OBJECTS_MAX, type ReconcileChain } from './hot-loops.ts';

/**
 * Formats an error for the trace. A JavaScript error only gives its name, as its message varies by browser.
 */
export const errorText = (error: Error): string =>
  isLanguageError(error) ? `threw a ${error.name}` : error.message;

export const asError = (thrown: unknown): Error =>
  thrown instanceof Error
    ? thrown
    : new Error(
        `reconcile threw ${typeof thrown === 'string' ? `'${thrown}'` : "a value that isn't an Error"}`,
      );

/** Whether the error is a 404 or 409. A slightly stale cache causes these, and a retry usually works. */
export const isStaleCacheError = (error: Error): boolean =>
  error instanceof StatusError && [404, 409].includes(error.status.code);

/**
 * Asks the host to show an error at the line of the reader's code. In plain Node.js, prints the error
 * instead.
 */
export function reportControllerError(name: string, error: Error, hint: string): void {
  const { name: type, message, stack = '' } = error;
  // The host's error for a global such as `setTimeout` has a better hint, which says what to write instead.
  if (type === 'NotAvailable')
    host.readerError(name, Object.assign(error, { thrownIn: `controller/${name}` }));
  else host.readerError(name, Object.assign(new Error(message), { name: type, stack, hint }));
  if (host.readerError !== ignoreReaderError) return;
  const readerFrame = stack.split('\n').find((line) => /^\s+at .*:\d+/.test(line) && !isEngineFrame(line));
  printInNode(`${name}: ${type}: ${message}\n${readerFrame ? `${readerFrame}\n` : ''}${hint}`);
}

/** The engine's folder, parsed from the top frame of a stack trace that's created in this file. */
const engineFolder = /([^\s(]+?)(?:controllers\/own\/)?[^/]+:\d+:\d+/.exec(new Error().stack ?? '')?.[1];

const isEngineFrame = (frame: string): boolean =>
  frame.includes('node:') || (engineFolder !== undefined && frame.includes(engineFolder));

const stoppedError = (name: string, cause: string, hint: string): ProcessError =>
  Object.assign(new ProcessError(`controller/${name}`, `Stopped the controller ${name}: ${cause}.`), {
    hint,
    readerCode: name,
  });

export const endlessError = (name: string, key: string, endless: string): ProcessError =>
  stoppedError(
    name,
    `its reconcile of ${key} ${endless}`,
    "Look for a loop or an await that never ends. To check again later, return { requeueAfter: '1s' }.",
  );

export const tooManyObjectsError = (name: string, { write }: ReconcileChain): ProcessError =>
  stoppedError(
    name,
    `its reconciles have triggered each other, and written more than ${OBJECTS_MAX} objects. The last write was ${write}`,
    "A real cluster has no such limit. If you didn't expect that many, check that reconcile finds the objects that it has already created.",
  );

export const hotLoopError = (name: string, { tree, write }: ReconcileChain): ProcessError =>
  stoppedError(
    name,
    `it's in a hot loop. For ${tree.size} reconciles, a write of one has triggered the next. The last was ${write}`,
    "In reconcile, compare first, and only write if something differs. Don't write a value that's new each time, such as a counter.",
  );
