/** Explains what's wrong with a custom admission hook's response, and how to fix it. Loads on demand. */
import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { nearest } from '../../api/validation/spelling.ts';

const FIELDS = ['allowed', 'patch', 'status', 'warnings', 'auditAnnotations'];
const DEFAULT_ADVICE =
  "return { allowed: true } or { allowed: false, status: { message: '…' } }, with a patch if you like";

/** Explains why the API server can't read a hook's response. */
export function describeUnreadableResponse(answer: unknown): string {
  let json: string | undefined;
  try {
    json = JSON.stringify(answer);
  } catch {
    return 'review returned something that can’t be sent as JSON. Look for a BigInt, or an object that contains itself';
  }
  const { patch, warnings, status, auditAnnotations } = Object(JSON.parse(json ?? 'null'));
  if (typeof patch === 'string')
    return 'review returned its patch as a string. A webhook’s server encodes the patch as base64, but here that’s done for you. Return the list of operations itself, or patched(object, …)';
  if (typeof warnings === 'string')
    return `warnings is a list. Return warnings: [${JSON.stringify(warnings)}]`;
  if (typeof status === 'string')
    return `status has fields. Return status: { message: ${JSON.stringify(status)} }`;
  const typed: [name: string, values: unknown, type: string, wanted: string][] = [
    ['status.message', [status?.message], 'string', 'one string'],
    ['status.reason', [status?.reason], 'string', 'one string'],
    ['status.code', [status?.code], 'number', 'a number'],
    ['each warning', warnings, 'string', 'a string'],
    ['each audit annotation', Object.values(auditAnnotations ?? {}), 'string', 'a string'],
    ['each operation of a patch', patch, 'object', 'an object'],
  ];
  for (const [name, values, type, wanted] of typed)
    for (const value of Array.isArray(values) ? values : [])
      if (value !== undefined && value !== null && jsonKind(value) !== type)
        return `${name} has to be ${wanted}, but review returned ${JSON.stringify(value)}`;
  const shown = typeof answer === 'object' && answer !== null ? json : String(answer);
  return `review returned ${shown}: ${DEFAULT_ADVICE}`;
}

/** Says that the API server ignores a field of a hook's response, and suggests the likely spelling. */
export function describeIgnoredField(field: string): string {
  const meant =
    FIELDS.find((each) => field.startsWith(each) || each.startsWith(field)) ?? nearest(field, FIELDS);
  const advice = meant ? `Did you mean “${meant}”?` : `An answer can have ${FIELDS.join(', ')}.`;
  return `review returned “${field}”, which the API server ignores. ${advice}`;
}
