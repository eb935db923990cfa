/** Errors that are printed without the `error: ` prefix, and helpers for handling failed requests. */

import { StatusError } from '../../api/status.ts';
import { CommandError } from './errors.ts';

export class PrintedError extends CommandError {
  /** The text that kubectl prints to stderr for this error. It can differ from `message`. */
  readonly printed: string;

  constructor(printed: string, message: string = printed) {
    super(message);
    this.printed = printed;
  }
}

/** Whether the error is an ordinary failure of a command, rather than a bug in the engine. */
export const isFailure = (error: unknown): error is StatusError | CommandError =>
  error instanceof StatusError || error instanceof CommandError;

/**
 * Returns the result of `work`. If `work` fails, throws a CommandError whose message starts with `prefix`.
 */
export async function withErrorPrefix<T>(prefix: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw isFailure(error) ? new CommandError(prefix + error.message) : error;
  }
}

/** Awaits `work`. Returns undefined on a StatusError or CommandError, and rethrows other errors. */
export async function unlessFailed<T>(work: Promise<T>): Promise<T | undefined> {
  try {
    return await work;
  } catch (error) {
    if (isFailure(error)) return undefined;
    throw error;
  }
}

export const isConflict = (error: unknown): boolean =>
  error instanceof StatusError && error.status.reason === 'Conflict';
