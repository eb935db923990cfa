/** Places that are a literal in the program: a boolean, a number, a string, or a list of strings. */
import { matchInCode, type Place, type Places, patternOf, type Setting, spliced } from './place.ts';

const STRING = String.raw`'(?:[^'\\\n]|\\['"\\])*'|"(?:[^"\\\n]|\\['"\\])*"`;
const LITERAL = String.raw`(true|false|-?\d+(?:\.\d+)?|${STRING}|\[\s*(?:(?:${STRING})\s*(?:,\s*)?)*\])(?=\s*(?:[;,)}\]]|//|$))`;

/** The literal that follows a piece of code: `literal('weight: ')`. */
export const literal = (before: string): Place => literalAfter(String.raw`${patternOf(before.trimEnd())}\s*`);

/** The constants at the top level of a program, such as `const weight = 3;`. Version 1 embeds have these settings. */
export const constantsIn = (program: string): Places =>
  Object.fromEntries(
    [...program.matchAll(/^const (\w+)/gm)].map(([, name]) => [
      name,
      literalAfter(String.raw`^const ${name}(?::[^=\n]+)? = `),
    ]),
  );

const literalAfter = (pattern: string): Place => ({
  find(text) {
    const range = matchInCode(text, pattern + LITERAL)?.indices?.[1];
    return (
      range && {
        value: parse(text.slice(...range)),
        range,
        write: (value) => spliced(text, range, format(value)),
      }
    );
  },
});

function parse(source: string): Setting {
  if (/^['"]/.test(source)) return unquote(source);
  if (source.startsWith('[')) return (source.match(new RegExp(STRING, 'g')) ?? []).map(unquote);
  return /\d/.test(source) ? Number(source) : source === 'true';
}

function format(value: Setting): string {
  if (typeof value === 'object') return `[${value.map(format).join(', ')}]`;
  return typeof value === 'string' ? `'${value.replace(/['\\]/g, '\\$&')}'` : String(value);
}

const unquote = (source: string): string => source.slice(1, -1).replace(/\\(.)/g, '$1');
