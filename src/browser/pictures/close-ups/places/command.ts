/** Places inside a string of the program, which is usually a command. Only one string may have `command` in it. */
import { codeOf } from './code.ts';
import { type Found, type Place, type Range, spliced } from './place.ts';

/** A regular expression for some words, with any spaces between them. */
const patternOf = (words: string): string =>
  words.replace(/[$\\^*+?.()|[\]{}]/g, '\\$&').replace(/\s+/g, String.raw`\s+`);

/** Finds a part of a string, but not in the middle of a word or a name. */
const wordsLike = (part: string): RegExp =>
  new RegExp(
    patternOf(part).replace(/^(?=\w)/, String.raw`(?<![\w-])`) + (/\w$/.test(part) ? '(?![\\w-])' : ''),
  );

/** A flag's value: `flag('run nginx', '--image')`. The value '' leaves the flag out. */
export const flag = (command: string, name: string): Place =>
  inString(command, (line, quote) => {
    const pattern = String.raw`\s+${patternOf(name)}[ =]((?:\\?"[^"]*"|\\?'[^']*'|\S)+)`;
    const [whole, range] = new RegExp(pattern, 'd').exec(ownPart(line))?.indices ?? [];
    if (!whole || !range)
      return {
        value: '',
        write: (value) => (value === '' ? line : withWords(line, `${name} ${quote(`${value}`)}`)),
      };
    return {
      value: unescaped(line.slice(...range)),
      range,
      write: (value) => spliced(line, value === '' ? whole : range, quote(`${value}`)),
    };
  });

/** A switch that adds or removes words: `flagSwitch('run nginx', '--port 80')`. It also recognizes `--port=80`. */
export const flagSwitch = (command: string, words: string): Place =>
  inString(command, (line, quote) => {
    // Either kind of quote may be escaped, depending on those around the string.
    const pattern = words.split(/[ =]/).map(patternOf).join('[ =]').replace(/['"]/g, String.raw`\\?$&`);
    const range = new RegExp(String.raw`\s+${pattern}(?!\S)`, 'd').exec(ownPart(line))?.indices?.[0];
    const without = range ? spliced(line, range, '') : line;
    return {
      value: range !== undefined,
      range,
      write: (isOn) => (isOn ? withWords(without, quote(words)) : without),
    };
  });

/** The text between two parts of a string: `between('pkill ')`. Without `after`, it goes to the string's end. */
export const between = (before: string, after?: string): Place =>
  inString(before, (line, quote) => {
    const match = wordsLike(before).exec(line);
    if (!match) return undefined;
    const from = match.index + match[0].length;
    const range: Range = [from, after ? line.indexOf(after, from) : line.length];
    if (range[1] < 0) return undefined;
    return {
      value: unescaped(line.slice(...range)),
      range,
      write: (value) => spliced(line, range, quote(`${value}`)),
    };
  });

/** @param find gets the string's source without its quotes, and a function that escapes text for it */
export const inString = (
  part: string,
  find: (line: string, quote: (text: string) => string) => Found | undefined,
): Place => ({
  find(text) {
    const code = codeOf(text);
    const stringsWith = (words: RegExp): { range: Range }[] =>
      code.tokens
        .filter((token) => token.kind === 'string' && words.test(token.text.slice(1, -1)))
        .map(({ from, to }) => ({ range: [from + 1, to - 1] }));
    // The reader may have given the Pod of `run nginx` another name.
    const match =
      code.only(stringsWith(wordsLike(part))) ??
      code.only(part.startsWith('run ') ? stringsWith(/^run /) : []);
    if (!match) return undefined;
    const [from, to] = match.range;
    const special = new RegExp(String.raw`[\\${text[from - 1] === '`' ? '`$' : text[from - 1]}]`, 'g');
    const found = find(text.slice(from, to), (value) => value.replace(special, '\\$&'));
    return (
      found && {
        value: found.value,
        range: found.range && [from + found.range[0], from + found.range[1]],
        write: (value) => spliced(text, [from, to], found.write(value)),
      }
    );
  },
});

/** What follows `--` or a pipe belongs to another program. */
const ownPart = (line: string): string => line.split(/ (?:--|\|) /)[0] ?? '';

const withWords = (line: string, words: string): string =>
  `${ownPart(line)} ${words}${line.slice(ownPart(line).length)}`;

const unescaped = (source: string): string => source.replace(/\\(.)/g, '$1');
