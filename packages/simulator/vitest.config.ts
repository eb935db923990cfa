/** Runs the simulator's tests alone. The book's configuration extends this one, and runs both. */
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { isSoak } from './tests/soak.ts';

const source = join(import.meta.dirname, 'src')
  .replaceAll('\\', '/')
  .replace(/[.*+?^${}()|[\]]/g, '\\$&');

export default defineConfig({
  test: {
    include: ['tests/**/*.test.ts'],
    // Node.js loads the engine faster than Vite does, and keeps it through `vi.resetModules`. Its exports can't be mocked.
    server: { deps: { external: [new RegExp(`${source}/.*\\.ts$`)] } },
    setupFiles: ['tests/seed-random-tests.ts', 'tests/restore-host.ts'].map((file) =>
      join(import.meta.dirname, file),
    ),
    tags: [
      { name: 'slow', description: 'Left for npm run test:slow.' },
      { name: 'soak', description: 'Left for npm run soak.', skip: !isSoak },
    ],
    // Enough for a machine that's busy with something else. `npm run bench` measures speed.
    testTimeout: isSoak ? 3_600_000 : 120_000,
    hookTimeout: 120_000,
    // `vi.waitFor` and `vi.waitUntil` have no such setting, and give up after a second.
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 2,
    // A simulation makes a lot of short-lived objects, and V8 collects them less often with more room.
    execArgv: ['--min-semi-space-size=64'],
    // A worker that starts anew for each file, and the engine with it, takes a third of the time.
    isolate: false,
  },
});
