/** Reads and writes literals: a boolean, a number, a string, or a list of strings. */
import type { Setting } from './place.ts';

const STRING = String.raw`'(?:[^'\\\n]|\\['"\\])*'|"(?:[^"\\\n]|\\['"\\])*"|\x60[^\x60\\\n$]*\x60`;
export const LITERAL = String.raw`true|false|-?\d+(?:\.\d+)?|${STRING}|\[\s*(?:(?:${STRING})\s*(?:,\s*)?)*\]`;

export function parseLiteral(source: string): Setting {
  if (/^['"`]/.test(source)) return unquote(source);
  if (source.startsWith('[')) return (source.match(new RegExp(STRING, 'g')) ?? []).map(unquote);
  return /\d/.test(source) ? Number(source) : source === 'true';
}

export function formatLiteral(value: Setting, quote = "'"): string {
  if (typeof value === 'object') return `[${value.map((item) => formatLiteral(item, quote)).join(', ')}]`;
  if (typeof value !== 'string') return String(value);
  return quote + value.replaceAll('\\', '\\\\').replaceAll(quote, `\\${quote}`) + quote;
}

const unquote = (source: string): string => source.slice(1, -1).replace(/\\(.)/g, '$1');
