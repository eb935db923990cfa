/** The CEL functions for regular expressions, which use RE2 syntax as in Go. */

import { RE2JS } from 're2js';
import { type Overload, overload } from '../overload.ts';
import { CelError, type CelValue } from '../values.ts';

/** Compiles a pattern, which then matches in linear time. Throws an Error with Go's message. */
export function compileRegex(pattern: string): RE2JS {
  return RE2JS.compile(pattern);
}

function withRegex(pattern: string, use: (regex: RE2JS) => CelValue): CelValue {
  try {
    return use(compileRegex(pattern));
  } catch (error) {
    return new CelError(error instanceof Error ? error.message : String(error));
  }
}

export const matches = (text: string, pattern: string): CelValue =>
  withRegex(pattern, (regex) => regex.matcher(text).find());

/** Returns the first match, or `''` if there's none. */
const find = (text: string, pattern: string): CelValue =>
  withRegex(pattern, (regex) => {
    const matcher = regex.matcher(text);
    return matcher.find() ? (matcher.group() ?? '') : '';
  });

/** Returns up to `limit` matches, or all of them if `limit` is negative. */
const findAll = (text: string, pattern: string, limit = -1n): CelValue =>
  withRegex(pattern, (regex) => {
    const matcher = regex.matcher(text);
    const results: string[] = [];
    let end = -1;
    while ((limit < 0n || BigInt(results.length) < limit) && matcher.find()) {
      const [from, to] = [matcher.start(), matcher.end()];
      // As in Go, an empty match right after another match doesn't count.
      if (from === to && from === end) continue;
      end = to;
      results.push(matcher.group() ?? '');
    }
    return results;
  });

/** The functions that Kubernetes adds. Source: k8s.io/apiserver/pkg/cel/library/regex.go, 1.36.4. */
export const regex: readonly Overload[] = [
  overload('string_find_string', '(string).find(string): string', find),
  overload('string_find_all_string', '(string).findAll(string): list(string)', findAll),
  overload('string_find_all_string_int', '(string).findAll(string, int): list(string)', findAll),
];
