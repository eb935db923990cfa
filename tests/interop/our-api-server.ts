/** Starts `one-pod serve` as a child process, as a user would. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RunningApiServer } from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import { type RunningProgram, start } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';

export const ONE_POD = join(import.meta.dirname, '../../src/cli/main.ts');

export async function startOurApiServer(
  flags: readonly string[] = [],
  folder = mkdtempSync(join(tmpdir(), 'one-pod-serve-')),
): Promise<RunningApiServer & { readonly program: RunningProgram }> {
  const program = start(process.execPath, [ONE_POD, 'serve', '--port=0', `--data=${folder}`, ...flags]);
  const [, url = ''] = await program.waitForOutput(/listening on (\S+)\n/);
  return {
    url,
    folder,
    kubeconfig: join(folder, 'one-pod.kubeconfig'),
    program,
    async stop() {
      await program.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
