/**
 * Separates resource names from `KEY=VALUE` arguments, for `kubectl label` and `kubectl set`.
 * Source: k8s.io/kubectl/pkg/cmd/util/helpers.go.
 */
import { CommandError } from '../errors/errors.ts';

const isPair = (word: string): boolean =>
  (word.includes('=') && !word.startsWith('=')) || (word.endsWith('-') && word !== '-');

/**
 * Splits the arguments into resources (`pod nginx`) and pairs (`app=web`).
 * The `what` parameter is a word for the error message, such as "label".
 */
export function splitResourcesAndPairs(
  words: readonly string[],
  what: string,
): { resources: readonly string[]; pairs: readonly string[] } {
  const first = words.findIndex(isPair);
  if (first < 0) return { resources: words, pairs: [] };
  const pairs = words.slice(first);
  const late = pairs.find((word) => !isPair(word));
  if (late !== undefined)
    throw new CommandError(`all resources must be specified before ${what} changes: ${late}`);
  return { resources: words.slice(0, first), pairs };
}
