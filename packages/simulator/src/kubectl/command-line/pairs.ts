/**
 * Parses arguments such as `app=web tier-` in `kubectl label`. `KEY=VALUE` sets a key and `KEY-` removes a key.
 * Source: k8s.io/kubectl/pkg/cmd/util/helpers.go.
 */
import { setOwn } from '../../api/own-value.ts';
import { CommandError } from '../errors/errors.ts';

export interface Pairs {
  readonly changes: Readonly<Record<string, string>>;
  readonly removed: readonly string[];
}

/** Parses `KEY=VALUE` pairs. If `removes` is true, a word can also be `KEY-`, which removes that key. */
export function parsePairs(words: readonly string[], what: string, removes: boolean): Pairs {
  const changes: Record<string, string> = {};
  const removed: string[] = [];
  const invalid: string[] = [];
  for (const word of words) {
    const equals = word.indexOf('=');
    if (equals > 0) setOwn(changes, word.slice(0, equals), word.slice(equals + 1));
    else if (removes && word.endsWith('-') && word !== '-') removed.push(word.slice(0, -1));
    else invalid.push(word);
  }
  if (invalid.length > 0) throw new CommandError(`invalid ${what} format: ${invalid.join(', ')}`);
  return { changes, removed };
}
