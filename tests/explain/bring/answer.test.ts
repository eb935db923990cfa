/** Tests the answer on Part 2's first page, on real runs of both clusters. */
import { describe, expect, test } from 'vitest';
import { buildAnswer, buildExcuse, type ClusterAnswer } from '../../../src/explain/bring/answer.ts';
import { compareClusters, type ProgramRun } from '../../../src/explain/bring/compare-clusters.ts';
import {
  CHAPTER_FILES,
  type ChapterFile,
  type ChapterTask,
  clusterChapters,
} from '../../../src/explain/chapters/chapters.ts';
import { applyEdits, type ChapterFiles } from '../../../src/explain/chapters/files.ts';
import { readLastChapterProgram } from '../../../src/generator/programs/chapter-card.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import type { Program } from '../../../src/runtime/protocol.ts';
import { bookFile, scheduler } from './chapter-files.ts';

const chapters = readLastChapterProgram();
const LOOP = 'while (true);';
const CONTAINER = 'pod.spec.containers[0]';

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

const compare = (files: ChapterFiles) => compareClusters(files, chapters, runProgram);

const format = ({ verdict, sentences }: ClusterAnswer): string =>
  [verdict, ...sentences.map(({ text, quote }) => (quote ? `${text} [${quote}]` : text))].join(' ');

const answerTo = async (files: ChapterFiles): Promise<string> =>
  format(buildAnswer(await compare(files), await compare({})));

const mutating = (line: string): ChapterFiles => ({
  'admission.ts': bookFile('admission.ts').replace('labels };', `$&\n${line}`),
});
const scoring = (score: string, filter?: string): ChapterFiles => ({
  'scheduler.ts': scheduler(score, '', filter),
});
const scheduling = (line: string): ChapterFiles => ({
  'scheduler.ts': bookFile('scheduler.ts').replace('continue;', `$&\n${line}`),
});

function solve(tasks: readonly ChapterTask[]): ChapterFiles {
  const editsOf = (name: ChapterFile) => tasks.flatMap(({ file, edits }) => (file === name ? edits : []));
  return Object.fromEntries(CHAPTER_FILES.map((name) => [name, applyEdits(bookFile(name), editsOf(name))]));
}

const PIN_REDIS = mutating("if (pod.metadata.labels.team === 'data') pod.spec.nodeName = 'node-3';");
const FREEZE_WEB = scheduling("if (pod.metadata.labels.team === 'web') continue;");
const PREFER_SSD = {
  nodeAffinity: {
    preferredDuringSchedulingIgnoredDuringExecution: [
      { weight: 1, preference: { matchExpressions: [{ key: 'disk', operator: 'In', values: ['ssd'] }] } },
    ],
  },
};
const YES_ADMISSION = 'Yes, your `admission.ts` gets its way here, too.';
const YES_SCHEDULER = 'Yes, your `scheduler.ts` gets its way here, too.';

test.each<ChapterFiles>([{}, { 'sync.ts': `${bookFile('sync.ts')}\nconsole.log(1);` }])(
  'without edits to the two files, the answer is one line about the book’s (%#)',
  async (files) => {
    expect(await answerTo(files)).toBe('Yes. With the book’s files, nginx and redis run on node-1.');
  },
);

test('with each chapter’s warm-up, the answer is yes, and names the files that stay behind', async () => {
  expect(await answerTo(solve(clusterChapters.map(({ warmUp }) => warmUp)))).toBe(
    'Yes, your files get their way here, too. nginx runs on node-1, and redis runs on node-2. Your `admission.ts` gave nginx the label `team=web`, and your `scheduler.ts` chose where to put nginx and redis. Your changes to `run.ts`, `sync.ts` and `report.ts` don’t come along, because this cluster has its own code for that.',
  );
});

test('with all tasks done, nginx joins the data team on node-2', async () => {
  expect(await answerTo(solve(clusterChapters.flatMap(({ tasks }) => tasks)))).toContain(
    'Yes, your files get their way here, too. nginx and redis run on node-2. Your `admission.ts` gave nginx the label `team=data`,',
  );
});

