/** Builds the book into `dist`, unless `dist` is up to date. */
import { resolve } from 'node:path';
import type { BuildMessage } from '../src/cli/site/build-message.ts';
import { runAstro } from './run-astro.ts';
import { hashOfInputs, isUpToDate, rememberBuild } from './up-to-date.ts';

const root = resolve(import.meta.dirname, '..');

/** Runs the build and returns its exit code. During the build, `onMessage` reports which pages are ready. */
export async function buildBook(onMessage?: (message: BuildMessage) => void): Promise<number> {
  const inputs = hashOfInputs(root);
  if (isUpToDate(root, inputs)) {
    console.log('Nothing has changed since the last build: dist is up to date.');
    return 0;
  }
  const status = await runAstro(['build'], onMessage && ((message) => onMessage(message as BuildMessage)));
  if (status === 0) rememberBuild(root, inputs);
  return status;
}
