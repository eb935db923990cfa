/** How many tests of a stage passed and failed, as its tool's report says, and how to run those that failed. */
import { existsSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';

export interface Counts {
  passed: number;
  failed: number;
  /** Tests that can't run on this machine, such as those for a browser that isn't installed. */
  skipped: number;
  /** Tests that belong to another command, or that `-t` leaves out. Only Vitest reports them. */
  left: number;
}

export interface Outcome extends Counts {
  /** One command for each failure, which runs it alone. */
  again: readonly string[];
  /** What the summary should add. */
  notes: readonly string[];
}

export const root = resolve(import.meta.dirname, '../..');

export const none: Outcome = { passed: 0, failed: 0, skipped: 0, left: 0, again: [], notes: [] };

/** Of a stage that is one check. */
export const oneCheck = (succeeded: boolean, again: string): Outcome =>
  succeeded ? { ...none, passed: 1 } : { ...none, failed: 1, again: [again] };

export const inWords = ({ passed, failed, skipped, left }: Counts): string =>
  [
    `${passed} passed, ${failed} failed`,
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
    ...(left > 0 ? [`${left} left out`] : []),
  ].join(', ');

interface VitestTest {
  status: string;
  fullName: string;
  tags?: string[];
}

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

export function vitestOutcome(
  succeeded: boolean,
  report: VitestReport | undefined,
  isAskedFor: TestFilter = () => true,
): Outcome {
  if (!report) return oneCheck(false, 'npm run test:engine');
  const again = report.testResults.flatMap(({ name, status, assertionResults }) => {
    const alone = `npm test -- ${relative(root, name)}`;
    const failures = assertionResults.filter((result) => result.status === 'failed');
    // A file that failed by itself has no tests that could be counted.
    if (status === 'failed' && failures.length === 0) return [alone];
    return failures.map(({ fullName }) => `${alone} -t ${quoted(fullName)}`);
  });
  const left = report.testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .filter((test) => test.status === 'skipped' && (test.tags?.includes('soak') || !isAskedFor(test))).length;
  return {
    passed: report.numPassedTests,
    skipped: report.numPendingTests + report.numTodoTests - left,
    left,
    notes: [],
    ...failures(again, succeeded, 'npm run test:engine'),
  };
}

interface PlaywrightSuite {
  title: string;
  specs: { file: string; line: number; title: string; tests: { status: string }[] }[];
  suites?: PlaywrightSuite[];
}

interface PlaywrightReport {
  suites: PlaywrightSuite[];
}

export function playwrightOutcome(succeeded: boolean, report: PlaywrightReport | undefined): Outcome {
  const all = 'npm run build && npm run test:site';
  if (!report) return oneCheck(false, all);
  const specs = report.suites.flatMap((suite) => specsOf(suite, []));
  const withStatus = (...wanted: string[]) =>
    specs.filter(({ tests }) => tests.some(({ status }) => wanted.includes(status)));
  const again = withStatus('unexpected', 'flaky').map(
    ({ file, line, title }) => `npm test -- tests/e2e/${file}:${line} -t ${quoted(title)}`,
  );
  return {
    passed: withStatus('expected').length,
    skipped: withStatus('skipped').length,
    left: 0,
    notes: withStatus('flaky').map(
      ({ file, line, title }) =>
        `Only passed on a retry, which counts as a failure: ${file}:${line} ${title}`,
    ),
    ...failures(again, succeeded, all),
  };
}

/** A run can fail without a failed test: a file that can't be loaded, a server that doesn't start, a rejection. */
function failures(again: readonly string[], succeeded: boolean, all: string) {
  const commands = again.length === 0 && !succeeded ? [all] : again;
  return { failed: commands.length, again: commands };
}

/** A suite is a file or a `describe`; a test is found by the titles of the latter and its own. */
function specsOf(
  { specs, suites = [] }: PlaywrightSuite,
  titles: readonly string[],
): PlaywrightSuite['specs'] {
  return [
    ...specs.map((spec) => ({ ...spec, title: [...titles, spec.title].join(' ') })),
    ...suites.flatMap((suite) => specsOf(suite, [...titles, suite.title])),
  ];
}

/** A test's name as the regular expression that -t and -g take, quoted for a shell. */
function quoted(name: string): string {
  return `'${name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replaceAll("'", '.')}'`;
}

export function readReport<Report>(file: string): Report | undefined {
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Report) : undefined;
}
