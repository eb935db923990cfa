/**
 * Finds a program's type annotations, so that the page can strip them without a parser. The result is a list
 * of alternating gaps and lengths in characters: `5,8` for `let a: number`.
 */
import { parse } from 'sucrase/dist/parser/index.js';
import type { Token } from 'sucrase/dist/parser/tokenizer/index.js';
import { readSource } from './link.ts';
import { withoutTypes } from './without-types.ts';

/**
 * Returns the encoded ranges of a file's types, or undefined if it has a syntax error or needs more than
 * blanking them.
 */
export function findTypeRanges(source: string): string | undefined {
  const linked = readLinked(source);
  if (!linked) return undefined;
  const words = tokenize(linked.js, false);
  const ranges: { start: number; end: number }[] = [];
  let matched = 0;
  let follows = false;
  for (const word of tokenize(source, true)) {
    const stays = word.text === words[matched]?.text && word.line === words[matched]?.line;
    if (stays) matched++;
    else if (follows) ranges[ranges.length - 1] = { start: ranges.at(-1)?.start ?? 0, end: word.end };
    else ranges.push({ start: word.start, end: word.end });
    follows = !stays;
  }
  if (matched < words.length) return undefined;
  let done = 0;
  const types = ranges
    .flatMap(({ start, end }) => {
      const numbers = [start - done, end - start];
      done = end;
      return numbers;
    })
    .join();
  const module = withoutTypes('', source, types);
  const sameWords = JSON.stringify(wordsAndLines(module.js)) === JSON.stringify(wordsAndLines(linked.js));
  const specifiers = (imports: typeof module.imports) =>
    imports
      .filter(({ specifier }) => specifier !== undefined)
      .map(({ kind, specifier }) => [kind, specifier]);
  const sameImports =
    JSON.stringify(specifiers(module.imports)) === JSON.stringify(specifiers(linked.imports));
  return sameWords && sameImports ? types : undefined;
}

function readLinked(source: string) {
  try {
    return readSource(source, '');
  } catch {
    return undefined;
  }
}

interface Word {
  readonly text: string;
  readonly line: number;
  readonly start: number;
  readonly end: number;
}

function tokenize(text: string, isTypeScript: boolean): Word[] {
  const { tokens } = parse(text, false, isTypeScript, false);
  let line = 0;
  let at = 0;
  return tokens.map(({ start, end }: Token) => {
    for (; at < start; at++) if (text[at] === '\n') line++;
    return { text: text.slice(start, end), line, start, end };
  });
}

const wordsAndLines = (js: string) => tokenize(js, false).map(({ text, line }) => [text, line]);
