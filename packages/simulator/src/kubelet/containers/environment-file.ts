/**
 * Parses the env files that a variable's `fileKeyRef` reads. Source: pkg/kubelet/util/env/env_util.go,
 * 1.36.4.
 */

/**
 * Matches one entry: a blank line, a comment, `NAME='value'`, or `NAME= text`, whose space makes the value
 * empty.
 */
const entry = /[ \t]*(?:#.*|([^=\s](?:[^=\n]*[^=\s])?)=(?:'([^']*)'[ \t]*(?:#.*)?|[ \t].*))?(?:\n|$)/gy;

/** Returns the first value of `key`, '' if it has none, or undefined if an earlier line is malformed. */
export function readEnvFileValue(text: string, key: string): string | undefined {
  let read = 0;
  for (const [whole, name, value = ''] of text.matchAll(entry)) {
    if (name === key) return value;
    read += whole.length;
  }
  return read === text.length ? '' : undefined;
}
