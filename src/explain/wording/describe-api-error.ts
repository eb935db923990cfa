/** Describes in one sentence which request the API server rejected, and why. */
import { kindOf, pluralKindOf } from './kind-names.ts';

export interface VerbAndResource {
  readonly verb: string;
  readonly resource: string;
}

/** The most characters of a reason to quote. The full text is in kubectl's output and the event's details. */
const REASON_MAX = 70;

/** Describes an error response. `message` comes from the Status object, as kubectl prints it. */
export function describeApiError(
  status: number,
  message: string,
  { verb, resource }: VerbAndResource,
): string {
  const kind = kindOf(resource);
  const forbidden = /User "([^"]+)" cannot (\S+) resource "([^"]+)"[^:]*(?:: (.*))?/s.exec(message);
  if (forbidden) {
    const [, user = '', what = verb, of = resource, reason] = forbidden;
    return `${negatedSubject(user)} allowed to ${what} ${pluralKindOf(of)}${formatReason(reason)}`;
  }
  const denied =
    /^admission webhook "([^"]+)" denied the request(?:: (.*))?/s.exec(message) ??
    /'([^']+)' with binding '[^']+' denied request(?:: (.*))?/s.exec(message);
  if (denied) return `${denied[1]} rejects the ${kind}${formatReason(denied[2])}`;
  const failed = /failed calling webhook "([^"]+)"/.exec(message);
  if (failed) return `The API server rejects the ${kind}, because ${failed[1]} failed`;
  const mistake = describeWrongValue(message);
  if (mistake) return `The API server can't read the ${kind}: ${mistake}`;
  const unreadable = /^.*(?:strict decoding error|cannot be handled as a \w+): (?:json: )?(.*)/s.exec(
    message,
  );
  if (unreadable) return `The API server can't read the ${kind}${formatReason(unreadable[1])}`;
  const owned = /conflict with "([^"]+)"[^:]*: (\S+)/.exec(message);
  if (owned) return `${owned[2]} belongs to ${owned[1]}, so the change is rejected`;
  const missing = /^([a-z]+)\S* "([^"]+)" not found/.exec(message);
  if (missing) return `There's no ${kindOf(missing[1] ?? '')} named ${missing[2]}`;
  const taken = /"([^"]+)" already exists/.exec(message);
  if (taken) return `There's already a ${kind} named ${taken[1]}`;
  switch (status) {
    case 401:
      return "The API server doesn't know who you are";
    case 403:
      return `The API server rejects the ${kind}${formatReason(/is forbidden: (.*)/s.exec(message)?.[1])}`;
    case 409:
      return `The ${kind} has changed in the meantime, so this change is rejected`;
    case 422:
      return `The ${kind} is invalid${formatReason(/is invalid: \[?(.*)/s.exec(message)?.[1])}`;
    default:
      return `The API server answers ${status}${formatReason(message.replace(/^(?:\d+: )?(?:Internal error occurred: )?(?:json: )?/, ''))}`;
  }
}

/** What to write for a Go type. Other types, such as structs, are named as they are. */
const expectedValues: readonly (readonly [type: RegExp, expected: string])[] = [
  [/^\[\]/, 'a list'],
  [/^u?int/, 'a whole number'],
  [/^bool/, 'true or false'],
  [/^string/, 'text'],
  [/^map/, 'keys and values'],
];

/** Rewords an error of Go's JSON decoder, which is too long to quote. */
function describeWrongValue(message: string): string | undefined {
  if (/quantities must match|parse quantity's suffix/.test(message))
    return 'a quantity needs a form like 500m or 64Mi';
  const [, found, field, type] =
    /cannot unmarshal (\w+).* field \S*\.(\w+) of type (\S+)/.exec(message) ?? [];
  if (!type) return undefined;
  const expected = expectedValues.find(([pattern]) => pattern.test(type))?.[1] ?? `an object (${type})`;
  const needsQuotes = type === 'string' && (found === 'number' || found === 'bool');
  const hasQuotes = found === 'string' && /^(?:u?int|bool)/.test(type);
  return `“${field}” needs ${expected}${needsQuotes ? ', so add quotes' : hasQuotes ? ', without quotes' : ''}`;
}

function negatedSubject(user: string): string {
  if (user === 'kubernetes-admin') return "You aren't";
  const kind = user.startsWith('system:serviceaccount:') ? 'The ServiceAccount ' : '';
  return `${kind}${user.slice(user.lastIndexOf(':') + 1)} isn't`;
}

/** Matches what precedes the cause in a CEL error: the expression, and the names of any variables. */
const CEL_PREAMBLE =
  /^.*?expression '.*?' resulted in error: (?:composited variable "\w+" fails to evaluate: )*/s;

/** Returns ": " plus as many leading clauses of the reason as fit in `REASON_MAX`, or `''` if none fits. */
function formatReason(reason = ''): string {
  const [line = ''] = reason
    .replace(CEL_PREAMBLE, '')
    .replace(/^failed expression: .*/s, (text) => text.replace(/\s+/g, ' '))
    .trim()
    .split(/\n|, requested: |: supported values: /);
  // A colon after a space belongs to an expression such as `a ? b : c`.
  const clauses = [...line.matchAll(/(?<=\S)[:,] /g)].map(({ index }) => line.slice(0, index));
  const text = [...clauses.filter(isBalanced), line].findLast(({ length }) => length <= REASON_MAX);
  return text ? `: ${text.replace(/[:,.\s]+$/, '')}` : '';
}

/** Whether a text closes each quote and bracket that it opens. An apostrophe within a word opens nothing. */
function isBalanced(text: string): boolean {
  const unquoted = text.replace(/"[^"]*"|(?<!\w)'[^']*'/g, '');
  return !/"|(?<!\w)'/.test(unquoted) && unquoted.split(/[([{]/).length <= unquoted.split(/[)\]}]/).length;
}
