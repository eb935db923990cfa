/** Builds the book into `dist`, unless that's where it already is. */
import { resolve } from 'node:path';
import type { BuildMessage } from '../src/cli/site/build-message.ts';
import { runAstro } from './run-astro.ts';
import { hashOfInputs, isUpToDate, rememberBuild } from './up-to-date.ts';

const root = resolve(import.meta.dirname, '..');

/** Resolves with an exit code. `hear` is told which pages are ready while others are being built. */
export async function buildBook(hear?: (message: BuildMessage) => void): Promise<number> {
  const inputs = hashOfInputs(root);
  if (isUpToDate(root, inputs)) {
    console.log('Nothing has changed since the last build: dist is up to date.');
    return 0;
  }
  const status = await runAstro(['build'], hear && ((message) => hear(message as BuildMessage)));
  if (status === 0) rememberBuild(root, inputs);
  return status;
}
