/** Splits a target such as `/api/v1/pods?limit=1` into its path and its query. */
export function splitTarget(target: string): { path: string; query: Record<string, string> } {
  const [path = '', search = ''] = target.split(/\?(.*)/s);
  const pairs = search
    .split('&')
    .filter(Boolean)
    .map((pair) => pair.split(/=(.*)/s).map(decodeURIComponent));
  return { path, query: Object.fromEntries(pairs.map(([name, value = '']) => [name, value])) };
}
