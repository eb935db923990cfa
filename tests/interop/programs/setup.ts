/** Builds the real programs before the interop tests start. */
import { join } from 'node:path';
import { API_SERVER_PROGRAMS } from '../real-api-server.ts';
import { goProgram, providePrograms, whyCannotBuild } from './build.ts';

export async function setup(): Promise<void> {
  const lacking = whyCannotBuild();
  if (lacking) return console.error(`${lacking}\nA test is skipped unless its programs are installed.`);
  await providePrograms([...API_SERVER_PROGRAMS, 'kube-scheduler', 'kube-controller-manager']);
  // Only one test needs this program, and that test fails by itself if the build does.
  await goProgram(join(import.meta.dirname, '../client-go')).catch((error: Error) =>
    console.error(error.message),
  );
}
