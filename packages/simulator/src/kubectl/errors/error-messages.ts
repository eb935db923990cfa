/** Formats errors the way kubectl prints them. Source: k8s.io/kubectl/pkg/cmd/util/helpers.go, `checkErr`. */

import { StatusError } from '../../api/status.ts';
import type { CommandResult } from '../terminal/terminal.ts';
import { AggregateCommandError, type CommandError, ExitError } from './errors.ts';
import { isFailure, PrintedError } from './printed-error.ts';

/** Returns the text to print to stderr for an error, ending in a newline. */
export function describeError(error: StatusError | CommandError): string {
  const text =
    error instanceof StatusError && error.status.reason === 'Invalid'
      ? describeInvalid(error)
      : standardErrorMessage(error);
  return text.endsWith('\n') ? text : `${text}\n`;
}

/**
 * Returns the stderr text and exit code for an error. Rethrows unexpected errors, which are bugs in the
 * engine.
 */
export function failureOf(error: unknown): Omit<CommandResult, 'stdout'> {
  if (error instanceof ExitError) return { stderr: '', exitCode: error.exitCode };
  if (!isFailure(error)) throw error;
  return { stderr: describeError(error), exitCode: 1 };
}

/**
 * Formats an error in kubectl's standard form. `prefix` goes before a client-side error, unless it's one of
 * several.
 */
function standardErrorMessage(error: Error, prefix = 'error: '): string {
  if (error instanceof AggregateCommandError)
    return error.errors.map((one) => standardErrorMessage(one, '')).join('\n');
  if (error instanceof PrintedError) return error.printed;
  if (!(error instanceof StatusError))
    return /^(error|Unable to connect to the server): /.test(error.message)
      ? error.message
      : prefix + error.message;
  const { reason, message } = error.status;
  if (reason === 'Unauthorized') return `error: You must be logged in to the server (${message})`;
  return reason ? `Error from server (${reason}): ${message}` : `Error from server: ${message}`;
}

function describeInvalid({ status }: StatusError): string {
  const { details, message } = status;
  if (!details) return `The request is invalid${message ? `: ${message}` : ''}`;
  const named = details.kind || details.name;
  const what = named
    ? `The ${details.kind ?? ''} "${details.name ?? ''}" is invalid`
    : 'The request is invalid';
  const causes = [
    ...new Set((details.causes ?? []).map((cause) => `${cause.field ?? ''}: ${cause.message ?? ''}`)),
  ];
  if (causes.length === 0) return !named && message ? `${what}: ${message}` : what;
  if (causes.length === 1) return `${what}: ${causes[0]}\n`;
  return `${what}: \n${causes.map((cause) => `* ${cause}\n`).join('')}`;
}
