/** What each of the three test commands runs, and in which order. */
import { randomInt } from 'node:crypto';
import { nameOf, type TestFilter } from './counts.ts';
import type { TestSelection } from './selection.ts';
import {
  astroCheck,
  browserTests,
  checks,
  golden,
  nodeTests,
  type Stage,
  smallBuild,
  wholeBuild,
  withoutBrowser,
} from './stages.ts';
import { isAllSlow, JOURNEYS, SMALL_BOOK, slowTestFiles } from './suites.ts';

export type Command = 'test' | 'test:slow' | 'soak';

/** Stages that run one after the other. */
type StageSequence = readonly Stage[];

export interface TestPlan {
  /** The phases, which run in order. The sequences of one phase run in parallel. */
  readonly parts: readonly (readonly StageSequence[])[];
  /** Lines for the summary that say which tests this command doesn't run. */
  readonly left: readonly string[];
  /** Whether the summary lists the slowest files. */
  readonly listsSlowest?: boolean;
}

const LEFT_FOR_SOAK = 'Left for npm run soak: more seeds, widths and browsers.';

const isSlow: TestFilter = ({ tags = [] }) => tags.includes('slow');
const isEngineTest = (file: string): boolean => file.startsWith('packages/simulator/tests/');

/** Returns each test runner's arguments for sharding, and for shuffling under `npm run soak`. */
function runnerArgs(command: Command, shard: string | undefined): { vitest: string[]; playwright: string[] } {
  const vitest = shard ? [`--shard=${shard}`, '--passWithNoTests'] : [];
  const playwright = shard ? [`--shard=${shard}`, '--pass-with-no-tests'] : [];
  if (command === 'soak') {
    const seed = randomInt(1, 1_000_000);
    // With two workers, timing would decide which files share one, and the seed couldn't repeat that.
    vitest.push('--maxWorkers=1', '--sequence.shuffle.files', `--sequence.seed=${seed}`);
    playwright.push(`--shuffle=${seed}`);
  }
  return { vitest, playwright };
}

/** Splits a shard in two: `2/4` becomes `3/8` and `4/8`. */
function halvesOf(shard = '1/1'): string[] {
  const [part = 1, parts = 1] = shard.split('/').map(Number);
  return [2 * part - 1, 2 * part].map((half) => `${half}/${2 * parts}`);
}

export function buildTestPlan(command: Command, selection: TestSelection, hasBrowser: boolean): TestPlan {
  const { node, browser, sources, name, options, shard } = selection;
  const hasPaths = node.length + browser.length + sources.length > 0;
  if (hasPaths || name !== undefined) return selectedPlan(command, selection, hasBrowser);
  if (options.length > 0) return selectedPlan(command, { ...selection, node: ['.test.ts'] }, hasBrowser);
  return wholePlan(command, shard, hasBrowser);
}

