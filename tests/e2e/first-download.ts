/** Measures a page's first download: the scripts that it needs from opening until a first run shows its output. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Page } from '@playwright/test';
import { parse } from 'acorn';
import { clusterChapters } from '../../src/explain/chapters/chapters.ts';
import type { BookStep } from '../../src/generator/content/steps.ts';
import { FIRST_RUN, ON_DEMAND, PARTS_BY_PROGRAM } from '../../src/runtime/assets.ts';
import { brotliBytes, inlineScriptBytes, scriptBytes } from './downloaded.ts';

/** The Brotli size of each script. A key that starts with a slash is a path, and the others are inline scripts. */
export type Download = ReadonlyMap<string, number>;

export const pathsOf = (download: Download): string[] =>
  [...download.keys()].filter((key) => key.startsWith('/'));

/** The chunks that a card imports to start a run and to show its output. */
const RUN_CHUNK = /^(?:result|output|scanner|start-run)\..*\.js$/;

/** Calculates a step's first download from the built book in `folder`. */
export function readFirstDownload(folder: string, { path, name }: BookStep): Download {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const html = read(`${path}index.html`);
  const findAll = (pattern: RegExp): string[] => [...html.matchAll(pattern)].map(([, text = '']) => text);
  const files = new Set([
    ...findAll(/<script type="module" src="([^"]+)"/g).map((src) => posix.join('/', path, src)),
    ...readdirSync(join(folder, '_astro'))
      .filter((file) => RUN_CHUNK.test(file))
      .map((file) => `/_astro/${file}`),
  ]);
  for (const file of files) for (const imported of listImports(read(file))) files.add(`/_astro/${imported}`);

  const runtime = `/runtime/${findAll(/<meta name="runtime" content="(\w+)/g)[0]}/`;
  const parts = JSON.parse(read(runtime + PARTS_BY_PROGRAM));
  for (const part of [FIRST_RUN, PARTS_BY_PROGRAM, ...parts[`steps/${name}.ts`]]) files.add(runtime + part);

  const download = inlineScriptBytes(findAll(/<script(?![^>]* src=)[^>]*>(.*?)<\/script>/gs));
  for (const file of files) download.set(file, brotliBytes(read(file)));
  return download;
}

/** The steps share most of their chunks, so each is only parsed once. */
const importsByCode = new Map<string, string[]>();

/** Returns the file names of a chunk's static imports. */
export function listImports(code: string): string[] {
  const imports =
    importsByCode.get(code) ??
    parse(code, { ecmaVersion: 'latest', sourceType: 'module' })
      .body.filter((statement) => statement.type === 'ImportDeclaration')
      .map(({ source }) => posix.basename(String(source.value)));
  importsByCode.set(code, imports);
  return imports;
}

/** The build doesn't list which parts of the engine these pages load, so they're measured in a browser. */
export const pagesToVisit: readonly string[] = [
  ...clusterChapters.map(({ slug }) => `${slug}/`),
  'playground/',
];

/** Turns on the browser's data saver, which disables prefetching, so only what the run needs is counted. */
export async function enableDataSaver(page: Page): Promise<void> {
  await page.addInitScript(() =>
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
  );
}

/** Opens a chapter and presses Run, or opens the Playground and presses Apply. */
export async function measureFirstDownload(page: Page, address: string): Promise<Download> {
  const [button, result] = address.endsWith('playground/')
    ? ['button.apply', '#terminal .answer[data-exit-code]']
    : ['one-pod-cell[data-chapter] [data-action="run"]', '#picture:not([aria-busy])'];
  await enableDataSaver(page);
  await page.goto(address);
  // A real click would count as an interaction, which starts the prefetching.
  const endedAt = await page.locator(`${button}:enabled`).evaluate(
    (element: HTMLElement, selector) =>
      new Promise<number>((resolve) => {
        let hasStarted = !document.querySelector(selector);
        new MutationObserver(() => {
          if (!document.querySelector(selector)) hasStarted = true;
          else if (hasStarted) resolve(performance.now());
        }).observe(document.body, { subtree: true, childList: true, attributes: true });
        element.click();
      }),
    result,
  );
  // Leave out the rest of the engine, which the page fetches for offline use. No run has to wait for it.
  return scriptBytes(page, endedAt, ON_DEMAND);
}
