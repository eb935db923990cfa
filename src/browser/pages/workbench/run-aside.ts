/** Runs a workbench's background checks in the second sandbox. */

import type { StartupResult } from '../../../explain/admission/startup/check.ts';
import { prefetchEngine, STARTUP } from '../../../runtime/assets.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { CHUNK_LOADER } from '../../../runtime/sandbox/messages.ts';
import { APPROVED } from '../../state/run/run.ts';
import type { Runtimes } from '../../state/run/runtimes.ts';
import type { CheckPods } from './startup-check.ts';

const MAIN = `const { showStartups } = await ${CHUNK_LOADER}('${STARTUP}');\nawait showStartups('pods.yaml');`;

/** Runs a program, and returns the values that it displayed as `{ [key]: value }`. */
export async function runAside<T>(
  { runner }: Runtimes,
  program: Program,
  key: string,
  signal: AbortSignal,
): Promise<T[]> {
  const { outputs } = await runner.run({ program, purpose: 'outlook', origin: APPROVED, signal });
  return outputs.flatMap((output) =>
    output.kind === 'view' && output.view.kind === 'object' ? (Object(output.view.value)[key] ?? []) : [],
  );
}

export function createSandboxPodChecker(runtimes: Runtimes): CheckPods {
  return async (question, signal) => {
    await Promise.all([runtimes.load(STARTUP), prefetchEngine(runtimes.load)]);
    signal.throwIfAborted();
    const program = { entry: 'main.js', files: { 'main.js': MAIN, 'pods.yaml': JSON.stringify(question) } };
    const results = await runAside<StartupResult>(runtimes, program, 'startup', signal);
    if (results.length < question.pods.length) throw new Error('The check ended early.');
    return results;
  };
}
