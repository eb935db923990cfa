/** Helpers that run `one-pod serve` in the test's own process. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from '@one-pod/simulator/internal/tests/interop/client.ts';
import { expect, onTestFinished } from 'vitest';
import type { Pod } from '#engine';
import { parseOptions } from '../../../src/cli/serve/options.ts';
import { startServer } from '../../../src/cli/serve/server.ts';
import type { ServerLimits } from '../../../src/cli/server/listen.ts';

export const PODS = '/api/v1/namespaces/default/pods';
export const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
export const API_SERVER_ONLY = '--without=scheduler,controllers,nodes';
export const LONG_TIMEOUT = { timeout: 60_000 };

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-serve-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Starts a server that stops when the test ends. Fails the test if the server reports an error. */
export async function startTestServer(
  flags: readonly string[] = [],
  limits: Partial<ServerLimits> = {},
  folder = temporaryFolder(),
) {
  const errors: unknown[] = [];
  const report = (error: unknown): void => void errors.push(error);
  const options = parseOptions(['--port=0', `--data=${folder}`, ...flags]);
  const { url, close } = await startServer(options, {
    report,
    cannotSave: report,
    limits: { shutdownMs: 0, ...limits },
  });
  onTestFinished(async () => {
    await close();
    expect(errors).toEqual([]);
  });
  return { url, folder, kubeconfig: options.kubeconfig, admin: await Client.of({ url, folder }) };
}

export async function untilPhase(client: Client, pod: string, phase: string): Promise<void> {
  await expect
    .poll(async () => (await client.get<Pod>(`${PODS}/${pod}`)).status.phase, LONG_TIMEOUT)
    .toBe(phase);
}
