/** `npm run interop`: tests with the real programs of Kubernetes. docs/interop.md lists them. */
import { defineConfig } from 'vitest/config';
import { failIfAllSkipped } from './tests/interop/all-skipped.ts';

export default defineConfig({
  test: {
    include: [
      'tests/interop/*.interop.ts',
      'packages/*/tests/interop/*.interop.ts',
      'tests/cli/serve/client-node.test.ts',
    ],
    globalSetup: 'tests/interop/setup.ts',
    // The verbose reporter prints why a test was skipped.
    reporters: ['verbose', failIfAllSkipped],
    testTimeout: 600_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 120_000, interval: 500 } },
    maxWorkers: 1,
    maxConcurrency: 2,
  },
});
