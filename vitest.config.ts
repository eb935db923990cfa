import { join } from 'node:path';
import simulator from '@one-pod/simulator/internal/vitest.config.ts';
import { defineConfig } from 'vitest/config';
import { isAllSlow, testFiles } from './scripts/testing/suites.ts';
import { ResetsLastSequencer } from './scripts/testing/vitest-sequencer.ts';
import { emitCallsModule } from './src/generator/bundles/emit-calls.ts';

// The workers, and the commands that tests start, compile a file once.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, '.cache/compiled');

const isQuickRun = process.argv.includes('--tagsFilter=!slow');
const isShuffled = process.argv.some((arg) => arg.startsWith('--sequence.shuffle'));

export default defineConfig({
  plugins: [emitCallsModule()],
  test: {
    ...simulator.test,
    include: ['tests/**/*.test.ts', 'packages/*/tests/**/*.test.ts'],
    // Vitest would load a slow file, and run its top-level code, only to skip all of its tests.
    exclude: ['tests/e2e/**', 'tests/bench/**', ...(isQuickRun ? testFiles().filter(isAllSlow) : [])],
    // Node.js warns whenever code reads its own `localStorage`, which has no file. The tests bring a fake one.
    execArgv: [...(simulator.test?.execArgv ?? []), '--no-experimental-webstorage'],
    // The poster reads its colors from style sheets, and Vitest empties those by default.
    css: { include: [/\.css\?raw$/] },
    sequence: { setupFiles: 'list', ...(!isShuffled && { sequencer: ResetsLastSequencer }) },
    setupFiles: ['tests/load-engine.ts', simulator.test?.setupFiles ?? [], 'tests/read-book-once.ts'].flat(),
    runner: 'scripts/testing/vitest-runner.ts',
  },
});
