/** The servers and built files that tests of the runtimes need; each test file starts and closes its own servers. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Page } from '@playwright/test';
import { buildRuntimeAssets, bundleScript } from '../../src/build/bundles/build-engine.ts';
import { isolationHeaders, servePage, serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import type { DrivenPage } from './browsers/driven-page.ts';
import type { RunRequest, RunResult } from './runtime-page.ts';

export interface RuntimeSite {
  /** Origins of one page, without any headers and cross-origin isolated. */
  plain: string;
  isolated: string;
  close(): Promise<void>;
  /** Opens the page; `containers` is where it looks for WebContainers, the stand-in by default. */
  open(page: Page, origin: string, containers?: string): Promise<void>;
}

/** What runs in the book's cells, or the small engine that also shows what the host does without one. */
export type TestedEngine = 'book' | 'small';

const folders: Record<TestedEngine, () => string | Promise<string>> = {
  book: () => resolve(import.meta.dirname, '../../dist/runtime'),
  small: () => {
    smallEngine ??= buildSmallEngine();
    return smallEngine;
  },
};

/** Built once per worker of Playwright. */
let smallEngine: Promise<string> | undefined;

async function buildSmallEngine(): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'runtimes-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  await buildRuntimeAssets(folder, {
    engine: resolve(import.meta.dirname, '../runtime/fake-engine.ts'),
  });
  return folder;
}

export async function startRuntimeSite(engine: TestedEngine): Promise<RuntimeSite> {
  const folder = await folders[engine]();
  const script = await bundleScript(join(import.meta.dirname, 'runtime-page.ts'), {
    format: 'esm',
    define: { 'import.meta.env.PUBLIC_WEBCONTAINER_KEY': 'undefined' },
  });
  const standIn = await serveStandIn();
  const plain = await servePage({ script, folder });
  const isolated = await servePage({ script, folder, headers: isolationHeaders });

  return {
    plain: plain.origin,
    isolated: isolated.origin,
    async close() {
      await Promise.all([standIn, plain, isolated].map((server) => server.close()));
    },
    async open(page, origin, containers = standIn.origin) {
      await page.addInitScript((url) => {
        Object.assign(globalThis, { WEBCONTAINER_API_IFRAME_URL: url });
      }, containers);
      await page.goto(origin);
      await page.waitForFunction(() => 'runtimePage' in globalThis);
    },
  };
}

export function run(page: DrivenPage, request: RunRequest): Promise<RunResult> {
  return page.evaluate((asked) => runtimePage.run(asked), request);
}
