/**
 * Tracks what readers can link to or import: the exports of `#engine`, the pages and the programs. Each release has a list of
 * what it added in tests/released, and `npm test` fails if anything on a list is gone.
 *
 * `node scripts/released.ts VERSION` writes the list for a new release. It never changes a list that exists.
 */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as engine from '#engine';
import { coursePages } from '../src/explain/course.ts';
import { legacyProgressKeys } from '../src/explain/mystery-keys.ts';
import { chapterSlugs } from '../src/generator/content/chapters.ts';
import { guides } from '../src/generator/content/guides.ts';
import { movedSources } from '../src/generator/content/reference/moved-sources.ts';
import { readPublicSurface } from '../src/generator/content/reference/public-surface.ts';
import { retiredPrograms, retiredTable } from '../src/generator/content/retired.ts';
import { bookSteps } from '../src/generator/content/steps.ts';
import { builtIns } from '../src/generator/programs/built-ins.ts';
import { fileOfCell } from '../src/generator/programs/card-files.ts';
import { programFileExists } from '../src/generator/programs/program-file.ts';

export const LISTS = 'tests/released';

/** Returns the contents of each release's list in tests/released, by file name. */
export function releasedLists(): Record<string, string> {
  const names = readdirSync(LISTS).filter((name) => name.endsWith('.txt'));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(LISTS, name), 'utf8')]));
}

export const releasedEntries = (): string[] =>
  Object.values(releasedLists()).flatMap((text) => text.trim().split(/\r?\n/));

/** Lists the current public entries, such as `page /lab/`. `export` includes types, and `value` doesn't. */
export function currentEntries(): Set<string> {
  const exports = readPublicSurface((file) => readFileSync(join('packages/simulator/src', file), 'utf8'));
  return new Set([
    ...exports.map(({ name }) => `export ${name}`),
    ...Object.keys(engine).map((name) => `value ${name}`),
    ...pages().map((path) => `page /${path}`),
    ...programs().map((file) => `program ${file}`),
  ]);
}

const pathsIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));

const textsIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => !name.endsWith('.yaml'))
    .map((name) => basename(name, '.mdx'));

function pages(): string[] {
  const fixed = pathsIn('src/pages').filter((path) => /^[^[]+\.astro$/.test(path));
  const sources = [
    ...pathsIn('packages/simulator/src'),
    ...movedSources('packages/simulator/src').map(({ from }) => from),
  ];
  return [
    ...fixed.map((path) => (path === '404.astro' ? '404.html' : path.replace(/\.astro$/, '/'))),
    ...chapterSlugs().map((name) => `${name}/`),
    ...[...coursePages, ...bookSteps()].map(({ path }) => path),
    ...textsIn('content/workshop').map((name) => (name === 'agenda' ? 'workshop/' : `workshop/${name}/`)),
    ...guides.map(({ name }) => `guides/${name}/`),
    'source/',
    ...sources.map((path) => `source/${path}/`),
  ].map((path) => path.replace(/(^|\/)index\/$/, '$1'));
}

/** Lists the programs that appear on a page. Permalinks and saved work refer to them by file name. */
function programs(): string[] {
  const named = ['content', 'components', 'src/pages']
    .flatMap((folder) => pathsIn(folder).map((path) => join(folder, path)))
    .filter((file) => /\.(?:mdx|astro)$/.test(file))
    .flatMap((file) => readFileSync(file, 'utf8').match(/[\w-]+\/[\w-]+\.ts(?=["'])/g) ?? []);
  const retired = Object.keys(retiredTable()).flatMap((name) =>
    retiredPrograms(name).map(({ file }) => file),
  );
  return [
    ...named,
    ...retired,
    ...builtIns().map(({ program }) => program),
    ...legacyProgressKeys.values(),
  ].filter((file) => programFileExists(join('content/cells', fileOfCell(file))));
}

if (import.meta.main) {
  const [version] = process.argv.slice(2);
  if (!version || !/^[\w.-]+$/.test(version)) throw new Error('Usage: node scripts/released.ts VERSION');
  const released = new Set(releasedEntries());
  const added = [...currentEntries()].filter((entry) => !released.has(entry)).sort();
  if (added.length > 0) writeFileSync(join(LISTS, `${version}.txt`), `${added.join('\n')}\n`, { flag: 'wx' });
  console.log(`${version} adds ${added.length} entries.`);
}
