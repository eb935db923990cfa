import { globSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ModuleInfo } from 'rolldown';
import { expect, onTestFinished, test } from 'vitest';
import { chooseChunk, otherPages, stages } from '../../../src/generator/bundles/page-scripts.ts';
import { PageStyles } from '../../../src/generator/html/page-styles.ts';
import { editHtml, ParsedHtml } from '../../../src/generator/html/parsed-html.ts';
import { Preloads } from '../../../src/generator/html/preloads.ts';

/** Returns the folder of a book that has these files in `_astro`. */
function bookWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'page-files-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, '_astro'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, '_astro', name), text);
  return folder;
}

const FONTS = '<link rel="stylesheet" href="/book/_astro/fonts.css" data-fonts>';
const link = (name: string): string => `<link rel="stylesheet" href="/book/_astro/${name}.css">`;

test('a page’s style sheets are merged in order, except for the fonts’ sheet', () => {
  const folder = bookWith({ 'fonts.css': 'fonts', 'a.css': 'a{}', 'b.css': 'b{}' });
  const styles = new PageStyles(folder, '/book/', () => {});
  const sheetsOf = (html: string): string[] =>
    [...editHtml(html, (page) => styles.mergeStyleLinks(page)).matchAll(/href="\/book\/(.*?)"/g)].map(
      ([, path = '']) => readFileSync(join(folder, path), 'utf8'),
    );
  expect(sheetsOf(`${FONTS}${link('b')}\n${link('a')}`)).toEqual(['fonts', 'b{}a{}']);
  expect(sheetsOf(link('a') + link('b'))).toEqual(['a{}b{}']);
  expect(sheetsOf(`${link('a')}<style>c{}</style>${link('b')}`)).toEqual(['a{}', 'b{}']);
  styles.deleteParts();
  expect(readdirSync(join(folder, '_astro')).filter((name) => !name.startsWith('styles.'))).toEqual([
    'fonts.css',
  ]);
});

test('a merged style sheet is reported at once, so that npm start can serve it during the build', () => {
  const folder = bookWith({ 'a.css': 'a{}' });
  const reported: string[] = [];
  new PageStyles(folder, '/book/', (path) =>
    reported.push(readFileSync(join(folder, path), 'utf8')),
  ).mergeStyleLinks(new ParsedHtml(link('a')));
  expect(reported).toEqual(['a{}']);
});

test('a page preloads its styles, its scripts and their imports, but nothing that loads on demand', () => {
  const folder = bookWith({
    'page.js': 'import{a}from"./card.js";import("./editor.js")',
    'card.js': 'import"./base.js";export const a=1',
    'base.js': 'import"./card.js"',
  });
  const rest = `<script></script>${link('a')}<script type="module" src="/book/_astro/page.js"></script>`;
  expect(editHtml(FONTS + rest, (page) => new Preloads(folder, '/book/').addTo(page))).toBe(
    [
      FONTS,
      '<link rel="preload" as="style" href="/book/_astro/a.css">',
      ...['page', 'card', 'base'].map(
        (name) => `<link rel="modulepreload" fetchpriority="low" href="/book/_astro/${name}.js">`,
      ),
      rest,
    ].join(''),
  );
});

test('every pattern for entry points matches a source file', () => {
  const files = globSync('{src,components}/**/*.{astro,ts,tsx}').map((file) => file.replaceAll('\\', '/'));
  const patterns = Object.values({ ...stages, ...otherPages });
  expect(patterns.filter((pattern) => !files.some((file) => pattern.test(file)))).toEqual([]);
});

test.each([
  { entries: ['/Page.astro', '/Cell.astro', '/Story.astro'], exports: ['a'], chunk: 'base' },
  { entries: ['C:\\book\\Cell.astro', 'C:\\book\\cell\\result.tsx'], exports: ['a'], chunk: 'card' },
  { entries: ['/Cell.astro', '/Story.astro'], exports: ['a'], chunk: 'card-for-title' },
  { entries: ['/Story.astro', '/lab.astro'], exports: ['a'], chunk: null },
  { entries: ['/Page.astro', '/Cell.astro'], exports: [], chunk: null },
])(
  'chooseChunk returns $chunk for a module that exports $exports to $entries',
  ({ entries, exports, chunk }) => {
    const importers: Record<string, string[]> = { '/shared.ts': ['/between.ts'], '/between.ts': entries };
    const getModuleInfo = (id: string) => ({ exports, importers: importers[id] ?? [] }) as ModuleInfo;
    expect(chooseChunk('/shared.ts', { getModuleInfo })).toBe(chunk);
  },
);

test.each([
  { importers: ['/Story.astro', '/ChapterCard.astro'], chunk: 'world' },
  { importers: ['/Story.astro'], chunk: null },
])('chooseChunk returns $chunk for a part of the world that $importers import', ({ importers, chunk }) => {
  const getModuleInfo = () => ({ exports: ['a'], importers }) as ModuleInfo;
  expect(chooseChunk('/pictures/world/node.tsx', { getModuleInfo })).toBe(chunk);
});
