/** These limits keep the cache small: how many strings it holds, and how long each can be. */
const TEXTS_MAX = 500;
const TEXT_LENGTH_MAX = 4_096;

/** Caches the results of a pure function of a string. Callers share a result, so they mustn't change it. */
export function memoized<T>(compute: (text: string) => T): (text: string) => T {
  const results = new Map<string, T>();
  return (text) => {
    let result = results.get(text);
    if (result !== undefined) return result;
    result = compute(text);
    if (results.size === TEXTS_MAX) results.clear();
    if (text.length <= TEXT_LENGTH_MAX) results.set(text, result);
    return result;
  };
}
