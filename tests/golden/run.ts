/**
 * Holds the engine to recordings of the real 1.36.4.
 *
 *     npm run golden -- FOLDER [--topic X] [--case Y] [--stamp | --check-stamp]
 *
 * Takes any folder of a form that one of the adapters knows, prints `equal N of M` a topic and as its last line for
 * all, shows the first difference of each case that is not equal, and exits 0 only if all are. `--stamp` writes which
 * trace events the equal cases confirm into src/engine/trace/generated/recorded-events.ts and the cases into recorded-cases.ts.
 *
 * An `exceptions.json` beside recordings names cases that differ, with the reason. They don't count, and one that's
 * equal after all has to leave the list. Cases that only differ where we use our own words are listed (own-words.ts).
 */
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { type Adapter, type Comparison, type GoldenCase, NotRecorded } from './adapter.ts';
import { adapters } from './adapters/index.ts';
import { firstDifference, printDifference } from './difference.ts';
import { factsOf, ownWords } from './own-words.ts';
import { readRecording } from './read-recording.ts';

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

/** Why a case differs, by topic and name. */
const exceptions = new Map<string, string>();
let excepted = 0;
/** The cases whose facts are equal, by the reason why their words differ. */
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
    const content = parsed(file);
    if (!hasExceptions(content)) continue;
    for (const { reason, cases } of content.exceptions)
      for (const name of cases) exceptions.set(name, reason);
  }
  for (const file of recordingFiles(folder)) {
    const content = parsed(file);
    const adapter = adapters.find((candidate: Adapter) => candidate.reads(content));
    if (!adapter) {
      if (!hasExceptions(content)) unread.push(relative(folder, file));
      continue;
    }
    for (const golden of adapter.cases(content, file)) {
      if (options.topic && golden.topic !== options.topic) continue;
      if (options.case && golden.name !== options.case) continue;
      await judge(golden, file);
    }
  }
}

let equal = 0;
let all = 0;
for (const [topic, tally] of tallies) {
  console.log(`${topic}: equal ${tally.equal} of ${tally.all}${seedsInWords(tally)}`);
  equal += tally.equal;
  all += tally.all;
}
if (histories.all > 0) console.log(`history (counted apart): equal ${histories.equal} of ${histories.all}`);
const stamps = Object.entries(stamp()).map(
  ([name, text]) => [new URL(`../../src/engine/trace/generated/${name}`, import.meta.url), text] as const,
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

async function judge(golden: GoldenCase, file: string): Promise<void> {
  let failure: string | undefined;
  try {
    const { expected, actual, confirms, seeds } = await golden.compare();
    if (seeds) tallyOf(golden.topic).seeds = seeds;
    const exact = firstDifference(expected, actual);
    const words = exact && ownWords.find((each) => firstDifference(expected, factsOf(expected, each)));
    const difference = words ? firstDifference(factsOf(expected, words), factsOf(actual, words)) : exact;
    if (words && !difference)
      reworded.set(words.reason, [...(reworded.get(words.reason) ?? []), `${golden.topic}/${golden.name}`]);
    if (difference) failure = printDifference(difference);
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

function seedsInWords({ seeds }: Tally): string {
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

function parsed(file: string): unknown {
  try {
    return readRecording(file);
  } catch (error) {
    return cannotRead(file, error);
  }
}

function cannotRead(path: string, error: unknown): never {
  console.error(`Couldn't read ${path}: ${error instanceof Error ? error.message : error}`);
  process.exit(2);
}

/** A folder's JSON and YAML files, below it too, in a fixed order; or the file itself. */
function recordingFiles(path: string): string[] {
  if (!existsSync(path)) cannotRead(path, 'no such file or folder');
  if (statSync(path).isFile()) return [path];
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(json|yaml)$/.test(name))
    .sort()
    .map((name) => join(path, name));
}

/**
 * The stamp's files: the events that are confirmed, which every run needs, and for each the cases that confirm it, of
 * as many topics as there is room for, which are shown when somebody asks.
 */
function stamp(): Record<string, string> {
  const events = [...confirmed].sort(([a], [b]) => (a < b ? -1 : 1));
  const by = '/** Written by `npm run golden -- FOLDER --stamp`; do not edit.';
  return {
    'recorded-events.ts': [
      `${by} */`,
      'export const recordedEvents: readonly string[] = [',
      ...events.map(([event]) => `  ${JSON.stringify(event)},`),
      '];',
      '',
    ].join('\n'),
    'recorded-cases.ts': [
      `${by} At most ${CASES_SHOWN} cases are named for each. */`,
      'export const recordedCases: Readonly<Record<string, readonly string[]>> = {',
      ...events.map(([event, cases]) => `  ${JSON.stringify(event)}: ${JSON.stringify(chosen(cases))},`),
      '};',
      '',
    ].join('\n'),
  };
}

function chosen(cases: ReadonlySet<string>): string[] {
  const topics = new Map<string, string>();
  for (const name of [...cases].sort()) {
    const topic = name.slice(0, name.indexOf('/'));
    if (!topics.has(topic)) topics.set(topic, name);
  }
  return [...topics.values()].slice(0, CASES_SHOWN);
}
