/**
 * The site's tests, in a real Chromium, on the built book: `npm run build`, then
 * `npm run test:site -- tests/e2e/some.spec.ts:12`. SITE_FOLDER names a book in another folder than `dist`.
 */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { findFreePort } from '@one-pod/simulator/internal/tests/free-port.ts';
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { defineConfig } from '@playwright/test';
import { findChromium } from './scripts/chromium.ts';
import { watchWorker } from './scripts/testing/playwright-watchdog.ts';
import { JOURNEYS } from './scripts/testing/suites.ts';
import { countFileChange } from './src/generator/file-changes.ts';
import { chromiumArgs } from './tests/e2e/chromium-args.ts';

// Playwright reads this file again in every worker, which inherits the environment: the choices are made once.
process.env.CHROMIUM_PATH ??= findChromium() ?? '';
process.env.SITE_PORT ??= String(await findFreePort());
process.env.NODE_COMPILE_CACHE ??= join(import.meta.dirname, '.cache/compiled');

// No test changes the book's files, so each worker reads them once.
countFileChange();

const executablePath = process.env.CHROMIUM_PATH;
const root = import.meta.dirname;
const folder = process.env.SITE_FOLDER ?? 'dist';
const builtBook = existsSync(resolve(root, folder, 'index.html'));

// Enough to start a control plane on a machine that's busy with something else. `npm run bench` measures speed.
const TEST_MS = 180_000;
const WAIT_MS = 45_000;
watchWorker(TEST_MS);

/** The journeys of `npm test`. The others take longer, so they run with the slow tests. */
const journeys = `**/${JOURNEYS}@(look-up|own-rules|title).spec.ts`;

export default defineConfig({
  testDir: 'tests/e2e',
  // One more than the cores that CI has: some tests wait for a clock.
  workers: 3,
  fullyParallel: true,
  ...(!isSoak && { grepInvert: /@soak/ }),
  // A retry tells a flaky test from a broken one. Both count as failures.
  retries: process.env.CI ? 1 : 0,
  failOnFlakyTests: true,
  forbidOnly: Boolean(process.env.CI),
  maxFailures: Number(process.env.MAX_FAILURES ?? 0),
  timeout: TEST_MS,
  expect: { timeout: WAIT_MS, toPass: { timeout: WAIT_MS } },
  reporter: [['list'], ['json', { outputFile: join(root, '.cache/test/playwright.json') }]],
  use: {
    baseURL: `http://localhost:${process.env.SITE_PORT}/`,
    actionTimeout: WAIT_MS,
    screenshot: 'only-on-failure',
    // Only the tests of the offline copy let the book be saved.
    serviceWorkers: 'block',
    launchOptions: {
      ...(executablePath && { executablePath }),
      args: [
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-quic',
        '--disable-sync',
        // The tests' own servers are at localhost, and a page reaches no other.
        '--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE localhost , EXCLUDE localhost. , EXCLUDE 127.0.0.1',
        '--no-first-run',
        ...chromiumArgs,
      ],
    },
  },
  // The test commands run these one after the other, so each keeps its screenshots in a folder of its own.
  projects: [
    { name: 'journeys', testMatch: journeys },
    { name: 'chromium', testIgnore: journeys },
  ].map((project) => ({ ...project, outputDir: `.cache/playwright/${project.name}` })),
  ...(builtBook && {
    webServer: {
      command: `node scripts/serve.ts --folder ${folder} --port ${process.env.SITE_PORT} --strict-port`,
      url: `http://localhost:${process.env.SITE_PORT}/`,
      reuseExistingServer: false,
    },
  }),
});
