/** Reads the tables in packages/simulator/src/README.md: each component's size, and the file and the function for each step. */
import { readFileSync } from 'node:fs';
import { sourcePath } from '../../../explain/source-path.ts';

export interface TourStop {
  readonly step: number;
  /** The source file, relative to packages/simulator/src. */
  readonly file: string;
  /** The function or method where a reader should start reading this step's code. */
  readonly entry: string;
  readonly summary: string;
  /** The address of the function's first line, from the book's root. */
  readonly path: string;
}

const row = /^\| (\d+) [^|]+\| \[(.+?)\]\(\2\) \| `(#?\w+)` \| (.+) \|\r?$/gm;

/** Parses the README's table of steps. Throws if a row names a file or a function that doesn't exist. */
export function readEngineTour(
  readme: string = readFileSync('packages/simulator/src/README.md', 'utf8'),
): TourStop[] {
  return [...readme.matchAll(row)].map(([, step, file = '', entry = '', summary = '']) => {
    const declaration = new RegExp(`^(export (async )?function |  (async )?)${entry}[(<](?!.*;$)`);
    const lines = readFileSync(`packages/simulator/src/${file}`, 'utf8').split(/\r?\n/);
    const line = lines.findIndex((text) => declaration.test(text)) + 1;
    if (line === 0)
      throw new Error(`packages/simulator/src/README.md, step ${step}: ${file} has no function ${entry}.`);
    return { step: Number(step), file, entry, summary, path: sourcePath(file, line) };
  });
}

export interface ComponentSize {
  readonly name: string;
  readonly folders: readonly string[];
  readonly headlineLines: number;
  readonly onDemandLines: number;
}

const sizeRow = /^\| ([^|]+) \| `([^|]+)` \| ([\d,]+) \| ([\d,]+) \|\r?$/gm;

export const componentSizes = (): ComponentSize[] =>
  [...readFileSync('packages/simulator/src/README.md', 'utf8').matchAll(sizeRow)].map(
    ([, name = '', folders = '', headline = '', onDemand = '']) => ({
      name,
      folders: folders.split('`, `'),
      headlineLines: Number(headline.replace(',', '')),
      onDemandLines: Number(onDemand.replace(',', '')),
    }),
  );
