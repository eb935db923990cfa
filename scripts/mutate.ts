/**
 * `npm run mutate -- PATH [TEST...]` plants small bugs in a file or folder with StrykerJS, and lists those that its direct
 * tests miss. Stryker has about 200 packages, so the first run installs it in .cache.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { nearestTests } from './testing/mirror.ts';
import { testFiles } from './testing/suites.ts';

const VERSION = '10.1.1';
const STRYKER_FOLDER = `.cache/stryker-${VERSION}`;
const PACKAGES = resolve(STRYKER_FOLDER, 'node_modules/@stryker-mutator');

const withSlashes = (path: string): string => relative('.', path).replaceAll('\\', '/');

function runNode(args: readonly string[], variables: Readonly<Record<string, string>> = {}): void {
  const { status } = spawnSync(process.execPath, args, {
    stdio: 'inherit',
    env: { ...process.env, ...variables },
  });
  if (status !== 0) process.exit(status ?? 1);
}

const [path, ...moreTests] = process.argv.slice(2).map(withSlashes);
const npm = process.env['npm_execpath'];
if (!path || !existsSync(path) || !npm) {
  console.error('Name a file or folder: npm run mutate -- packages/simulator/src/workbench/comparison');
  process.exit(2);
}

if (!existsSync(PACKAGES)) {
  mkdirSync(STRYKER_FOLDER, { recursive: true });
  const packages = ['core', 'vitest-runner'].map((name) => `@stryker-mutator/${name}@${VERSION}`);
  // Skip peer dependencies, so that Stryker uses the project's Vitest.
  runNode([
    npm,
    'install',
    '--prefix',
    STRYKER_FOLDER,
    '--legacy-peer-deps',
    '--ignore-scripts',
    ...packages,
  ]);
}

const sources = statSync(path).isFile() ? [path] : globSync(`${path}/**/*.{ts,tsx}`).map(withSlashes);
const name = `${STRYKER_FOLDER}/${path.replaceAll('/', '-')}`;
const options = {
  plugins: [resolve(PACKAGES, 'vitest-runner/dist/src/index.js')],
  testRunner: 'vitest',
  vitest: { configFile: 'vitest.mutate.config.ts', related: false },
  mutate: sources,
  coverageAnalysis: 'perTest',
  // Strings are mostly wording, and a static mutant would need all modules loaded again.
  mutator: { excludedMutations: ['StringLiteral'] },
  ignoreStatic: true,
  incremental: true,
  incrementalFile: `${name}.results.json`,
  concurrency: 1,
  // Restart now and then, because the reused worker thread takes more memory with each run.
  maxTestRunnerReuse: 150,
  testRunnerNodeArgs: ['--min-semi-space-size=64'],
  // Be generous: a timeout counts as a caught mutant, even if the machine was only busy.
  timeoutMS: 30_000,
  timeoutFactor: 4,
  tempDirName: `${STRYKER_FOLDER}/sandboxes`,
  ignorePatterns: ['/.cache', '/dist', '/lib', '/packages/simulator/tests/golden/recordings'],
  disableTypeChecks: false,
  reporters: ['progress', 'clear-text'],
  clearTextReporter: { reportTests: false, logTests: false },
};
writeFileSync(`${name}.options.json`, JSON.stringify(options));
runNode([resolve(PACKAGES, 'core/bin/stryker.js'), 'run', `${name}.options.json`], {
  MUTATED_SOURCES: JSON.stringify(sources),
  DIRECT_TESTS: JSON.stringify([...nearestTests(path, testFiles()), ...moreTests]),
});
