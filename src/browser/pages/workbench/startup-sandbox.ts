/**
 * Checks whether mutated Pods still start. It uses a separate sandbox, so that it never delays the reader's
 * next run.
 */
import type { StartupResult } from '../../../explain/admission/startup/check.ts';
import { type LoadAsset, prefetchEngine, STARTUP } from '../../../runtime/assets.ts';
import { BOOK_RUN_TIMEOUT_MS, type Program } from '../../../runtime/protocol.ts';
import { CHUNK_LOADER } from '../../../runtime/sandbox/messages.ts';
import { createSandbox } from '../../../runtime/sandbox/sandbox.ts';
import type { CheckPods } from './startup-check.ts';

const MAIN = `const { showStartups } = await ${CHUNK_LOADER}('${STARTUP}');\nawait showStartups('pods.yaml');`;

export function createSandboxPodChecker(load: LoadAsset): CheckPods {
  const sandbox = createSandbox({ load });
  return async (question, signal) => {
    await Promise.all([load(STARTUP), prefetchEngine(load)]);
    signal.throwIfAborted();
    const program: Program = {
      entry: 'main.js',
      files: { 'main.js': MAIN, 'pods.yaml': JSON.stringify(question) },
    };
    const results: StartupResult[] = [];
    const run = sandbox.run(program, {
      timeoutMs: BOOK_RUN_TIMEOUT_MS,
      reusesWorker: true,
      onMessage(message) {
        const view = message.type === 'output' && message.output.kind === 'view' && message.output.view;
        if (view && view.kind === 'object') results.push((view.value as { startup: StartupResult }).startup);
      },
    });
    signal.addEventListener('abort', () => run.kill());
    await run.exit;
    run.kill();
    if (results.length < question.pods.length) throw new Error('The check ended early.');
    return results;
  };
}
