import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { isAllSlow, testFiles } from './scripts/testing/suites.ts';
import { ResetsLastSequencer } from './scripts/testing/vitest-sequencer.ts';
import { emitCallsModule } from './src/generator/bundles/emit-calls.ts';
import { isSoak } from './tests/soak.ts';

// The workers, and the commands that tests start, compile a file once.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, '.cache/compiled');

const root = import.meta.dirname.replaceAll('\\', '/').replace(/[.*+?^${}()|[\]]/g, '\\$&');

const isQuickRun = process.argv.includes('--tagsFilter=!slow');
const isShuffled = process.argv.some((arg) => arg.startsWith('--sequence.shuffle'));

export default defineConfig({
  plugins: [emitCallsModule()],
  test: {
    include: ['tests/**/*.test.ts'],
    // Vitest would load a slow file, and run its top-level code, only to skip all of its tests.
    exclude: ['tests/e2e/**', 'tests/bench/**', ...(isQuickRun ? testFiles().filter(isAllSlow) : [])],
    // The poster reads its colors from style sheets, and Vitest empties those by default.
    css: { include: [/\.css\?raw$/] },
    // Node.js loads the engine faster than Vite does, and keeps it through `vi.resetModules`. Its exports can't be mocked.
    server: { deps: { external: [new RegExp(`${root}/src/engine/.*\\.ts$`)] } },
    sequence: { setupFiles: 'list', ...(!isShuffled && { sequencer: ResetsLastSequencer }) },
    setupFiles: [
      'tests/load-engine.ts',
      'tests/seed-random-tests.ts',
      'tests/restore-host.ts',
      'tests/read-book-once.ts',
    ],
    tags: [
      { name: 'slow', description: 'Left for npm run test:slow.' },
      { name: 'soak', description: 'Left for npm run soak.', skip: !isSoak },
    ],
    // Enough for a machine that's busy with something else. `npm run bench` measures speed.
    testTimeout: isSoak ? 3_600_000 : 120_000,
    hookTimeout: 120_000,
    // `vi.waitFor` and `vi.waitUntil` have no such setting, and give up after a second.
    expect: { poll: { timeout: 60_000 } },
    runner: 'scripts/testing/vitest-runner.ts',
    maxWorkers: 2,
    // A simulation makes a lot of short-lived objects, and V8 collects them less often with more room.
    execArgv: ['--min-semi-space-size=64'],
    // A worker that starts anew for each file, and the engine with it, takes a third of the time.
    isolate: false,
  },
});
