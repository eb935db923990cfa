/**
 * `npm run smoke:webcontainer [-- ADDRESS]` runs the checks on /check-webcontainers/ against the real
 * WebContainers service, which the tests can't reach. ADDRESS is the URL of a running site. Without it, the
 * book is built and served. Writes the report to docs/runtimes.md, and the outcome to smoke-result.json,
 * which the book reads, unless the checks never reached the service. Exits with 0 only if every check passed.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { serve } from '../src/cli/site/site-server.ts';
import { buildBook } from './build-book.ts';
import { findOrInstallChromium } from './chromium.ts';

const root = resolve(import.meta.dirname, '..');
const BEGIN = '<!-- smoke:webcontainer, written by npm run smoke:webcontainer -->';
const END = '<!-- end of smoke:webcontainer -->';
/** The overall timeout. It's generous, because each check also has its own. */
const ALL_CHECKS_MS = 20 * 60_000;

interface SmokeResult {
  readonly report: string;
  /** `untried` means that the checks didn't reach the service, so they say nothing about it. */
  readonly outcome: 'passed' | 'failed' | 'untried';
}

/** Runs the checks in `page`. `site` is the URL of the title page, with a trailing slash. */
export async function smokeTest(page: Page, site: string): Promise<SmokeResult> {
  const hasReachedService = watchService(page);
  const address = `${site}check-webcontainers/`;
  await page.goto(address);
  if ((await page.locator('one-pod-service-check').count()) === 0)
    return {
      report: `${address} has no checks. Check the address, and that the site has WebContainers turned on.`,
      outcome: 'untried',
    };
  if (await page.evaluate(() => !crossOriginIsolated && 'serviceWorker' in navigator)) {
    await installIsolationWorker(page, site);
    await page.goto(address);
  }
  await page.getByRole('button', { name: 'Run the checks' }).click();
  const report = (await page.locator('[data-part="report"]').textContent({ timeout: ALL_CHECKS_MS })) ?? '';
  const others = await page.locator('one-pod-service-check li:not([data-state="works"])').count();
  if (!hasReachedService()) return { report, outcome: 'untried' };
  return { report, outcome: others === 0 ? 'passed' : 'failed' };
}

/** Returns a function that says whether the service has answered the request for its frame, even with an error. */
function watchService(page: Page): () => boolean {
  let hasAnswered = false;
  const noteAnswer = (url: string): void => {
    hasAnswered ||= new URL(url).pathname === '/headless';
  };
  page.on('response', (response) => noteAnswer(response.url()));
  page.on('requestfailed', (request) => {
    // The browser blocks an error page that lacks the isolation headers.
    if (request.failure()?.errorText.includes('BLOCKED_BY_RESPONSE')) noteAnswer(request.url());
  });
  return () => hasAnswered;
}

/** Adds the isolation headers as a reader would, for a host that can't send them, such as GitHub Pages. */
async function installIsolationWorker(page: Page, site: string): Promise<void> {
  await page.goto(`${site}lab/`);
  await page.getByRole('button', { name: 'Add the headers with a service worker' }).click();
  await page.waitForFunction(() => crossOriginIsolated);
}

/** Replaces the previous report in the text of docs/runtimes.md. */
export function withSmokeResult(docs: string, report: string): string {
  const [before, rest] = docs.split(BEGIN);
  const after = rest?.split(END)[1];
  if (before === undefined || after === undefined)
    throw new Error(`docs/runtimes.md has lost the place of the result: ${BEGIN} … ${END}`);
  return `${before}${BEGIN}\n${report}\n${END}${after}`;
}

/** Normalizes a pasted URL to the title page's: `example.org/lab` becomes `https://example.org/`. */
export function normalizeSiteUrl(address: string): string {
  const url = new URL(/^https?:/.test(address) ? address : `https://${address}`);
  const path = url.pathname.replace(/(?:lab|playground|check-webcontainers)\/?$/, '').replace(/\/?$/, '/');
  return `${url.origin}${path}`;
}

async function main(): Promise<void> {
  const [address] = parseArgs({ allowPositionals: true }).positionals;
  const server = address === undefined ? await buildAndServe() : undefined;
  const site = normalizeSiteUrl(address ?? server?.url ?? '');
  const browser = await chromium.launch({
    executablePath: findOrInstallChromium(),
    args: process.getuid?.() === 0 ? ['--no-sandbox'] : [],
  });
  const result = await smokeTest(await browser.newPage(), site);
  console.log(result.report);
  if (result.outcome === 'untried')
    console.log('\nThe checks didn’t reach StackBlitz, so nothing was recorded.');
  else recordResult(result);
  await browser.close();
  await server?.close();
  process.exit(result.outcome === 'passed' ? 0 : 1);
}

function recordResult({ report, outcome }: SmokeResult): void {
  const file = resolve(root, 'docs/runtimes.md');
  writeFileSync(file, withSmokeResult(readFileSync(file, 'utf8'), report));
  writeFileSync(resolve(root, 'src/runtime/webcontainer/smoke-result.json'), `{ "outcome": "${outcome}" }\n`);
}

async function buildAndServe() {
  if ((await buildBook()) !== 0) process.exit(1);
  return serve({
    folder: resolve(root, 'dist'),
    port: 0,
    host: 'localhost',
    base: '/',
    isolation: true,
    strictPort: false,
  });
}

if (import.meta.main) await main();
