/** The stages of a test run, such as lint, build and browser tests. plans.ts puts them in order. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  emptyOutcome,
  playwrightOutcome,
  readReport,
  root,
  type StageOutcome,
  singleCheckOutcome,
  type TestFilter,
  vitestOutcome,
} from './counts.ts';
import type { Shell } from './shell.ts';
import { SMALL_BOOK, smallBookPages } from './suites.ts';

export interface Stage {
  readonly name: string;
  /** Whether the stage builds the book or needs it. One that needs it is skipped if the build failed. */
  readonly book?: 'builds' | 'needs';
  run(shell: Shell): Promise<StageOutcome>;
}

export const REPORTS = resolve(root, '.cache/test');
const RECORDINGS = 'packages/simulator/tests/golden/recordings';

/** A stage that runs a script of package.json, and counts as one test. */
function scriptStage(name: string, ...args: readonly string[]): Stage {
  return {
    name,
    run: async (shell) =>
      singleCheckOutcome(
        (await shell(['npm', 'run', '--silent', ...args])).succeeded,
        `npm run ${args.join(' ')}`,
      ),
  };
}

export const checks: readonly Stage[] = [
  scriptStage('format and lint', 'lint'),
  scriptStage('types, engine', 'check:engine'),
  scriptStage('types, site', 'check:site'),
];

export const astroCheck: Stage = scriptStage('types, Astro', 'check:astro');

/** Compares the engine with the recordings of real components. */
export const golden: readonly Stage[] = existsSync(resolve(root, RECORDINGS))
  ? [scriptStage('golden', 'golden', '--', RECORDINGS, '--check-stamp')]
  : [];

export const wholeBuild: Stage = { ...scriptStage('build', 'build'), book: 'builds' };

export const smallBuild: Stage = {
  name: 'small build',
  book: 'builds',
  async run(shell) {
    const ONE_POD_PAGES = `^(${smallBookPages.join('|')})index.html`;
    const command = ['npm', 'run', '--silent', 'build', '--', '--outDir', SMALL_BOOK];
    const { succeeded } = await shell(command, { environment: { ONE_POD_PAGES } });
    return singleCheckOutcome(succeeded, 'npm run build');
  },
};

/** Where the runner of this stage writes its report. */
const reportOf = (name: string): string =>
  resolve(REPORTS, `${name.toLowerCase().replace(/\W+/g, '-')}.json`);

/** Returns the command that repeats a shuffled run in the same order, or undefined if it isn't shuffled. */
function buildSameOrderCommand(script: string, args: readonly string[]): string | undefined {
  if (!args.some((arg) => /^--(?:sequence\.)?shuffle/.test(arg))) return undefined;
  const typed = args.map((arg) => (/^[\w./:=-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`));
  return `npm run ${script} -- ${typed.join(' ')}`;
}

/** Runs Vitest with these arguments. `isAskedFor` says which tests they select. */
export function nodeTests(name: string, args: readonly string[], isAskedFor?: TestFilter): Stage {
  return {
    name,
    async run(shell) {
      const report = reportOf(name);
      const reporterPath = resolve(root, 'scripts/testing/vitest-reporter.ts');
      const reporters = [`--reporter=${reporterPath}`, '--reporter=json', `--outputFile.json=${report}`];
      const { succeeded, output } = await shell(['vitest', 'run', ...reporters, ...args], { isLive: true });
      const outcome = vitestOutcome(succeeded, readReport(report), isAskedFor, output);
      return { ...outcome, sameOrderCommand: buildSameOrderCommand('test:engine', args) };
    },
  };
}

/** Runs Playwright with these arguments, on the book in `folder`. */
export function browserTests(name: string, args: readonly string[], folder = 'dist'): Stage {
  return {
    name,
    book: 'needs',
    async run(shell) {
      const report = reportOf(name);
      const reporters = ['failures', 'json', resolve(root, 'scripts/testing/playwright-reporter.ts')];
      const environment = { SITE_FOLDER: folder, PLAYWRIGHT_JSON_OUTPUT_FILE: report };
      const command = ['playwright', 'test', `--reporter=${reporters.join()}`, ...args];
      const { succeeded } = await shell(command, { environment, isLive: true });
      return {
        ...playwrightOutcome(succeeded, readReport(report)),
        sameOrderCommand: buildSameOrderCommand('test:site', args),
      };
    },
  };
}

const HOW_TO_GET_A_BROWSER =
  'The browser tests need Chromium or Google Chrome. Run `npx playwright install chromium`, or set CHROMIUM to the path of one.';

/** Stands in for the browser tests on a machine without a browser. */
export function withoutBrowser({ isFailure }: { isFailure: boolean }): Stage {
  const outcome = isFailure ? { failed: 1 } : { skipped: 1 };
  return {
    name: 'browser',
    run: async () => ({ ...emptyOutcome, ...outcome, notes: [HOW_TO_GET_A_BROWSER] }),
  };
}
