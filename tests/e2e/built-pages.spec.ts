/** Checks the built files in `dist`, without a browser. */
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { bookParts } from '../../src/explain/book-parts.ts';
import { stepTitles } from '../../src/explain/step-titles.ts';
import { guidePath, guides } from '../../src/generator/content/guides.ts';
import { PACK_BYTES_MAX, readPackInfo } from '../../src/generator/pack/pack.ts';
import {
  chapterPages,
  pages,
  puzzlePages,
  readingOrder,
  referencePages,
  routePages,
  stepPages,
} from './fixtures.ts';

const dist = resolve(import.meta.dirname, '../../dist');
/** The base URL for resolving links. Any URL works, because the links are relative. */
const baseUrl = 'http://localhost/';

const fileOf = (path: string): string =>
  join(dist, decodeURI(path), /(^|\/)$/.test(path) ? 'index.html' : '');

const fileCache = new Map<string, string>();
function textOf(path: string): string {
  const text = fileCache.get(path) ?? readFileSync(fileOf(path), 'utf8');
  fileCache.set(path, text);
  return text;
}

test('the next and previous links connect the pages in reading order', () => {
  const neighborOf = (path: string, direction: 'next' | 'prev'): string => {
    const [link = ''] = new RegExp(`<a\\b[^>]*\\brel="${direction}"[^>]*>`).exec(textOf(path)) ?? [];
    return new URL(/\bhref="([^"]*)"/.exec(link)?.[1] ?? '', baseUrl + path).pathname.slice(1);
  };
  const order = [...chapterPages, ...readingOrder];
  expect(order.slice(0, -1).map((path) => neighborOf(path, 'next'))).toEqual(order.slice(1));
  expect(order.slice(1).map((path) => neighborOf(path, 'prev'))).toEqual(order.slice(0, -1));
});

test('Part 2 has the first 23 steps and seven puzzles', () => {
  const isPuzzle = (path: string): boolean => path.startsWith('first-day/');
  expect(routePages.filter((path) => !isPuzzle(path))).toEqual(stepPages.slice(0, 23));
  expect(routePages.filter(isPuzzle)).toHaveLength(7);
});

test('the pages call the parts by their names', () => {
  const others = ['book/', 'claims/', 'your-work/', 'workshop/', 'workshop/steps/', 'workshop/handout/'];
  for (const path of [
    ...pages,
    ...stepPages,
    ...puzzlePages,
    ...others,
    ...guides.map(({ name }) => guidePath(name)),
  ]) {
    const text = textOf(path).replace(/<(script|style)\b.*?<\/\1>|<[^>]*>/gs, ' ');
    expect(text.match(/[Pp]rologue|Main step|\b[Pp]art (?:one|two)\b/g), path).toBeNull();
    for (const [name, number] of text.matchAll(/Part (\d): \w+ \w+/g))
      expect(Object.values(bookParts)[Number(number) - 1]?.name, path).toContain(name);
  }
});

test('each chapter with steps has a still picture, including on /book/', () => {
  const openings = pages.filter((path) => path && stepPages.some((step) => step.startsWith(path)));
  const countIn = (path: string): number[] =>
    [/class="chapter-world"/g, /class="world-still"/g, />Before<\/dt>/g, />After<\/dt>/g].map(
      (part) => textOf(path).match(part)?.length ?? 0,
    );
  // Each of the five chapters draws the run without its file, and the run with it in two sizes.
  // Chapters 3 and 4 also draw their experiment.
  expect(openings.map(countIn)).toEqual([...[3, 3, 4, 4, 3].map((count) => [count, 0, 0, 0]), [0, 1, 1, 1]]);
  expect(countIn('book/')).toEqual([7, 1, 1, 1]);
});

