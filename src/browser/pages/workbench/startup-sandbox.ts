/** Checks whether mutated Pods still start. */

import type { StartupResult } from '../../../explain/admission/startup/check.ts';
import { prefetchEngine, STARTUP } from '../../../runtime/assets.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { CHUNK_LOADER } from '../../../runtime/sandbox/messages.ts';
import { APPROVED } from '../../state/run/run.ts';
import type { Runtimes } from '../../state/run/runtimes.ts';
import type { CheckPods } from './startup-check.ts';

const MAIN = `const { showStartups } = await ${CHUNK_LOADER}('${STARTUP}');\nawait showStartups('pods.yaml');`;

export function createSandboxPodChecker({ load, runner }: Runtimes): CheckPods {
  return async (question, signal) => {
    await Promise.all([load(STARTUP), prefetchEngine(load)]);
    signal.throwIfAborted();
    const program: Program = {
      entry: 'main.js',
      files: { 'main.js': MAIN, 'pods.yaml': JSON.stringify(question) },
    };
    const { outputs } = await runner.run({ program, purpose: 'outlook', origin: APPROVED, signal });
    const results = outputs.flatMap((output) =>
      output.kind === 'view' && output.view.kind === 'object'
        ? (output.view.value as { startup: StartupResult }).startup
        : [],
    );
    if (results.length < question.pods.length) throw new Error('The check ended early.');
    return results;
  };
}
