/** What the API server said no to, and why, in one sentence. */
import { kindOf, kindsOf } from './kind-words.ts';

export interface VerbAndResource {
  readonly verb: string;
  readonly resource: string;
}

/** Longer reasons are left to kubectl's output and to the event's details. */
const REASON_MAX = 70;

/** @param message the one of the Status object, as kubectl prints it */
export function answerWords(status: number, message: string, { verb, resource }: VerbAndResource): string {
  const kind = kindOf(resource);
  const forbidden = /User "([^"]+)" cannot (\S+) resource "([^"]+)"[^:]*(?:: (.*))?/s.exec(message);
  if (forbidden) {
    const [, user = '', what = verb, of = resource, reason] = forbidden;
    return `${userWords(user)} allowed to ${what} ${kindsOf(of)}${because(reason)}`;
  }
  const denied =
    /^admission webhook "([^"]+)" denied the request(?:: (.*))?/s.exec(message) ??
    /'([^']+)' with binding '[^']+' denied request(?:: (.*))?/s.exec(message);
  if (denied) return `${denied[1]} rejects the ${kind}${because(denied[2])}`;
  const failed = /failed calling webhook "([^"]+)"/.exec(message);
  if (failed) return `The API server rejects the ${kind}, because ${failed[1]} failed`;
  const unreadable = /strict decoding error: (.*)/s.exec(message);
  if (unreadable) return `The API server can't read the ${kind}${because(unreadable[1])}`;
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
      return `The API server rejects the ${kind}${because(/is forbidden: (.*)/s.exec(message)?.[1])}`;
    case 409:
      return `The ${kind} has changed in the meantime, so this change is rejected`;
    case 422:
      return `The ${kind} is invalid${because(/is invalid: \[?(.*)/s.exec(message)?.[1])}`;
    default:
      return `The API server answers ${status}${because(message.replace(/^\d+: /, ''))}`;
  }
}

const userWords = (user: string): string =>
  user === 'kubernetes-admin' ? "You aren't" : `${user.slice(user.lastIndexOf(':') + 1)} isn't`;

/** The beginning of a reason, up to a colon or a comma, as long as it can be read at a glance. */
function because(reason = ''): string {
  const [line = ''] = reason.trim().split(/\n|, requested: /);
  let words = '';
  for (const part of line.split(/(?<=: |, )/)) {
    if (words.length + part.length > REASON_MAX) break;
    words += part;
  }
  return words ? `: ${words.replace(/[:,.\s]+$/, '')}` : '';
}
