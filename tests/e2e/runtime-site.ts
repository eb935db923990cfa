/** Builds and serves the page for the runtime tests. Each test file starts and closes its own servers. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Page } from '@playwright/test';
import { buildRuntimeAssets, bundleScript } from '../../src/generator/bundles/build-engine.ts';
import { findRuntimePath } from '../../src/generator/bundles/runtime-path.ts';
import { isolationHeaders, servePage, serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import type { DrivenPage } from './browsers/driven-page.ts';
import type { RunRequest, RunResult } from './runtime-page.ts';

export interface RuntimeSite {
  /** The origin that serves the page without cross-origin isolation. `isolated` serves it with isolation. */
  plain: string;
  isolated: string;
  close(): Promise<void>;
  /** Opens the page. `containers` is the WebContainer service's origin, by default a local stand-in. */
  open(page: Page, origin: string, containers?: string): Promise<void>;
}

/** The engine to run on: the book's real one, or the small fake in tests/runtime/fake-engine.ts. */
export type TestedEngine = 'book' | 'small';

const dist = resolve(import.meta.dirname, '../../dist');

const folders: Record<TestedEngine, () => string | Promise<string>> = {
  book: () => join(dist, findRuntimePath(dist)),
  small: () => {
    smallEngine ??= buildSmallEngine();
    return smallEngine;
  },
};

/** The folder with the fake engine's build, cached per Playwright worker. */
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
    define: {
      'import.meta.env.PUBLIC_WEBCONTAINER_KEY': 'undefined',
      'import.meta.env.PUBLIC_WEBCONTAINERS': 'undefined',
    },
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
