/**
 * Simulates a first visit on a slow phone: a four times slower CPU, 1.6 Mbit/s, 150 ms of latency
 * (Lighthouse's "slow 4G") and brotli. Reports each page's bytes, first contentful paint, and time to
 * interactive, which is when its scripts have run and the last task of 50 ms or more has ended.
 */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { brotliCompressSync } from 'node:zlib';
import type { Browser } from '@playwright/test';
import { type Bench, type Measures, median } from './bench.ts';

const pages = { titlePage: '', prologue: '0-prologue/', gate: '2-gate/' };
const VISITS = 3;
const CPU_SLOWDOWN = 4;
const network = {
  offline: false,
  latency: 150,
  downloadThroughput: 1_600_000 / 8,
  uploadThroughput: 750_000 / 8,
};

export const bench: Bench = {
  name: 'slow-visit',
  async run({ site, browser }) {
    const { url, close } = await startBrotliProxy((await site()).url);
    const measures: Measures = {};
    try {
      for (const [name, path] of Object.entries(pages)) {
        const visits: Visit[] = [];
        for (let count = 0; count < VISITS; count++) visits.push(await visit(await browser(), url + path));
        measures[`${name}Bytes`] = median(visits.map(({ bytes }) => bytes));
        measures[`${name}FirstPaintMs`] = median(visits.map(({ firstPaintMs }) => firstPaintMs));
        measures[`${name}InteractiveMs`] = median(visits.map(({ interactiveMs }) => interactiveMs));
      }
    } finally {
      close();
    }
    return measures;
  },
};

interface Visit {
  readonly bytes: number;
  readonly firstPaintMs: number;
  readonly interactiveMs: number;
}

async function visit(browser: Browser, address: string): Promise<Visit> {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } });
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.emulateNetworkConditions', network);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  let bytes = 0;
  devtools.on('Network.loadingFinished', ({ encodedDataLength }) => {
    bytes += encodedDataLength;
  });
  await page.goto(address, { waitUntil: 'networkidle' });
  const times = await page.evaluate(async () => {
    const entries = (type: string) =>
      new Promise<PerformanceEntry[]>((resolve) => {
        new PerformanceObserver((list) => resolve(list.getEntries())).observe({ type, buffered: true });
        setTimeout(() => resolve([]), 500);
      });
    const [paints, tasks] = await Promise.all([entries('paint'), entries('longtask')]);
    const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    const firstPaintMs =
      paints.find(({ name }) => name === 'first-contentful-paint')?.startTime ?? Number.NaN;
    const ends = tasks.map(({ startTime, duration }) => startTime + duration);
    return {
      firstPaintMs,
      interactiveMs: Math.max(firstPaintMs, navigation?.domContentLoadedEventEnd ?? 0, ...ends),
    };
  });
  await context.close();
  return { bytes, ...times };
}

/** Starts a proxy that compresses the site with brotli, as a real host would. scripts/serve.ts doesn't. */
async function startBrotliProxy(site: string): Promise<{ url: string; close(): void }> {
  const bodies = new Map<string, Promise<{ type: string; body: Buffer }>>();
  const load = async (path: string) => {
    const answer = await fetch(new URL(path, site));
    const body = brotliCompressSync(await answer.arrayBuffer());
    return { type: answer.headers.get('content-type') ?? '', body };
  };
  const server = createServer(async ({ url = '/' }, response) => {
    const loading = bodies.get(url) ?? load(url);
    bodies.set(url, loading);
    const { type, body } = await loading;
    response.writeHead(200, { 'content-type': type, 'content-encoding': 'br' }).end(body);
  });
  await new Promise<void>((listening) => server.listen(0, 'localhost', listening));
  const { port } = server.address() as AddressInfo;
  return { url: `http://localhost:${port}/`, close: () => void server.close() };
}
