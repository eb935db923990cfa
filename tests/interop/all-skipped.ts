/** A reporter that fails a run in which every test was skipped, because such a run proves nothing. */
import type { Reporter } from 'vitest/node';

export const failIfAllSkipped: Reporter = {
  onTestRunEnd(modules) {
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    if (tests.some((test) => test.result().state !== 'skipped')) return;
    console.error('No test ran, so this run counts as a failure.');
    process.exitCode = 1;
  },
};
