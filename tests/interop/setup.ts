/** Builds the real Kubernetes binaries before the interop tests start. */
import { join } from 'node:path';
import {
  buildGoProgram,
  ensurePrograms,
  whyCannotBuild,
} from '@one-pod/simulator/internal/tests/interop/programs/build.ts';
import { API_SERVER_PROGRAMS } from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';

export async function setup(): Promise<void> {
  const reason = whyCannotBuild();
  if (reason) return console.error(`${reason}\nA test is skipped unless its programs are installed.`);
  await ensurePrograms([...API_SERVER_PROGRAMS, 'kube-scheduler', 'kube-controller-manager']);
  // Only log a build error here. Just one test needs this program, and that test will fail.
  await buildGoProgram(join(import.meta.dirname, './client-go')).catch((error: Error) =>
    console.error(error.message),
  );
}
