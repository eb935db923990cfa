/**
 * Extracts the text that people read outside the MDX, for the prose linter: docs, hints, and strings in the
 * UI's code.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../read-text.ts';

const DOCS = [
  'README.md',
  'docs',
  'packages/simulator/README.md',
  'packages/simulator/docs',
  'content/cells',
];
const CODE = [
  'components',
  'content/cells',
  'src/browser',
  'src/layouts',
  'src/pages',
  'src/cli/site',
  'src/compact',
  'src/workshop',
  'src/extras',
  'src/runtime',
  'src/explain',
];

const findFiles = (places: readonly string[], ending: RegExp): string[] =>
  places
    .flatMap((place) =>
      ending.test(place)
        ? [place]
        : readdirSync(place, { recursive: true, encoding: 'utf8' }).map((name) => join(place, name)),
    )
    .filter((name) => ending.test(name))
    .sort();

export const listFilesWithText = (): string[] => [
  ...findFiles(DOCS, /\.md$/),
  ...findFiles(CODE, /\.(tsx?|astro)$/),
];

export interface TextAtLine {
  readonly line: number;
  readonly text: string;
}

/** Returns the sentences in a Markdown file, or the user-facing strings in a source file. */
export function extractSentences(file: string): readonly TextAtLine[] {
  const lines = readText(file).split('\n');
  return lines.flatMap((line, index) =>
    (file.endsWith('.md') ? sentencesOf(line) : extractStrings(line)).map((text) => ({
      line: index + 1,
      text,
    })),
  );
}

const sentencesOf = (line: string): readonly string[] =>
  line.replaceAll(/`[^`]*`/g, 'code').split(/(?<=[.?!])\s+|\s\|\s/);

/**
 * Returns the string literals and the text between tags in a line of code, if they have at least three words.
 */
function extractStrings(line: string): readonly string[] {
  if (/^\s*(\/\/|\/?\*|import )/.test(line)) return [];
  return [...line.matchAll(/'((?:[^'\\]|\\.)*)'|"([^"]*)"|`([^`]*)`|>([^<>{}=]+)</g)]
    .map((match) => (match.slice(1).find((part) => part !== undefined) ?? '').trim())
    .filter((words) => /^\S+ \S+ \S+/.test(words) && !/[{}]|=>|^</.test(words.replace(/\$\{[^}]*\}/g, '')));
}
