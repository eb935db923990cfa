/**
 * `npm run bench [-- name]` runs the benchmarks, and prints their results as one JSON object, keyed by name.
 * If one fails, its entry is the error, and the exit code is 1. The build's output goes to stderr.
 * - `--book FOLDER` measures an already built book instead of building this checkout.
 * - `--against FOLDER` also measures a second built book, in `busy-day`, `chapters`, `close-up`, `first-edit`
 * and `mutate`.
 * - `--steps 14,27` chooses the steps for `close-up`, `first-edit` and `what-if`. In `first-edit`, 0 is chapter 3.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { cpus } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { Browser } from '@playwright/test';
import type { RunningServer } from '../../src/cli/site/site-server.ts';
import type { Bench, BenchEnvironment, Book, Measures } from './bench.ts';

const root = resolve(import.meta.dirname, '../..');
const { positionals: wanted, values: flags } = parseArgs({
  allowPositionals: true,
  options: { against: { type: 'string' }, book: { type: 'string' }, steps: { type: 'string' } },
});

let builtFolder = flags.book;
let site: Promise<RunningServer> | undefined;
let otherSite: Promise<RunningServer> | undefined;
let browser: Promise<Browser> | undefined;
const environment: BenchEnvironment = {
  folder: () => (builtFolder ??= buildBook()),
  site: () => (site ??= serveBook(environment.folder())),
  async books() {
    const books: Book[] = [{ name: 'this', url: (await environment.site()).url }];
    if (flags.against)
      books.push({ name: 'other', url: (await (otherSite ??= serveBook(flags.against))).url });
    return books;
  },
  steps: flags.steps?.split(',').map(Number),
  browser: () => (browser ??= launchBrowser()),
};

const results: Record<string, Measures> = {};
const known: string[] = [];
for (const file of readdirSync(import.meta.dirname).filter((name) => name.endsWith('.bench.ts'))) {
  const name = file.replace('.bench.ts', '');
  known.push(name);
  if (wanted.length > 0 && !wanted.includes(name)) continue;
  try {
    const { bench } = (await import(`./${file}`)) as { bench: Bench };
    results[name] = await bench.run(environment);
  } catch (error) {
    results[name] = { error: error instanceof Error ? error.message : String(error) };
    process.exitCode = 1;
  }
}
for (const started of [browser, site, otherSite]) await (await started?.catch(() => undefined))?.close();

const unknown = wanted.filter((name) => !known.includes(name));
if (unknown.length > 0) {
  console.error(`no bench is called ${unknown.join(', ')}: there are ${known.join(', ')}`);
  process.exitCode = 2;
}
const machine = { node: process.version, cpu: cpus()[0]?.model ?? 'unknown', cpus: cpus().length };
console.log(JSON.stringify({ machine, ...results }, null, 2));

/** Launches Chromium. Imports Playwright lazily, so it doesn't enlarge the heap of other benchmarks. */
async function launchBrowser(): Promise<Browser> {
  const { chromium } = await import('@playwright/test');
  const { findOrInstallChromium } = await import('../../scripts/chromium.ts');
  return chromium.launch({
    executablePath: findOrInstallChromium(),
    args: [
      // Block other hosts, so that no page starts a WebContainer, and the times don't depend on the internet.
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost',
      ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    ],
  });
}

/** Builds the book, and returns the output folder. */
function buildBook(): string {
  const { status } = spawnSync(process.execPath, ['scripts/astro.ts', 'build'], {
    cwd: root,
    stdio: ['ignore', 2, 2],
  });
  if (status !== 0) throw new Error('the book does not build: npm run build says why');
  return join(root, 'dist');
}

async function serveBook(path: string): Promise<RunningServer> {
  const folder = resolve(path);
  if (!existsSync(join(folder, 'index.html')))
    throw new Error(`${folder} isn't a built book: it has no index.html.`);
  const { serve } = await import('../../src/cli/site/site-server.ts');
  return serve({ folder, port: 0, host: 'localhost', base: '/', isolation: true, strictPort: true });
}
