/**
 * Joins names as an English list: "a, b and c". Two or more names beyond `most` are summarized: "a, b and 7
 * more".
 */
export function formatList(names: readonly string[], most = names.length): string {
  const shown = names.length > most + 1 ? [...names.slice(0, most), `${names.length - most} more`] : names;
  return [shown.slice(0, -1).join(', '), ...shown.slice(-1)].filter(Boolean).join(' and ');
}