test.each<[string, ChapterFiles, string]>([
  [
    'rejects nginx',
    mutating("if (pod.metadata.name === 'nginx') throw new Status('Forbidden', 'not today');"),
    'nginx is rejected, and redis runs on node-1. Your `admission.ts` rejected nginx, and the book’s `scheduler.ts` chose where to put redis. [not today]',
  ],
  [
    'rejects every Pod',
    mutating("throw new Status('Forbidden', 'closed');"),
    'nginx and redis are rejected. Your `admission.ts` rejected nginx and redis. [closed]',
  ],
  [
    'sets an invalid label',
    mutating('pod.metadata.labels.n = 1;'),
    'nginx and redis are rejected. Your `admission.ts` gave nginx and redis the label `n=1`, and the API server refused nginx and redis.',
  ],
  [
    'picks redis’s node',
    PIN_REDIS,
    'nginx runs on node-1, and redis runs on node-3. Your `admission.ts` gave redis the field `nodeName: node-3`, so redis skipped the scheduler.',
  ],
  [
    'gives both Pods one name',
    mutating("pod.metadata.name = 'redis';"),
    'redis runs on node-1, and redis is rejected.',
  ],
  [
    'sets a quantity that the API server rewrites',
    mutating(`${CONTAINER}.resources = { requests: { cpu: '0.5' } };`),
    'nginx and redis run on node-1. Your `admission.ts` gave nginx and redis the field `resources.requests.cpu: 0.5`,',
  ],
  [
    'sets fields to their defaults',
    mutating(`${CONTAINER}.imagePullPolicy = 'Always'; pod.spec.hostNetwork = false;`),
    'nginx and redis run on node-1.',
  ],
  [
    'adds to a list that has default items',
    mutating("pod.spec.tolerations = [...(pod.spec.tolerations ?? []), { key: 'a', operator: 'Exists' }];"),
    'nginx and redis run on node-1. Your `admission.ts` gave nginx and redis the field `tolerations[2].key: a`',
  ],
  [
    'sets a default for a field that Kubernetes sends empty',
    mutating(`${CONTAINER}.resources ??= { limits: { memory: '1Gi' } };`),
    'nginx and redis run on node-1. Your `admission.ts` gave nginx and redis the field `resources.limits.memory: 1Gi`,',
  ],
  [
    'puts a container first',
    mutating("pod.spec.containers.unshift({ name: 'cache', image: 'redis' });"),
    'nginx runs on node-1 with 2 containers, and redis goes to node-1. Your `admission.ts` gave nginx and redis the new first container `cache`,',
  ],
  [
    'removes a label',
    mutating('delete pod.metadata.labels.run;'),
    'nginx and redis run on node-1. Your `admission.ts` removed `metadata.labels.run` from nginx,',
  ],
])('the answer is yes if admission.ts %s', async (_, files, expected) => {
  expect(await answerTo(files)).toContain(`${YES_ADMISSION} ${expected}`);
});

test.each<[string, ChapterFiles, string, string]>([
  [
    'rules out every node',
    scoring('1', 'false'),
    'nginx and redis stay Pending.',
    'your `scheduler.ts` ruled out every node for nginx and redis.',
  ],
  [
    'only leaves the tainted node',
    scoring('1', "node.labels.disk === 'hdd'"),
    'nginx and redis run on node-3.',
    'your `scheduler.ts` chose where to put nginx and redis.',
  ],
  [
    'has no favorite',
    scoring('7'),
    'nginx and redis run on node-1.',
    'the scheduler’s own plugins happened to decide the same for nginx and redis.',
  ],
  [
    'has a harmless edit in schedule',
    scheduling('console.log(pod);'),
    'nginx and redis run on node-1.',
    'your `scheduler.ts` chose where to put nginx and redis. Your changes to `schedule` don’t come along, because this cluster has its own code for that.',
  ],
])('the answer is yes if scheduler.ts %s', async (_, files, fates, why) => {
  expect(await answerTo(files)).toBe(
    `${YES_SCHEDULER} ${fates} The book’s \`admission.ts\` gave nginx the label \`team=web\`, and ${why}`,
  );
});

test.each<[string, ChapterFiles, string]>([
  [
    'the score is outvoted',
    scoring("10 * node.room + (node.labels.disk === 'hdd' ? 50 : 0)"),
    'nginx and redis run on node-1. On the full cluster, nginx goes to node-1 instead of node-3. Your `score` is outvoted, because node-3 has a taint',
  ],
  [
    'a tie is broken differently',
    { ...scoring('7'), ...mutating(`pod.spec.affinity = ${JSON.stringify(PREFER_SSD)};`) },
    'nginx goes to node-2 instead of node-1. Your `score` gives both nodes the same points',
  ],
  [
    'filter sees the taint',
    scoring("node.name === 'node-3' ? 9 : 1", 'node.taints.length === 0'),
    'nginx and redis run on node-1. On the full cluster, nginx goes to node-1 instead of node-3. Your `filter` or `score` gives other results',
  ],
  [
    'schedule holds nginx back',
    { ...PIN_REDIS, ...FREEZE_WEB },
    'nginx runs on node-1, and redis runs on node-3. On the full cluster, nginx goes to node-1 instead of staying Pending. Your `schedule` decides that, and the full scheduler only calls your `filter` and `score`. Your `admission.ts` gave redis the field `nodeName: node-3`.',
  ],
  [
    'a built-in filter leaves no node',
    mutating("pod.spec.nodeSelector = { disk: 'tape' };"),
    'nginx and redis stay Pending. On the full cluster, nginx stays Pending. The nodes don’t match the Pod’s node selector or node affinity. The same goes for redis. [0/3 nodes are available',
  ],
  [
    'redis needs more CPU than node-1 has left',
    mutating(`${CONTAINER}.resources = { requests: { cpu: '1.5' } };`),
    'redis runs on node-3. On the full cluster, redis goes to node-3 instead of node-1. node-1 doesn’t have enough CPU.',
  ],
  [
    'the Pods ask for another scheduler',
    mutating("pod.spec.schedulerName = 'mine';"),
    'scheduler `mine`, which isn’t running. The same goes for redis. Your `admission.ts` gave nginx and redis the field `schedulerName: mine`.',
  ],
  [
    'only this API server refuses the Pods',
    mutating("pod.spec.priorityClassName = 'high';"),
    'nginx is rejected. The same goes for redis. [pods "nginx" is forbidden: no PriorityClass',
  ],
  [
    'a default value makes admission.ts reject the Pods',
    mutating("if (pod.spec.tolerations) throw new Status('Forbidden', 'no tolerations');"),
    'nginx and redis are rejected. On the full cluster, nginx is rejected. Kubernetes fills in its defaults before your `admission.ts` sees the Pod. The same goes for redis. [no tolerations]',
  ],
  [
    'a default value makes admission.ts accept the Pods',
    mutating("if (!pod.spec.restartPolicy) throw new Status('Forbidden', 'set a policy');"),
    'nginx and redis run on node-1. On the full cluster, nginx gets in.',
  ],
  [
    'a default value prevents a change',
    mutating(`${CONTAINER}.imagePullPolicy ??= 'IfNotPresent';`),
    'nginx is stored with `imagePullPolicy: Always`. Kubernetes fills in its defaults',
  ],
  [
    'a default value causes a change',
    mutating("if (pod.spec.dnsPolicy) pod.metadata.labels.dns = 'yes';"),
    'nginx is stored with the label `dns=yes`. Kubernetes fills in its defaults',
  ],
  [
    'a file only works in the chapters',
    scoring('pickNode.length'),
    'Your `scheduler.ts` works in the chapters, but not here, so the book’s ran instead. [It needs pickNode',
  ],
])('the answer is “Not quite” if %s', async (_, files, expected) => {
  const answer = await answerTo(files);
  expect(answer).toMatch(/^Not quite\. /);
  expect(answer).toContain(expected);
});

