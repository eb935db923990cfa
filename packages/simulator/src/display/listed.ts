/** Joins items as "a, b and c". Two or more items beyond `most` are counted, as in "a, b and 3 more". */
export function formatList(items: readonly string[], conjunction = 'and', most = 4): string {
  const rest = items.length - most;
  const shown = rest > 1 ? [...items.slice(0, most), `${rest} more`] : items;
  return shown.length < 2
    ? shown.join('')
    : `${shown.slice(0, -1).join(', ')} ${conjunction} ${shown.at(-1)}`;
}
