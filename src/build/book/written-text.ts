/** Everything that people read outside the steps: docs, hints, and the words in the pages' code. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from './read-text.ts';

const DOCS = ['README.md', 'docs', 'content/cells'];
const CODE = [
  'components',
  'content/cells',
  'src/browser',
  'src/build/layouts',
  'src/build/pages',
  'src/cli/site',
  'src/workshop',
  'src/extras',
  'src/runtime',
  'src/explain',
];

const below = (places: readonly string[], ending: RegExp): string[] =>
  places
    .flatMap((place) =>
      ending.test(place)
        ? [place]
        : readdirSync(place, { recursive: true, encoding: 'utf8' }).map((name) => join(place, name)),
    )
    .filter((name) => ending.test(name))
    .sort();

export const writtenFiles = (): string[] => [...below(DOCS, /\.md$/), ...below(CODE, /\.(tsx?|astro)$/)];

export interface Written {
  readonly line: number;
  readonly text: string;
}

/** The sentences of a document, or those in a file of code. */
export function writtenSentences(file: string): readonly Written[] {
  const lines = readText(file).split('\n');
  return lines.flatMap((line, index) =>
    (file.endsWith('.md') ? sentencesOf(line) : wordsInCode(line)).map((text) => ({ line: index + 1, text })),
  );
}

const sentencesOf = (line: string): readonly string[] =>
  line.replaceAll(/`[^`]*`/g, 'code').split(/(?<=[.?!])\s+|\s\|\s/);

/** Strings with at least three words, and text between tags. */
function wordsInCode(line: string): readonly string[] {
  if (/^\s*(\/\/|\/?\*|import )/.test(line)) return [];
  return [...line.matchAll(/'((?:[^'\\]|\\.)*)'|"([^"]*)"|`([^`]*)`|>([^<>{}=]+)</g)]
    .map((match) => (match.slice(1).find((part) => part !== undefined) ?? '').trim())
    .filter((words) => /^\S+ \S+ \S+/.test(words) && !/[{}]|=>|^</.test(words.replace(/\$\{[^}]*\}/g, '')));
}
