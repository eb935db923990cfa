/**
 * Reads and writes settings inside one of the program's strings, usually a command. The `command` argument
 * identifies the string, so only one string may contain it.
 */

import type { Range } from '../../../../explain/code/search-code.ts';
import { searchCode } from '../../../../explain/code/search-code.ts';
import { type LocatedSetting, type Place, replaceRange, uniqueMatch } from './place.ts';

/** Escapes text for a regular expression, in which each space matches any whitespace. */
const patternOf = (words: string): string =>
  words.replace(/[$\\^*+?.()|[\]{}]/g, '\\$&').replace(/\s+/g, String.raw`\s+`);

/** Builds a regular expression that matches `part`, except inside a longer word or hyphenated name. */
const wholeWordPattern = (part: string): RegExp =>
  new RegExp(
    patternOf(part).replace(/^(?=\w)/, String.raw`(?<![\w-])`) + (/\w$/.test(part) ? '(?![\\w-])' : ''),
  );

/** Locates a flag's value: `flag('run nginx', '--image')`. Writing '' removes the flag. */
export const flag = (command: string, name: string): Place =>
  inString(command, (line, quote) => {
    const pattern = String.raw`\s+${patternOf(name)}[ =]((?:\\?"[^"]*"|\\?'[^']*'|\S)+)`;
    const [whole, range] = new RegExp(pattern, 'd').exec(firstCommand(line))?.indices ?? [];
    if (!whole || !range)
      return {
        value: '',
        write: (value) => (value === '' ? line : appendArguments(line, `${name} ${quote(`${value}`)}`)),
      };
    return {
      value: removeEscapes(line.slice(...range)),
      range,
      write: (value) => replaceRange(line, value === '' ? whole : range, quote(`${value}`)),
    };
  });

/** A switch that adds or removes words: `flagSwitch('run nginx', '--port 80')`. It also recognizes `--port=80`. */
export const flagSwitch = (command: string, words: string): Place =>
  inString(command, (line, quote) => {
    // Allow a backslash before each quote, because escaping depends on the string's delimiters.
    const pattern = words.split(/[ =]/).map(patternOf).join('[ =]').replace(/['"]/g, String.raw`\\?$&`);
    const range = new RegExp(String.raw`\s+${pattern}(?!\S)`, 'd').exec(firstCommand(line))?.indices?.[0];
    const without = range ? replaceRange(line, range, '') : line;
    return {
      value: range !== undefined,
      range,
      write: (isOn) => (isOn ? appendArguments(without, quote(words)) : without),
    };
  });

/**
 * Locates the text between `before` and `after` in a string. `between('pkill ')` goes to the string's end.
 */
export const between = (before: string, after?: string): Place =>
  inString(before, (line, quote) => {
    const match = wholeWordPattern(before).exec(line);
    if (!match) return undefined;
    const from = match.index + match[0].length;
    const range: Range = [from, after ? line.indexOf(after, from) : line.length];
    if (range[1] < 0) return undefined;
    return {
      value: removeEscapes(line.slice(...range)),
      range,
      write: (value) => replaceRange(line, range, quote(`${value}`)),
    };
  });

/**
 * Locates a setting inside the string literal that contains `part`.
 * @param find gets the string's source without its quotes, and a function that escapes text for that string
 */
export const inString = (
  part: string,
  find: (line: string, quote: (text: string) => string) => LocatedSetting | undefined,
): Place => ({
  find(text) {
    const code = searchCode(text);
    const stringsWith = (words: RegExp): { range: Range }[] =>
      code.tokens
        .filter((token) => token.kind === 'string' && words.test(token.text.slice(1, -1)))
        .map(({ from, to }) => ({ range: [from + 1, to - 1] }));
    // Fall back to any `run` command, because the reader may have renamed the Pod in `run nginx`.
    const match =
      uniqueMatch(code.text, stringsWith(wholeWordPattern(part))) ??
      uniqueMatch(code.text, part.startsWith('run ') ? stringsWith(/^run /) : []);
    if (!match) return undefined;
    const [from, to] = match.range;
    const special = new RegExp(String.raw`[\\${text[from - 1] === '`' ? '`$' : text[from - 1]}]`, 'g');
    const setting = find(text.slice(from, to), (value) => value.replace(special, '\\$&'));
    return (
      setting && {
        value: setting.value,
        range: setting.range && [from + setting.range[0], from + setting.range[1]],
        write: (value) => replaceRange(text, [from, to], setting.write(value)),
      }
    );
  },
});

/** Returns a command line up to the first `--` or pipe. The rest belongs to another program. */
const firstCommand = (line: string): string => line.split(/ (?:--|\|) /)[0] ?? '';

const appendArguments = (line: string, words: string): string =>
  `${firstCommand(line)} ${words}${line.slice(firstCommand(line).length)}`;

const removeEscapes = (source: string): string => source.replace(/\\(.)/g, '$1');
