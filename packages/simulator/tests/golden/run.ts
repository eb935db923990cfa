/**
 * Compares the engine with recordings of a real Kubernetes 1.36.4.
 *
 *     npm run golden -- FOLDER [--topic X] [--case Y] [--stamp | --check-stamp]
 *
 * Reads every recording whose format has an adapter. Prints the first difference of each failing case, and
 * then `equal N of M` for each topic and in total. Exits with 0 only if all cases are equal.
 *
 * `--stamp` writes the trace events that the equal cases confirm to recorded-events.ts, and example cases to
 * recorded-cases.ts, both in src/trace/generated. `--check-stamp` fails if those files are outdated.
 *
 * An `exceptions.json` next to the recordings lists cases that are known to differ, with the reason. They
 * aren't counted, but they fail if they become equal. Cases that differ only in wording pass, and are listed
 * (see wording-differences.ts).
 */
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { type Adapter, type Comparison, type GoldenCase, NotRecorded } from './adapter.ts';
import { adapters } from './adapters/index.ts';
import { firstDifference, formatDifference } from './difference.ts';
import { readRecording } from './read-recording.ts';
import { factsOf, wordingDifferences } from './wording-differences.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    topic: { type: 'string' },
    case: { type: 'string' },
    stamp: { type: 'boolean', default: false },
    'check-stamp': { type: 'boolean', default: false },
  },
});

const folders = positionals;
if (folders.length === 0) {
  console.error('name a folder of recordings: npm run golden -- FOLDER [--topic X] [--case Y] [--stamp]');
  process.exit(2);
}

const CASES_SHOWN = 3;

interface Tally {
  equal: number;
  all: number;
  seeds?: Comparison['seeds'];
}

const tallies = new Map<string, Tally>();
const histories: Tally = { equal: 0, all: 0 };
const confirmed = new Map<string, Set<string>>();

/** The reason for each known difference in exceptions.json, keyed by `topic/name`. */
const exceptions = new Map<string, string>();
let excepted = 0;
/** The cases that differ only in wording, grouped by the reason. */
const reworded = new Map<string, string[]>();
const unread: string[] = [];

interface ExceptionsFile {
  readonly exceptions: readonly { readonly reason: string; readonly cases: readonly string[] }[];
}

const hasExceptions = (content: unknown): content is ExceptionsFile =>
  typeof content === 'object' && content !== null && 'exceptions' in content;

for (const folder of folders) {
  for (const file of recordingFiles(folder)) {
    if (!file.endsWith('exceptions.json')) continue;
    const content = readOrExit(file);
    if (!hasExceptions(content)) continue;
    for (const { reason, cases } of content.exceptions)
      for (const name of cases) exceptions.set(name, reason);
  }
  for (const file of recordingFiles(folder)) {
    const content = readOrExit(file);
    const adapter = adapters.find((candidate: Adapter) => candidate.reads(content));
    if (!adapter) {
      if (!hasExceptions(content)) unread.push(relative(folder, file));
      continue;
    }
    for (const golden of adapter.cases(content, file)) {
      if (options.topic && golden.topic !== options.topic) continue;
      if (options.case && golden.name !== options.case) continue;
      await checkCase(golden, file);
    }
  }
}

let equal = 0;
let all = 0;
for (const [topic, tally] of tallies) {
  console.log(`${topic}: equal ${tally.equal} of ${tally.all}${formatSeeds(tally)}`);
  equal += tally.equal;
  all += tally.all;
}
if (histories.all > 0) console.log(`history (counted apart): equal ${histories.equal} of ${histories.all}`);
const stamps = Object.entries(generateStampFiles()).map(
  ([name, text]) => [new URL(`../../src/trace/generated/${name}`, import.meta.url), text] as const,
);
if (options.stamp) for (const [file, text] of stamps) writeFileSync(file, text);
const outdated = options['check-stamp'] && stamps.some(([file, text]) => readFileSync(file, 'utf8') !== text);
if (outdated)
  console.error(
    `the stamp is not what these recordings confirm: npm run golden -- ${folders.join(' ')} --stamp`,
  );
if (all === 0) console.error(`no recordings of a known form under ${folders.join(', ')}`);
if (unread.length > 0) console.log(`files without cases in a known format: ${unread.join(', ')}`);
for (const [reason, names] of reworded) console.log(`${reason}: ${names.join(', ')}`);
if (excepted > 0) console.log(`${excepted} others differ for a reason (exceptions.json)`);
console.log(`equal ${equal} of ${all}`);
process.exit(all > 0 && equal === all && !outdated ? 0 : 1);

