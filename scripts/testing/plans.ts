/** What each of the three test commands runs, and in which order. */
import type { TestFilter } from './counts.ts';
import type { Selection } from './selection.ts';
import {
  browserTests,
  checks,
  golden,
  nodeTests,
  type Stage,
  smallBuild,
  wholeBuild,
  withoutBrowser,
} from './stages.ts';
import { JOURNEYS, SMALL_BOOK, slowTestFiles } from './suites.ts';

export type Command = 'test' | 'test:slow' | 'soak';

/** Stages that run one after the other. */
type Row = readonly Stage[];

export interface Plan {
  /** The parts run one after the other. A part has a row for each of two cores, or one row that uses both. */
  readonly parts: readonly (readonly Row[])[];
  /** What the command leaves for the other two. */
  readonly left: readonly string[];
}

const LEFT_FOR_SOAK = 'Left for npm run soak: more seeds, widths and browsers.';

const isSlow: TestFilter = ({ tags = [] }) => tags.includes('slow');
const isOfEngine = (file: string): boolean => file.startsWith('tests/engine/');

export function planOf(command: Command, selection: Selection, hasBrowser: boolean): Plan {
  const inBrowser = (...stages: Row): Row =>
    hasBrowser ? stages : [withoutBrowser({ isFailure: command !== 'test' || selection.browser.length > 0 })];
  const { node, browser, name, options, shard } = selection;
  const part = shard ? [`--shard=${shard}`] : [];
  const vitest = [...part, ...(shard ? ['--passWithNoTests'] : [])];
  const playwright = [...part, ...(shard ? ['--pass-with-no-tests'] : [])];

  if (node.length > 0 || browser.length > 0 || name !== undefined || options.length > 0) {
    const words = (flag: string): string[] => [...(name === undefined ? [] : [flag, name]), ...options];
    const isSmall = browser.every((filter) => filter.includes(JOURNEYS.slice(0, -1)));
    const inNode = nodeTests('Node.js', [...node, ...vitest, ...words('-t')], ({ fullName }) =>
      new RegExp(name ?? '').test(fullName),
    );
    const onBook = inBrowser(
      isSmall ? smallBuild : wholeBuild,
      browserTests('browser', [...browser, ...playwright, ...words('-g')], isSmall ? SMALL_BOOK : 'dist'),
    );
    const row = browser.length === 0 ? [inNode] : [...(node.length > 0 ? [inNode] : []), ...onBook];
    return { parts: [[row]], left: [] };
  }

  const project = (title: string, id: string, folder?: string): Stage =>
    browserTests(title, [`--project=${id}`, ...playwright], folder);
  const otherBrowserTests = [project('browser', 'chromium'), project('browser, alone', 'alone')];
  const slowTests = (title: string, words: readonly string[]): Stage =>
    nodeTests(title, ['--tagsFilter=slow', ...vitest, ...words], isSlow);
  switch (command) {
    case 'test':
      return {
        parts: [
          [checks, [smallBuild, ...inBrowser(project('journeys', 'journeys', SMALL_BOOK))]],
          [[nodeTests('Node.js', ['--tagsFilter=!slow', ...vitest], (test) => !isSlow(test))]],
        ],
        left: [
          'Left for npm run test:slow: the whole build, the recordings, the other browser tests, and the Node.js tests tagged "slow".',
          LEFT_FOR_SOAK,
        ],
      };
    case 'test:slow':
      return {
        parts: [
          // The build only uses one core, and the engine's tests don't need it.
          [
            [wholeBuild],
            [...golden, slowTests('engine, slow', ['--maxWorkers=1', ...slowTestFiles().filter(isOfEngine)])],
          ],
          // After the build, because some of these use the runs that it keeps.
          [
            [
              slowTests(
                'Node.js, slow',
                slowTestFiles().filter((file) => !isOfEngine(file)),
              ),
            ],
          ],
          [inBrowser(...otherBrowserTests)],
        ],
        left: ['Left for npm test: lint, types, the other Node.js tests, and the journeys.', LEFT_FOR_SOAK],
      };
    case 'soak':
      return {
        parts: [
          [[...checks, ...golden], [wholeBuild]],
          [[nodeTests('Node.js', vitest)]],
          [inBrowser(project('journeys', 'journeys'), ...otherBrowserTests)],
        ],
        left: [],
      };
  }
}
