/** Explains what's wrong with a custom admission hook's response, and how to fix it. Loads on demand. */
import { nearest } from '../../api/validation/spelling.ts';

const FIELDS = ['allowed', 'patch', 'status', 'warnings', 'auditAnnotations'];
const DEFAULT_ADVICE =
  "return { allowed: true } or { allowed: false, status: { message: '…' } }, with a patch if you like";

/** Explains why the API server can't read a hook's response. */
export function describeUnreadableResponse(answer: unknown): string {
  const { patch, warnings, status } = Object(answer);
  if (typeof patch === 'string')
    return 'review returned its patch as a string. A webhook’s server encodes the patch as base64, but here that’s done for you. Return the list of operations itself, or patched(object, …)';
  if (typeof warnings === 'string')
    return `warnings is a list. Return warnings: [${JSON.stringify(warnings)}]`;
  if (typeof status === 'string')
    return `status has fields. Return status: { message: ${JSON.stringify(status)} }`;
  const shown = typeof answer === 'object' && answer !== null ? JSON.stringify(answer) : String(answer);
  return `review returned ${shown}: ${DEFAULT_ADVICE}`;
}

/** Says that the API server ignores a field of a hook's response, and suggests the likely spelling. */
export function describeIgnoredField(field: string): string {
  const meant =
    FIELDS.find((each) => field.startsWith(each) || each.startsWith(field)) ?? nearest(field, FIELDS);
  const advice = meant ? `Did you mean “${meant}”?` : `An answer can have ${FIELDS.join(', ')}.`;
  return `review returned “${field}”, which the API server ignores. ${advice}`;
}
