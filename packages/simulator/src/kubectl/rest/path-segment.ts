/** Checks and escapes names before they become part of a URL. Source: k8s.io/client-go/rest, `IsValidPathSegmentName`. */

import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';

export function checkSegment(what: 'namespace' | 'resource name', name: string): void {
  const errors = /^\.\.?$/.test(name)
    ? [`may not be '${name}'`]
    : ['/', '%'].filter((char) => name.includes(char)).map((char) => `may not contain '${char}'`);
  if (errors.length > 0) throw new CommandError(`invalid ${what} ${quote(name)}: [${errors.join(' ')}]`);
}

/** Escapes a path segment as Go does. */
export const escapePathSegment = (segment: string): string =>
  encodeURI(segment).replace(/[!'()*?#/]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);
