/** Places inside a string of the program, which is usually a command. The first string that has `command` in it counts. */
import { type Found, type Place, patternOf, type Range, spliced } from './place.ts';

const COMMENT_OR_STRING = /\/\/.*|\/\*[\s\S]*?\*\/|(['"])(?:\\.|[^\\\n])*?\1|`(?:\\[\s\S]|[^\\`])*`/g;

/** A flag's value: `flag('run nginx', '--image')`. The value '' leaves the flag out. */
export const flag = (command: string, name: string): Place =>
  inString(command, (line, quote) => {
    const pattern = String.raw`\s+${patternOf(name)}[ =]((?:"[^"]*"|\\?'[^']*'|\S)+)`;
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
    const pattern = quote(words).split(/[ =]/).map(patternOf).join('[ =]');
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
    const from = line.indexOf(before) + before.length;
    const range: Range = [from, after ? line.indexOf(after, from) : line.length];
    if (range[1] < 0) return undefined;
    return {
      value: unescaped(line.slice(...range)),
      range,
      write: (value) => spliced(line, range, quote(`${value}`)),
    };
  });

/** @param find gets the string's source without its quotes, and a function that escapes text for it */
const inString = (
  part: string,
  find: (line: string, quote: (text: string) => string) => Found | undefined,
): Place => ({
  find(text) {
    const match = [...text.matchAll(COMMENT_OR_STRING)].find(
      ([each]) => !each.startsWith('/') && each.slice(1, -1).includes(part),
    );
    if (!match) return undefined;
    const [from, to] = [match.index + 1, match.index + match[0].length - 1];
    const special = new RegExp(String.raw`[\\${match[1] ?? '`$'}]`, 'g');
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
