/**
 * Reads Vitest's and Playwright's reports, for one stage of a test run. Counts the results, and builds
 * commands that rerun the failures.
 */
import { existsSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { findKilledTests } from './watchdog.ts';

export interface TestCounts {
  passed: number;
  failed: number;
  /** Tests that can't run on this machine, such as those for a browser that isn't installed. */
  skipped: number;
  /**
   * The number of tests that belong to another test command, or that `-t` excludes. Only Vitest reports it.
   */
  left: number;
}

export interface StageOutcome extends TestCounts {
  /** One command for each failure, which runs it alone. */
  rerunCommands: readonly string[];
  /** Extra lines for the summary. */
  notes: readonly string[];
  /** The command that reruns a shuffled stage in the same order. */
  sameOrderCommand?: string | undefined;
  /** How long each test took. */
  times?: readonly (readonly [file: string, ms: number])[];
}

export const root = resolve(import.meta.dirname, '../..');

export const emptyOutcome: StageOutcome = {
  passed: 0,
  failed: 0,
  skipped: 0,
  left: 0,
  rerunCommands: [],
  notes: [],
};

/** Returns the outcome of a stage that counts as a single test, such as lint. */
export const singleCheckOutcome = (succeeded: boolean, rerunCommand: string): StageOutcome =>
  succeeded ? { ...emptyOutcome, passed: 1 } : { ...emptyOutcome, failed: 1, rerunCommands: [rerunCommand] };

export const formatCounts = ({ passed, failed, skipped, left }: TestCounts): string =>
  [
    `${passed} passed, ${failed} failed`,
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
    ...(left > 0 ? [`${left} left out`] : []),
  ].join(', ');

export function sumOf(all: readonly TestCounts[]): TestCounts {
  const sum = (key: keyof TestCounts): number => all.reduce((total, counts) => total + counts[key], 0);
  return { passed: sum('passed'), failed: sum('failed'), skipped: sum('skipped'), left: 0 };
}

export function slowestFiles(outcomes: readonly StageOutcome[]): string[] {
  const files = new Map<string, number>();
  for (const [file, ms] of outcomes.flatMap(({ times = [] }) => times))
    files.set(file, (files.get(file) ?? 0) + ms);
  const lines = [...files]
    .sort(([, a], [, b]) => b - a)
    .slice(0, 10)
    .map(([file, ms]) => `${(ms / 1000).toFixed(0).padStart(6)} s  ${file}`);
  return lines.length > 0 ? ['The slowest files:', ...lines] : [];
}

interface VitestTest {
  status: string;
  ancestorTitles: string[];
  title: string;
  duration?: number;
  tags?: string[];
}

/** Returns the name that `-t` is matched against. The report's `fullName` lacks the separators. */
export const nameOf = ({ ancestorTitles, title }: VitestTest): string =>
  [...ancestorTitles, title].join(' > ');

export type TestFilter = (test: VitestTest) => boolean;

interface VitestReport {
  numPassedTests: number;
  numPendingTests: number;
  numTodoTests: number;
  testResults: {
    name: string;
    status: string;
    assertionResults: VitestTest[];
  }[];
}

/** Summarizes a Vitest report. Also needs Vitest's `output`, because the report omits hung tests. */
export function vitestOutcome(
  succeeded: boolean,
  report: VitestReport | undefined,
  isAskedFor: TestFilter = () => true,
  output = '',
): StageOutcome {
  if (!report) return singleCheckOutcome(false, 'npm run test:engine');
  const files = report.testResults.map((file) => ({
    ...file,
    name: relative(root, file.name).replaceAll('\\', '/'),
  }));
  const ended = findKilledTests(output);
  const rerunCommands = files.flatMap(({ name, assertionResults }) => {
    const alone = `npm test -- ${name}`;
    const failures = [
      ...assertionResults.filter((result) => result.status === 'failed').map(nameOf),
      ...ended.filter((test) => test.startsWith(`${name} > `)).map((test) => test.slice(`${name} > `.length)),
    ];
    // A file can fail without a failed test. Its status is no help: files that never ran are "failed" too.
    if (failures.length === 0 && (ended.includes(name) || output.includes(`FAIL ${name}`))) return [alone];
    return failures.map((test) => `${alone} -t ${quoteTestName(test)}`);
  });
  const unfinished = files.filter(
    ({ name, status }) => status === 'failed' && !rerunCommands.some((command) => command.includes(name)),
  );
  const left = report.testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter((test) => test.status === 'skipped' && (test.tags?.includes('soak') || !isAskedFor(test))).length;
  return {
    passed: report.numPassedTests,
    skipped: report.numPendingTests + report.numTodoTests - left,
    left,
    notes: [
      ...ended.map((test) => `Never yielded, so its worker was ended: ${test}`),
      ...(unfinished.length > 0 ? [`Files that didn't run to their end: ${unfinished.length}`] : []),
    ],
    times: files.flatMap(({ name, assertionResults }) =>
      assertionResults.map(({ duration = 0 }) => [name, duration] as const),
    ),
    ...countFailures(rerunCommands, succeeded, 'npm run test:engine'),
  };
}

interface PlaywrightSuite {
  title: string;
  specs: {
    file: string;
    line: number;
    title: string;
    tests: { status: string; results: { duration: number }[] }[];
  }[];
  suites?: PlaywrightSuite[];
}

interface PlaywrightReport {
  suites: PlaywrightSuite[];
}

export function playwrightOutcome(succeeded: boolean, report: PlaywrightReport | undefined): StageOutcome {
  const all = 'npm run build && npm run test:site';
  if (!report) return singleCheckOutcome(false, all);
  const specs = report.suites.flatMap((suite) => specsOf(suite, []));
  const withStatus = (...wanted: string[]) =>
    specs.filter(({ tests }) => tests.some(({ status }) => wanted.includes(status)));
  const rerunCommands = withStatus('unexpected', 'flaky').map(
    ({ file, line, title }) => `npm test -- tests/e2e/${file}:${line} -t ${quoteTestName(title)}`,
  );
  return {
    passed: withStatus('expected').length,
    skipped: withStatus('skipped').length,
    left: 0,
    times: report.suites.flatMap((file) =>
      specsOf(file, [])
        .flatMap(({ tests }) => tests.flatMap(({ results }) => results))
        .map(({ duration }) => [`tests/e2e/${file.title}`, duration] as const),
    ),
    notes: withStatus('flaky').map(
      ({ file, line, title }) =>
        `Only passed on a retry, which counts as a failure: ${file}:${line} ${title}`,
    ),
    ...countFailures(rerunCommands, succeeded, all),
  };
}

/**
 * Counts the failures. If a run failed without a failed test (say, a file didn't load), that counts as one
 * failure, and `rerunAll` is the command to repeat it.
 */
function countFailures(rerunCommands: readonly string[], succeeded: boolean, rerunAll: string) {
  const commands = rerunCommands.length === 0 && !succeeded ? [rerunAll] : rerunCommands;
  return { failed: commands.length, rerunCommands: commands };
}

/** Flattens a suite's tests, and prefixes each title with those of its `describe` blocks. */
function specsOf(
  { specs, suites = [] }: PlaywrightSuite,
  titles: readonly string[],
): PlaywrightSuite['specs'] {
  return [
    ...specs.map((spec) => ({ ...spec, title: [...titles, spec.title].join(' ') })),
    ...suites.flatMap((suite) => specsOf(suite, [...titles, suite.title])),
  ];
}

/** Escapes text for use in a regular expression. */
export const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** A test's name as the regular expression that -t and -g take, quoted for a shell. */
const quoteTestName = (name: string): string =>
  `'${escapeRegExp(name).replaceAll("'", '.').replaceAll('\n', '\\n')}'`;

export function readReport<Report>(file: string): Report | undefined {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Report) : undefined;
}
