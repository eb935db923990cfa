/** Tests what the prologue says about the reader's two files, on real runs of the engine. */
import { describe, expect, test } from 'vitest';
import {
  choosePodToShow,
  describeAdmission,
  describeBookPlacement,
  describeFates,
  describeScheduling,
  explainBricks,
} from '../../../src/explain/bring/describe-outcome.ts';
import {
  type BringableFiles,
  buildFullClusterProgram,
  type ProgramRun,
  runOnFullCluster,
} from '../../../src/explain/bring/full-cluster.ts';
import { type PodOutcome, readPodOutcomes } from '../../../src/explain/bring/pod-outcome.ts';
import { applyEdits } from '../../../src/explain/chapters/files.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import type { Program } from '../../../src/runtime/protocol.ts';
import { runChapterWithErrors, warmUpEdits } from '../../compact/run-chapter.ts';
import { bookFile, scheduler } from './chapter-files.ts';

const book: BringableFiles = {
  'admission.ts': bookFile('admission.ts'),
  'scheduler.ts': bookFile('scheduler.ts'),
};
const warmUp = applyEdits(book['scheduler.ts'], warmUpEdits['scheduler.ts']);
const mutating = (line: string): string => book['admission.ts'].replace('labels };', `$&\n${line}`);
const LOOP = 'while (true);';

/** Runs a program in a thread, and reports an error that ends it as the sandbox does. */
async function runProgram(program: Program): Promise<ProgramRun> {
  const loops = Object.values(program.files).some((code) => code.includes(LOOP));
  try {
    const { trace, untraced, outputs } = await runAtBuild(program.entry, {
      program,
      ...(loops && { timeoutMs: 2_000 }),
    });
    return { events: trace, untraced, outputs };
  } catch (thrown) {
    const { name, message } = thrown as Error;
    const error = { name, message, ...(message.includes('does not end') && { longerMs: 1 }) };
    return { events: [], untraced: [], outputs: [{ kind: 'error', error }] };
  }
}

async function describeRun(edited: Partial<BringableFiles>) {
  const bookPods = readPodOutcomes(await runProgram(buildFullClusterProgram(book, book)));
  const { used, broken, run } = await runOnFullCluster({ ...book, ...edited }, book, runProgram);
  const pods = run ? readPodOutcomes(run) : bookPods;
  const shown = choosePodToShow(pods, bookPods);
  const pod = pods[shown] as PodOutcome;
  return {
    used,
    broken,
    pods,
    fates: describeFates(pods),
    admission: describeAdmission(pods),
    scheduling: describeScheduling(pod),
    inBook: describeBookPlacement(pod, bookPods[shown]),
    bricks: explainBricks(pod, 'Yours'),
  };
}

test('without edits, both Pods run on node-1, as in chapter 3', async () => {
  expect(await describeRun({})).toMatchObject({
    used: [],
    fates: 'nginx and redis run on node-1.',
    admission: 'labeled nginx team=web. It let redis in unchanged.',
    scheduling: 'gave node-1 the most points for nginx: 50, against node-3’s 30.',
    inBook: '',
  });
});

test('chapter 3’s warm-up moves redis to node-2, and the sentences say why', async () => {
  expect(await describeRun({ 'scheduler.ts': warmUp })).toMatchObject({
    used: ['scheduler.ts'],
    fates: 'nginx runs on node-1, and redis on node-2.',
    scheduling: 'gave node-2 the most points for redis: 70, against node-1’s 40.',
    inBook: 'With the book’s files, node-2 got 20, and redis went to node-1.',
    bricks: expect.stringMatching(
      /gives them 100, 50 and 0\. .*node-2’s 70 became 300\. .*A taint is .* node-3 has one, so it misses 300 points\.$/,
    ),
  });
});

test('score returns the same points as in chapter 3', async () => {
  const { pods } = await describeRun({ 'scheduler.ts': warmUp });
  const { log } = await runChapterWithErrors(3, { edits: { 'scheduler.ts': warmUpEdits['scheduler.ts'] } });
  const inChapter = log.commands
    .flatMap(({ rows }) => rows)
    .flatMap(({ event }) =>
      event?.type === 'scored' ? [event.scores.map(({ node, points }) => [node, points])] : [],
    );
  const here = pods.map(({ placement }) =>
    placement?.scores.map(({ node, returned }) => [node, returned]).sort(),
  );
  expect(here).toEqual(inChapter);
});

test('with the label team=data as well, both Pods go to node-2', async () => {
  const admission = book['admission.ts'].replace("team: 'web'", "team: 'data'");
  expect(await describeRun({ 'admission.ts': admission, 'scheduler.ts': warmUp })).toMatchObject({
    used: ['admission.ts', 'scheduler.ts'],
    fates: 'nginx and redis run on node-2.',
    admission: 'labeled nginx team=data. It let redis in unchanged.',
    scheduling: 'gave node-2 the most points for nginx: 70, against node-1’s 50.',
  });
});