test.each([
  [`${CONTAINER}.image = 'ngnix';`, 'node-1', 'can’t start, because the kubelet can’t get `ngnix`.'],
  ["pod.spec.nodeName = 'node-9';", 'node-9', 'can’t start, because there’s no node-9.'],
  [
    `${CONTAINER}.command = ['false'];`,
    'node-1',
    'can’t stay up, because the container `nginx` exits with code 1.',
  ],
  [
    `${CONTAINER}.readinessProbe = { httpGet: { port: 81 } };`,
    'node-1',
    'starts, but doesn’t get ready. Its readiness probe finds nothing on its port.',
  ],
])('a Pod that doesn’t get ready has a sentence of its own: %s', async (line, node, problem) => {
  const answer = await answerTo(mutating(line));
  expect(answer).toContain(`${YES_ADMISSION} nginx and redis go to ${node}.`);
  expect(answer).toContain(`. On the full cluster, nginx ${problem}`);
});

describe('a broken file is named, and the book’s runs instead', () => {
  test.each([
    ['throws', "throw new Error('no miners');", '[Error: no miners]'],
    ['doesn’t compile', 'const = 1;', 'SyntaxError'],
    ['lacks a bracket', 'if (true) {', 'never closed'],
    ['never ends', LOOP, 'endless loop'],
  ])('if admission.ts %s', async (_, line, problem) => {
    const answer = await answerTo({ ...mutating(line), ...scoring('-node.room') });
    expect(answer).toContain(
      'We can’t tell yet. Your `admission.ts` has an error, so the book’s ran instead.',
    );
    expect(answer).toContain(problem);
    expect(answer).toContain('nginx and redis run on node-2.');
  });

  test.each([
    ['score throws', scoring('node.disk.length'), '[TypeError: Cannot read'],
    ['score returns no number', scoring('undefined'), 'must be a number'],
    ['schedule throws', scheduling('missing();'), '[ReferenceError: missing is not defined]'],
  ])('if %s', async (_, files, problem) => {
    const answer = await answerTo({ ...mutating("pod.metadata.labels.tier = 'gold';"), ...files });
    expect(answer).toContain('We can’t tell yet. Your `scheduler.ts` has an error');
    expect(answer).toContain(problem);
    expect(answer).toContain(
      'Your `admission.ts` gave nginx and redis the label `tier=gold`, and the book’s `scheduler.ts`',
    );
  });
});

test('files that wait for Run get neither a yes nor a no', async () => {
  expect(format(buildExcuse('waiting', await compare({})))).toBe(
    'We can’t tell yet. Your files have code from a link, a handout or a file, so they wait until you press Run. With the book’s files, nginx and redis run on node-1.',
  );
});

test('a sandbox that doesn’t start isn’t blamed on a file', async () => {
  const error = { name: 'Error', message: 'No sandbox', failure: { reason: 'timeout' } } as const;
  const fail = async (): Promise<ProgramRun> => ({
    events: [],
    untraced: [],
    outputs: [{ kind: 'error', error }],
  });
  await expect(compareClusters(scoring('1'), chapters, fail)).rejects.toMatchObject({
    failure: error.failure,
  });
});