test('each step has one ending, above More, including on /book/', () => {
  for (const path of stepPages)
    expect(
      textOf(path)
        .split('<h2 id="more"')[0]
        ?.match(/class="step-ending"/g),
      path,
    ).toHaveLength(1);
  expect(textOf('book/').match(/class="step-ending"/g)).toHaveLength(stepPages.length);
  expect(textOf('book/')).toMatch(/id="step-13-filter".*id="first-day-pending".*Your goal:.*id="step-14-/s);
});

test('the epilogue names the statuses of a stuck Pod', () => {
  for (const status of ['Pending', 'ContainerCreating', 'CrashLoopBackOff'])
    expect(textOf('6-epilogue/')).toMatch(new RegExp(`If stuck: <code[^>]*>${status}`));
});

test('step 29 links to Part 3’s questions, and those lead to the book’s last page', () => {
  expect(textOf('7-life/logs-and-exec/')).toMatch(/Test yourself: <a href="[^"]*questions\/"/);
  expect(textOf('7-life/questions/')).toMatch(/night\/"[^>]*>Next: Will intranet survive the night/);
});

test('the epilogue leads to the sequel, and the sequel to the mysteries', () => {
  expect(textOf('8-small/your-machine/')).toMatch(/mysteries\/"[^>]*>Next: find the fault/);
  expect(textOf('6-epilogue/')).toMatch(/8-small\/"[^>]*>Next: From the API server to a real nginx/);
});

test('the epilogue has the answer to every step’s question', () => {
  expect(textOf('6-epilogue/').match(/<span class="answer"/g)).toHaveLength(stepPages.length);
});

/** Whether a hash such as `#L27` or `#steps.ts:L27` names a line of a source page. A script handles it. */
function hasLine(path: string, hash: string): boolean {
  const [, file = '', line] = /^#(?:(.+):)?L(\d+)$/.exec(hash) ?? [];
  if (!line || (file && !textOf(path).includes(`id="${file}"`))) return false;
  const source = join(path.replace('/source/', 'packages/simulator/src/'), file).replace(/\/$/, '');
  return Number(line) <= readFileSync(source, 'utf8').split('\n').length;
}

/** Whether a hash of the form `#ID/SEED` names an existing mystery, which a script then starts. */
const isMystery = (path: string, hash: string): boolean =>
  path === '/mysteries/play/' &&
  existsSync(`content/mysteries/${/^#([\w-]+)(?:\/\d+)?$/.exec(hash)?.[1]}.yaml`);

/**
 * Whether the link points to the page's terminal, which a script renders. Without JavaScript, the link is
 * hidden.
 */
const isTerminal = (path: string, hash: string): boolean =>
  hash === '#terminal' && textOf(path).includes('<one-pod-terminal');

test('no link within the book is broken', () => {
  const others = [
    'book/',
    'mysteries/',
    'errors/',
    'engine-tour/',
    'source/',
    'source/scheduler/plugins/',
    'your-work/',
    'offline/',
    'workshop/',
    'workshop/steps/',
    'workshop/questions/',
    ...guides.map(({ name }) => guidePath(name)),
  ];
  // These fragments are handled by scripts, so no element has their ID.
  const forScripts = [
    '/workbench/score/#contest',
    ...readdirSync('content/workshop/agendas').flatMap((file) =>
      ['present', 'edit'].map((verb) => `/class/#${verb}/${basename(file, '.yaml')}`),
    ),
  ];
  const targetExists = ({ pathname, hash }: URL): boolean =>
    existsSync(fileOf(pathname)) &&
    (/^(#projector|$)/.test(hash) ||
      hasLine(pathname, hash) ||
      isMystery(pathname, hash) ||
      isTerminal(pathname, hash) ||
      forScripts.includes(pathname + hash) ||
      textOf(pathname).includes(`id="${decodeURI(hash.slice(1))}"`));
  const links = [
    ...new Set([...pages, ...stepPages, ...readingOrder, '7-life/questions/', ...referencePages, ...others]),
  ].flatMap((from) =>
    [...textOf(from).matchAll(/<a\b[^>]*?\shref="([^"]+)"/g)]
      .map(([, href = '']) => ({ from, to: new URL(href.replaceAll(/&(amp|#38);/g, '&'), baseUrl + from) }))
      .filter(({ to }) => to.href.startsWith(baseUrl)),
  );
  expect(links.length).toBeGreaterThan(1_000);
  const broken = links.filter(({ to }) => !targetExists(to));
  expect(broken.map(({ from, to }) => `${to.pathname}${to.hash}, linked from /${from}`)).toEqual([]);
});

test('each tool links to its guide', () => {
  const guideByTool = {
    'workbench/score/': 'scheduling',
    'workbench/mutate/': 'admission',
    'rehearsal/': 'rehearsal',
    'why/': 'why',
    'playground/': 'serve',
    '8-small/your-cluster/': 'build-your-own',
    'class/': 'class',
    'mysteries/own/': 'mysteries',
    'check-webcontainers/': 'deploy',
  };
  const unlinked = Object.entries(guideByTool).filter(
    ([tool, name]) => !textOf(tool).includes(`../${guidePath(name)}`),
  );
  expect(unlinked).toEqual([]);
});

test('each step has its question, its title, a program with its output, and a map', () => {
  for (const [index, path] of stepPages.entries()) {
    const html = textOf(path);
    const has = (part: RegExp): void => expect(part.test(html), `/${path} matches ${part}`).toBe(true);
    has(/\?\s*<\/h1>/);
    has(/<one-pod-cell\b/);
    has(/data-part="output"[^>]*>\s*<[a-z]/);
    has(/<svg class=.world-locator\b/);
    expect(html.includes(stepTitles[index]?.title ?? 'no such step'), `/${path} has its title`).toBe(true);
  }
});

test("no style uses light-dark(), which Safari before 17.5 doesn't know", () => {
  const sheets = globSync('_astro/*.css', { cwd: dist });
  expect(sheets).not.toEqual([]);
  const paths = [...sheets, ...pages, ...stepPages, ...puzzlePages];
  expect(paths.filter((path) => textOf(path).includes('light-dark('))).toEqual([]);
});

test('the book has at most 500 HTML files, and its workshop pack is at most 25 MB', () => {
  expect(globSync('**/*.html', { cwd: dist }).length).toBeLessThanOrEqual(500);
  const { bytes, parts } = readPackInfo();
  expect(bytes, [...parts].map((part) => part.join(' ')).join('\n')).toBeLessThanOrEqual(PACK_BYTES_MAX);
});