test.each([
  [
    'rejects nginx',
    "if (pod.metadata.name === 'nginx') throw new Status('Forbidden', 'not today');",
    {
      fates: 'nginx is rejected, and redis runs on node-1.',
      admission: 'rejected nginx: “not today”. It let redis in unchanged.',
      scheduling: expect.stringContaining('for redis'),
    },
  ],
  [
    'rejects every Pod',
    "throw new Status('Forbidden', 'closed');",
    { scheduling: 'never saw nginx, which wasn’t stored.', bricks: '' },
  ],
  [
    'makes the Pods invalid',
    "pod.metadata.labels.note = 'two words';",
    {
      admission: expect.stringMatching(/^labeled nginx .*, but the API server refused that Pod: .*two words/),
    },
  ],
  [
    'picks the node',
    "pod.spec.nodeName = 'node-3';",
    { fates: 'nginx and redis run on node-3.', scheduling: 'never saw nginx, which already had a node.' },
  ],
  [
    'asks for a node that doesn’t exist',
    "pod.spec.nodeSelector = { disk: 'tape' };",
    { scheduling: 'didn’t score nginx, because the built-in filters left no node.' },
  ],
  [
    'misspells the image',
    "pod.spec.containers[0].image = 'ngnix';",
    {
      fates: 'nginx fails on node-1, and redis fails on node-1.',
      admission: expect.stringContaining('changed nginx’s spec.containers[0].image.'),
    },
  ],
])('an admission.ts that %s is described', async (_, line, expected) => {
  expect(await describeRun({ 'admission.ts': mutating(line) })).toMatchObject({ broken: [], ...expected });
});

test.each([
  [
    'has no favorite',
    scheduler('7'),
    {
      scheduling: expect.stringMatching(/^gave each node the same points for nginx: 7\. Without a favorite/),
      bricks: expect.stringContaining('equal points became 0'),
    },
  ],
  [
    'rules out every node',
    scheduler('1', '', 'false'),
    {
      fates: 'nginx stays Pending, and redis stays Pending.',
      scheduling: 'ruled out node-1, node-2 and node-3 for nginx. No node was left.',
    },
  ],
  [
    'leaves one node',
    scheduler('1', '', "node.labels.disk === 'hdd'"),
    { scheduling: 'ruled out node-1 and node-2 for nginx. Only node-3 was left, so it needed no points.' },
  ],
  [
    'prefers the tainted node',
    scheduler("10 * node.room + (node.labels.disk === 'hdd' ? 50 : 0)"),
    {
      fates: 'nginx and redis run on node-1.',
      scheduling:
        'gave node-3 the most points for nginx: 80, against node-1’s 50. But here, node-3 has a taint that costs it 300 points, so node-1 won.',
    },
  ],
  [
    'returns fractions',
    scheduler("node.name === 'node-2' ? 0.2 : 0.1"),
    { scheduling: 'gave node-2 the most points for nginx.', bricks: expect.not.stringContaining('’s 0') },
  ],
])('a scheduler.ts that %s is described', async (_, code, expected) => {
  expect(await describeRun({ 'scheduler.ts': code })).toMatchObject({ broken: [], ...expected });
});

describe('a broken file is named, and the book’s runs instead', () => {
  test.each([
    ['throws', "throw new Error('no miners');", 'Error: no miners'],
    ['doesn’t compile', 'const = 1;', 'SyntaxError'],
    ['lacks a bracket', 'if (true) {', 'never closed'],
    ['never ends', LOOP, 'endless loop'],
  ])('if admission.ts %s', async (_, line, problem) => {
    expect(await describeRun({ 'admission.ts': mutating(line), 'scheduler.ts': warmUp })).toMatchObject({
      used: ['scheduler.ts'],
      broken: [{ file: 'admission.ts', problem: expect.stringContaining(problem) }],
      fates: 'nginx runs on node-1, and redis on node-2.',
    });
  });

  test.each([
    ['throws', 'node.disk.length', /^TypeError: Cannot read/],
    ['returns no number', 'undefined', /didn’t return a number/],
  ])('if score %s', async (_, score, problem) => {
    const files = {
      'admission.ts': mutating("pod.metadata.labels.tier = 'gold';"),
      'scheduler.ts': scheduler(score),
    };
    expect(await describeRun(files)).toMatchObject({
      used: ['admission.ts'],
      broken: [{ file: 'scheduler.ts', problem: expect.stringMatching(problem) }],
      fates: 'nginx and redis run on node-1.',
    });
  });
});

test('a sandbox that doesn’t start isn’t blamed on a file', async () => {
  const error = { name: 'Error', message: 'No sandbox', failure: { reason: 'timeout' } } as const;
  const fail = async (): Promise<ProgramRun> => ({
    events: [],
    untraced: [],
    outputs: [{ kind: 'error', error }],
  });
  await expect(runOnFullCluster({ ...book, 'scheduler.ts': warmUp }, book, fail)).rejects.toThrow(
    'No sandbox',
  );
});
