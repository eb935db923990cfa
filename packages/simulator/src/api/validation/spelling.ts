/** Finds the word that someone meant to type. */

/**
 * How many letters have to be inserted, removed or replaced to turn one word into the other. With the default
 * `swapCost`, swapping two adjacent letters counts as two replacements (Levenshtein distance), as in kubectl.
 */
export function editDistance(from: string, to: string, swapCost = 2): number {
  let earlier: number[] = [];
  let row = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (let i = 1; i <= from.length; i++) {
    const next = [i];
    for (let j = 1; j <= to.length; j++) {
      const replaced = (row[j - 1] as number) + (from[i - 1] === to[j - 1] ? 0 : 1);
      const isSwap = from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1];
      const swapped = isSwap ? (earlier[j - 2] as number) + swapCost : replaced;
      next.push(Math.min((row[j] as number) + 1, (next[j - 1] as number) + 1, replaced, swapped));
    }
    [earlier, row] = [row, next];
  }
  return row[to.length] as number;
}

/** Finds the name closest to the typed word, ignoring case. Returns undefined if no name is close enough. */
export function nearest(typed: string, names: readonly string[]): string | undefined {
  const [best] = names
    .map((name) => ({ name, distance: editDistance(typed.toLowerCase(), name.toLowerCase()) }))
    .sort((a, b) => a.distance - b.distance);
  return best && best.distance <= Math.min(2, typed.length / 2) ? best.name : undefined;
}
