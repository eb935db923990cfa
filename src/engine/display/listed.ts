/** "a", "a and b", "a, b and c". Beyond `most`, it's "a, b and 7 more". */
export function listed(names: readonly string[], most = names.length): string {
  const shown = names.length > most + 1 ? [...names.slice(0, most), `${names.length - most} more`] : names;
  return [shown.slice(0, -1).join(', '), ...shown.slice(-1)].filter(Boolean).join(' and ');
}