async function checkCase(golden: GoldenCase, file: string): Promise<void> {
  let failure: string | undefined;
  try {
    const { expected, actual, confirms, seeds } = await golden.compare();
    if (seeds) tallyOf(golden.topic).seeds = seeds;
    const exact = firstDifference(expected, actual);
    const wording =
      exact && wordingDifferences.find((each) => firstDifference(expected, factsOf(expected, each)));
    const difference = wording
      ? firstDifference(factsOf(expected, wording), factsOf(actual, wording))
      : exact;
    if (wording && !difference)
      reworded.set(wording.reason, [
        ...(reworded.get(wording.reason) ?? []),
        `${golden.topic}/${golden.name}`,
      ]);
    if (difference) failure = formatDifference(difference);
    else for (const event of confirms ?? []) confirm(event, `${golden.topic}/${golden.name}`);
  } catch (error) {
    if (error instanceof NotRecorded)
      failure = '    It has no answer yet. Record it with npm run record -- FILE --write FOLDER.';
    else failure = `    the engine failed: ${error instanceof Error ? error.stack : String(error)}`;
  }
  const reason = exceptions.get(`${golden.topic}/${golden.name}`);
  if (reason !== undefined && failure) {
    excepted++;
    return;
  }
  if (reason !== undefined) failure = `    equal, so it's no exception: ${reason}`;
  const tally = golden.history ? histories : tallyOf(golden.topic);
  tally.all++;
  if (!failure) tally.equal++;
  else {
    console.log(`${golden.topic} / ${golden.name}${golden.history ? ` (history: ${golden.history})` : ''}`);
    console.log(failure);
    console.log(
      `    alone: npm run golden -- ${relative('.', file)} --topic ${golden.topic} --case ${golden.name}`,
    );
  }
}

function formatSeeds({ seeds }: Tally): string {
  if (!seeds) return '';
  if (!seeds.matched) return ` (the closest of ${seeds.tried} seeds)`;
  return ` (needed ${seeds.tried} ${seeds.tried === 1 ? 'seed' : 'seeds'})`;
}

function tallyOf(topic: string): Tally {
  let tally = tallies.get(topic);
  if (!tally) tallies.set(topic, (tally = { equal: 0, all: 0 }));
  return tally;
}

function confirm(event: string, golden: string): void {
  const cases = confirmed.get(event) ?? new Set();
  confirmed.set(event, cases.add(golden));
}

function readOrExit(file: string): unknown {
  try {
    return readRecording(file);
  } catch (error) {
    return exitWithReadError(file, error);
  }
}

function exitWithReadError(path: string, error: unknown): never {
  console.error(`Couldn't read ${path}: ${error instanceof Error ? error.message : error}`);
  process.exit(2);
}

/**
 * Lists a folder's JSON and YAML files recursively, in sorted order. If `path` is a file, lists only that.
 */
function recordingFiles(path: string): string[] {
  if (!existsSync(path)) exitWithReadError(path, 'no such file or folder');
  if (statSync(path).isFile()) return [path];
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(json|yaml)$/.test(name))
    .sort()
    .map((name) => join(path, name));
}

/**
 * Generates the files for `--stamp`, keyed by name. There are two, because every run of the engine needs the
 * confirmed events, while the cases that confirm them are only shown on request.
 */
function generateStampFiles(): Record<string, string> {
  const events = [...confirmed].sort(([a], [b]) => (a < b ? -1 : 1));
  const header = '/** Written by `npm run golden -- FOLDER --stamp`; do not edit.';
  return {
    'recorded-events.ts': [
      `${header} */`,
      'export const recordedEvents: readonly string[] = [',
      ...events.map(([event]) => `  ${JSON.stringify(event)},`),
      '];',
      '',
    ].join('\n'),
    'recorded-cases.ts': [
      `${header} At most ${CASES_SHOWN} cases are named for each. */`,
      'export const recordedCases: Readonly<Record<string, readonly string[]>> = {',
      ...events.map(
        ([event, cases]) => `  ${JSON.stringify(event)}: ${JSON.stringify(pickExampleCases(cases))},`,
      ),
      '};',
      '',
    ].join('\n'),
  };
}

/** Picks up to `CASES_SHOWN` cases, each from a different topic. */
function pickExampleCases(cases: ReadonlySet<string>): string[] {
  const topics = new Map<string, string>();
  for (const name of [...cases].sort()) {
    const topic = name.slice(0, name.indexOf('/'));
    if (!topics.has(topic)) topics.set(topic, name);
  }
  return [...topics.values()].slice(0, CASES_SHOWN);
}
