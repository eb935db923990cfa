/** Splits a command line into words with a shell's rules for quotes and escapes. Source: POSIX, XCU 2.2. */

/** Splits a line into words. Returns undefined if the line uses shell features such as pipes or `$NAME`. */
export function splitShellWords(line: string): string[] | undefined {
  const text = line.trim();
  const words: string[] = [];
  let word: string | undefined;
  let openQuote = '';
  for (let at = 0; at < text.length; at++) {
    const char = text[at] as string;
    if (openQuote ? openQuote === char : char === "'" || char === '"') {
      openQuote = openQuote ? '' : char;
      word ??= '';
    } else if (char === '\\' && openQuote !== "'") {
      const next = text[++at];
      if (openQuote && !/["\\$`\n]/.test(next ?? '')) word += char;
      if (next !== '\n') word = (word ?? '') + (next ?? char);
    } else if (openQuote !== "'" && (char === '`' || /^\$[\w{('"?$!@*#-]/.test(text.slice(at, at + 2)))) {
      return undefined;
    } else if (openQuote) {
      word += char;
    } else if (char === ' ' || char === '\t') {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else if (char === '#' && word === undefined) {
      break;
    } else if (/^([|&;<>()\n]|\{\d+\.\.)/.test(text.slice(at, at + 9))) {
      return undefined;
    } else {
      word = (word ?? '') + char;
    }
  }
  if (openQuote) return undefined;
  if (word !== undefined) words.push(word);
  return words;
}

/** Quotes a word, if necessary, so that a shell reads it unchanged. */
export const shellQuoted = (word: string): string =>
  /^[\w./:=,@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
