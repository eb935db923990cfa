/** For `npm run mutate`. */
import { defineConfig } from 'vitest/config';
import { reusedWorkerPool } from './scripts/testing/kept-worker.ts';
import usual from './vitest.config.ts';

// Stryker has its own time limit for a mutant that never ends.
const { runner: _watched, ...unwatched } = usual.test ?? {};

export default defineConfig({
  plugins: [
    {
      name: 'kept-worker',
      // Stryker overrides the option `pool`.
      configureVitest: ({ project }) =>
        void Object.assign(project.config, { pool: reusedWorkerPool.name, poolRunner: reusedWorkerPool }),
    },
  ],
  test: {
    ...unwatched,
    include: JSON.parse(process.env['DIRECT_TESTS'] ?? '[]'),
    tags: ['slow', 'soak'].map((name) => ({ name, skip: true })),
    setupFiles: [
      'scripts/testing/mutants-setup.ts',
      // Stryker has rewritten the calls that this one looks for.
      ...[usual.test?.setupFiles ?? []].flat().filter((file) => file !== 'tests/load-engine.ts'),
    ],
    // Stryker runs a copy of the project.
    server: { deps: { external: [/\/packages\/simulator\/src\//] } },
    // A thread can't have V8's flags.
    execArgv: [],
  },
});
