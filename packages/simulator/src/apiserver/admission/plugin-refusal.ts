/** Converts an error that an admission plugin throws into the response's error. */
import { StatusError } from '../../api/status.ts';
import type { AdmissionContext } from '../../plugin-api/admission/admission.ts';
import { host } from '../../sim/host.ts';

/** Traces a plugin's error. Returns a StatusError as is, and turns others into a Go panic's 500. */
export function refusedBy(name: string, error: unknown, context: AdmissionContext): StatusError {
  if (error instanceof StatusError) {
    const { message } = error;
    const reason = message.replace(/^\S+ "[^"]*" is (?:invalid|forbidden): /, '');
    context.emit('admission.validated', { plugin: name, allowed: false, message, reason });
    return error;
  }
  host.readerError(name, error);
  const message = `${name} threw ${error instanceof Error ? error.name : typeof error}`;
  context.emit('admission.failed', { plugin: name, message, ignored: false });
  return new StatusError(
    500,
    'InternalError',
    'an error on the server ("This request caused apiserver to panic. Look in the logs for details.") has prevented the request from succeeding',
  );
}
