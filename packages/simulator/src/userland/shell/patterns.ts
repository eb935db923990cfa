/** A shell's patterns, for file names, `case` and `${name%pattern}`. Source: POSIX.1-2024, XCU 2.14. */

/** Whether a pattern contains an unescaped `*`, `?` or `[`. */
export const hasWildcard = (pattern: string): boolean => /(?:^|[^\\])(?:\\\\)*[*?[]/.test(pattern);

export const escapePattern = (text: string): string => text.replaceAll(/[\\*?[\]]/g, '\\$&');

export const unescapePattern = (pattern: string): string => pattern.replaceAll(/\\(.)/gs, '$1');

/** Converts a glob pattern to the source of a regular expression. */
export function globToRegexSource(pattern: string): string {
  return pattern.replaceAll(
    /\\([\s\S])|\[([!^]?)(\]?(?:\[:\w+:\]|[^\]])*)\]|([\s\S])/g,
    (_, escaped, not, set, plain) => {
      if (escaped !== undefined) return escapeRegexSource(escaped);
      if (set !== undefined) return `[${not ? '^' : ''}${classSource(set)}]`;
      if (plain === '*') return '[\\s\\S]*';
      return plain === '?' ? '[\\s\\S]' : escapeRegexSource(plain);
    },
  );
}

export const matchesPattern = (pattern: string, text: string): boolean =>
  new RegExp(`^${globToRegexSource(pattern)}$`).test(text);

export const escapeRegexSource = (text: string): string => text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, '\\$&');

/** Converts the inside of a POSIX bracket expression, such as `[:digit:]_`, to JavaScript's syntax. */
export const classSource = (set: string): string =>
  namedClasses(set.replaceAll('\\', '\\\\')).replace(/^\]/, '\\]');

export const namedClasses = (source: string): string =>
  source
    .replaceAll('[:xdigit:]', '0-9A-Fa-f')
    .replaceAll('[:digit:]', '0-9')
    .replaceAll('[:alpha:]', 'A-Za-z')
    .replaceAll('[:alnum:]', 'A-Za-z0-9')
    .replaceAll('[:upper:]', 'A-Z')
    .replaceAll('[:lower:]', 'a-z')
    .replaceAll('[:space:]', '\\s')
    .replaceAll('[:print:]', ' -~')
    .replaceAll('[:graph:]', '!-~')
    .replaceAll('[:cntrl:]', '\0-\x1f\x7f')
    .replaceAll('[:blank:]', ' \\t')
    .replaceAll('[:punct:]', '!-\\/:-@\\[-`{-~');

/** Translates a POSIX regular expression. Unless it's `extended`, groups and repetitions need a backslash. */
export function posixToRegexSource(pattern: string, extended: boolean): string {
  let previous = '(';
  const translate = (token: string, rest: string): string => {
    if (token === '\\<') return '\\b(?=\\w)';
    if (token === '\\>') return '\\b(?<=\\w)';
    if (extended) return token;
    if (/^\\[(){}|+?]$/.test(token)) return token.slice(1);
    // In a basic expression, `*` is literal at the start, and so are anchors in the middle.
    const isFirst = previous === '(' || previous === '|';
    const isLiteral =
      '(){}|+?'.includes(token) ||
      (token === '*' && (isFirst || previous === '^')) ||
      (token === '^' && !isFirst) ||
      (token === '$' && !/^($|\\[)|])/.test(rest));
    return isLiteral ? `\\${token}` : token;
  };
  return pattern.replaceAll(
    /\[(\^?)(\]?(?:\[:\w+:\]|[^\]])*)\]|\\?[\s\S]/g,
    (token, not: string, set: string | undefined, at: number) =>
      (previous =
        set === undefined
          ? translate(token, pattern.slice(at + token.length))
          : `[${not}${classSource(set)}]`),
  );
}
