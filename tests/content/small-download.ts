/**
 * Unzips the compact control plane's download into a temporary folder and starts it. Cleans up after the test.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type RunningProgram, start } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { unzipSync } from 'fflate';
import { onTestFinished } from 'vitest';
import { createClusterZip } from '../../src/browser/pages/small/zip.ts';
import type { Files } from '../../src/runtime/card-text.ts';

/** Unzips the download, and returns its `control-plane` folder. `overrides` replace the book's files. */
export function unzipDownload(overrides: Files = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-small-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  for (const [name, bytes] of Object.entries(unzipSync(createClusterZip(overrides)))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
  return join(folder, 'control-plane');
}

export interface ServeOptions {
  readonly folder?: string;
  readonly flags?: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
}

export interface ServedDownload {
  readonly server: RunningProgram;
  readonly folder: string;
  readonly url: string;
  /** The path of the download's kubeconfig, updated with the server's actual port. */
  readonly kubeconfig: string;
}

export async function serveDownload({
  folder = unzipDownload(),
  flags = [],
  env,
}: ServeOptions = {}): Promise<ServedDownload> {
  const server = start(process.execPath, [join(folder, 'serve.ts'), ...flags], { PORT: '0', ...env });
  onTestFinished(async () => void (await server.stop('SIGINT')));
  const [, url = ''] = await server.waitForOutput(/Listening at (http:\/\/127\.0\.0\.1:\d+)\n/);
  const kubeconfig = join(folder, 'kubeconfig.yaml');
  writeFileSync(kubeconfig, readFileSync(kubeconfig, 'utf8').replace('http://127.0.0.1:8080', url));
  return { server, folder, url, kubeconfig };
}