function selectedPlan(command: Command, selection: TestSelection, hasBrowser: boolean): TestPlan {
  const { node, sources, name, options, shard } = selection;
  const { vitest, playwright } = runnerArgs(command, shard);
  const all = (key: 'own' | 'near' | 'sweeps' | 'cases' | 'step'): string[] => [
    ...new Set(sources.flatMap((source) => source[key] ?? [])),
  ];
  const [row, left]: [Stage[], string[]] = [[], []];

  const addNodeTests = (title: string, files: readonly string[], pattern = name, isQuick = false): void => {
    const args = [...files, ...vitest, ...(pattern === undefined ? [] : ['-t', pattern]), ...options];
    if (isQuick) args.push('--tagsFilter=!slow');
    // If you name a test, you may be debugging it with console.log.
    if (sources.length === 0 && !options.some((arg) => arg.startsWith('--silent')))
      args.push('--silent=false');
    const isAskedFor: TestFilter = (test) =>
      new RegExp(pattern ?? '').test(nameOf(test)) && !(isQuick && isSlow(test));
    if (files.length > 0) row.push(nodeTests(title, args, isAskedFor));
  };
  const near = all('near').filter((file) => !all('own').includes(file));
  const isQuick = command === 'test' && name === undefined && !near.every(isAllSlow);
  const cases = all('cases').join('|');
  addNodeTests('Node.js', [...node, ...all('own')]);
  addNodeTests('Node.js, nearby', near, name, isQuick);
  addNodeTests(
    'Node.js, sweeps',
    all('sweeps'),
    name === undefined ? cases : `^(?=.*(?:${cases})).*(?:${name})`,
  );
  if (sources.length > 0)
    left.push(
      'This was a selection of tests, and others may also use your file. To run them all: npm test, and npm run test:slow.',
    );
  if (isQuick) left.push('Left for npm run test:slow with the same path: the nearby tests tagged "slow".');
  for (const step of all('step'))
    left.push(
      `To build the book and try the step in a browser: npm run soak -- each-step -t '\\(${step}\\)'`,
    );

  const needsPage = sources.some((source) => source.needsPage);
  const browser = [...selection.browser, ...(needsPage ? [JOURNEYS] : [])];
  if (needsPage) row.push(astroCheck);
  if (browser.length > 0) {
    const isSmall = command !== 'soak' && browser.every((filter) => filter.includes(JOURNEYS.slice(0, -1)));
    const args = [...browser, ...playwright, ...(name === undefined ? [] : ['-g', name]), ...options];
    const stages = [
      isSmall ? smallBuild : wholeBuild,
      browserTests('browser', args, isSmall ? SMALL_BOOK : 'dist'),
    ];
    row.push(...(hasBrowser ? stages : [withoutBrowser({ isFailure: true })]));
  }
  return { parts: [[row]], left };
}

function wholePlan(command: Command, shard: string | undefined, hasBrowser: boolean): TestPlan {
  const { vitest, playwright } = runnerArgs(command, shard);
  const inBrowser = (...stages: StageSequence): StageSequence =>
    hasBrowser ? stages : [withoutBrowser({ isFailure: command !== 'test' })];
  const project = (title: string, id: string, folder?: string): Stage =>
    browserTests(title, [`--project=${id}`, ...playwright], folder);
  const otherBrowserTests = project('browser', 'chromium');
  const slowTests = (title: string, args: readonly string[]): Stage =>
    nodeTests(title, ['--tagsFilter=slow', ...vitest, ...args], isSlow);
  switch (command) {
    case 'test':
      return {
        parts: [
          [
            [...checks, nodeTests('Node.js', ['--tagsFilter=!slow', ...vitest], (test) => !isSlow(test))],
            [smallBuild, ...inBrowser(project('journeys', 'journeys', SMALL_BOOK))],
          ],
        ],
        left: [
          'Left for npm run test:slow: the whole build, Astro’s types, the recordings, the other browser tests, and the Node.js tests tagged "slow".',
          LEFT_FOR_SOAK,
        ],
      };
    case 'test:slow':
      return {
        parts: [
          // The build often leaves a core idle, and the engine's tests don't need it.
          [
            [wholeBuild, astroCheck],
            [
              ...golden,
              slowTests('engine, slow', ['--maxWorkers=1', ...slowTestFiles().filter(isEngineTest)]),
            ],
          ],
          // These run after the build, because some of them use the program results that it caches.
          [
            [
              slowTests(
                'Node.js, slow',
                slowTestFiles().filter((file) => !isEngineTest(file)),
              ),
            ],
          ],
          [inBrowser(otherBrowserTests)],
        ],
        left: [
          'Left for npm test: lint, types, the other Node.js tests, and the quick journeys.',
          LEFT_FOR_SOAK,
        ],
        listsSlowest: true,
      };
    case 'soak':
      return {
        parts: [
          [
            [...checks, ...golden],
            [wholeBuild, astroCheck],
          ],
          halvesOf(shard).map((half) => [nodeTests(`Node.js, ${half}`, runnerArgs(command, half).vitest)]),
          [inBrowser(project('journeys', 'journeys'), otherBrowserTests)],
        ],
        left: [],
        listsSlowest: true,
      };
  }
}
