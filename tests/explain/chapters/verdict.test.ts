import { expect, test } from 'vitest';
import { taskWithId } from '../../../src/explain/chapters/chapters.ts';
import { NGINX } from '../../../src/explain/chapters/definitions/commands.ts';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';
import { describeCommand } from '../../../src/explain/chapters/describe-run.ts';
import { chooseVerdict } from '../../../src/explain/chapters/verdict.ts';
import { chapterNumbered, runEdit } from './run-edit.ts';

const bonus = (points: number): Edit => [
  'return points',
  `if (node.labels.disk + pod.metadata.labels.team === 'ssddata') points += ${points}; return points`,
];
const restartIf = (condition: string): Edit[] => [
  ['{ pod, state }', '{ pod, state, restarts }'],
  ['startContainer(pod);', `startContainer(pod);\n  if (${condition}) runtime.createContainer(pod);`],
];

test.each<[string, number, Edit[], string[], string]>([
  [
    'too small a bonus',
    3,
    [bonus(5)],
    [],
    'redis goes to node-1 with 40 points. node-2, which has the SSD, gets 25.',
  ],
  [
    'a bonus for every team',
    3,
    [['return points', "return points + (node.labels.disk === 'ssd' ? 50 : 0)"]],
    [],
    'nginx gets the SSD, too',
  ],
  [
    'a ban on the Pod’s name',
    2,
    [
      [
        'const { team }',
        "if (pod.metadata.name === 'helper') throw new Status('Forbidden', 'no'); const { team }",
      ],
    ],
    [],
    'we also tried a run with other Pods. There, tool gets in with the image `miner`.',
  ],
  ['another phase', 1, [['spec: {', "status: { phase: 'Failed' }, spec: {"]], [], 'claims to be `Failed`'],
  ['a restart without a crash', 5, restartIf("state === 'exited'"), [], 'hasn’t crashed yet'],
  ['a misspelled state', 5, restartIf("state === 'exit'"), ['crash nginx', 'curl nginx'], 'stays dead'],
])('%s in chapter %i is a near miss', async (_, number, edits, commands, problem) => {
  const { verdict } = await runEdit(number, edits, { commands });
  expect(verdict).toMatchObject({ isDone: false, problem: expect.stringContaining(problem) });
});

test.each<[string, number, Edit, string[]]>([
  ['a nodeName', 1, ['spec: {', "spec: { nodeName: 'node-2',"], []],
  ['a comment about the task', 1, ['// `spec`', '// status? `spec`'], []],
  ['a label that mentions the miner', 2, ['// This is', "pod.metadata.labels.miner = 'no'; //"], []],
  ['the task’s words in code that changes nothing', 3, ['let points', "const ssd = 'ssd'; let points"], []],
  ['a flipped test', 4, ['!isPulled', 'isPulled'], []],
  ['no report', 5, ["state !== 'created'", 'false'], []],
])('%s in chapter %i isn’t an attempt, and gets no hint', async (_, number, edit, commands) => {
  expect((await runEdit(number, [edit], { commands })).verdict).toBeUndefined();
});

test('a task is praised however it’s solved', async () => {
  const penalty: Edit = [
    'return points',
    "return pod.metadata.labels.team === 'data' && node.labels.disk !== 'ssd' ? 0 : points",
  ];
  for (const edit of [bonus(31), penalty])
    expect((await runEdit(3, [edit])).verdict).toEqual({ isDone: true, task: taskWithId('chapter-3') });
});

test.each<[string, number, readonly Edit[], string[]]>([
  [
    'nginx ends up dead',
    5,
    restartIf("state === 'exited' && restarts < 5"),
    ['crash nginx', 'curl nginx', ...Array<string>(5).fill('crash nginx')],
  ],
  ['redis is deleted', 3, [bonus(50)], ['kubectl delete pod redis']],
  ['a call is refused', 3, [bonus(50), ['if (pod.spec.nodeName) continue;', '']], []],
])('a task stays done, but isn’t praised, if %s', async (_, number, edits, commands) => {
  const { done, verdict } = await runEdit(number, edits, { commands });
  expect([done, verdict]).toEqual([[`chapter-${number}`], undefined]);
});

test('an open task’s verdict describes the run on the screen first, and its test run only if that run is right', async () => {
  const { typed } = taskWithId('chapter-2-images');
  const verdictWith = async (edits: readonly Edit[]) =>
    (await runEdit(2, edits, { commands: typed })).verdict;
  expect(await verdictWith(taskWithId('chapter-2').edits)).toEqual({
    isDone: false,
    wasDone: false,
    problem: 'tool gets in with the image `miner:latest`.',
  });
  const rule =
    "if (!'nginx redis'.includes(pod.spec.containers[0].image)) throw new Status('Forbidden', 'no');";
  expect(await verdictWith([['const { team }', `${rule} const { team }`]])).toMatchObject({
    problem: 'we also tried a run with other Pods. There, tool gets in with the image `ngin`.',
    testRun: { log: { fileCount: 2 } },
  });
});

test('a task that was done before gets no hint when a later experiment undoes it', async () => {
  const { log, done, comparison } = await runEdit(3, [bonus(5)]);
  expect(
    chooseVerdict(chapterNumbered(3), { log, done, comparison, doneBefore: ['chapter-3'] }),
  ).toBeUndefined();
});

test('an open task that was done before says what the new code gets wrong', async () => {
  const { id, typed } = taskWithId('chapter-2-images');
  const { log, done } = await runEdit(2, taskWithId('chapter-2').edits, { commands: typed });
  expect(chooseVerdict(chapterNumbered(2), { log, done, doneBefore: [id] })).toEqual({
    isDone: false,
    wasDone: true,
    problem: 'tool gets in with the image `miner:latest`.',
  });
});

test('if nginx takes the SSD from redis, the verdict points at the scheduler', async () => {
  const { verdict } = await runEdit(3, taskWithId('chapter-3-label').edits, {
    file: 'admission.ts',
    others: { 'scheduler.ts': [bonus(35)] },
  });
  expect(verdict).toMatchObject({ problem: expect.stringMatching(/Your word works, but `scheduler.ts`/) });
});

test('a recreated Pod’s leftover gets explained, and no praise', async () => {
  const task = taskWithId('chapter-4-catch-up');
  const commands = [...task.typed, 'stop kubelet', 'kubectl delete pod nginx', NGINX, 'start kubelet'];
  const runWith = async (key: string) => {
    const edits = task.edits.map(([text, answer]): Edit => [text, answer.replaceAll('.uid', key)]);
    const { log } = await runEdit(4, [...taskWithId('chapter-4').edits, ...edits], { commands });
    const verdict = chooseVerdict(chapterNumbered(4), { log, done: ['chapter-4', task.id] });
    return [verdict, describeCommand(log)];
  };
  expect(await runWith('.name')).toEqual([undefined, expect.stringContaining('another `metadata.uid`')]);
  expect(await runWith('.uid')).toEqual([{ isDone: true, task }, expect.not.stringContaining('deleted')]);
});

test('before chapter 3’s warm-up, admission.ts only gets a hint if it changes nginx', async () => {
  const verdictAfter = async (edits: readonly Edit[]) =>
    (await runEdit(3, edits, { file: 'admission.ts' })).verdict;
  expect(await verdictAfter(taskWithId('chapter-2').edits)).toBeUndefined();
  expect(await verdictAfter(taskWithId('chapter-3-label').edits)).toMatchObject({
    problem: expect.stringContaining('nginx goes to node-1'),
  });
});

test('an edit that goes its own way gets no “Not yet”', async () => {
  const inMutate = (code: string): Edit[] => [['// This is', `${code}; //`]];
  const invalid = await runEdit(2, inMutate("pod.metadata.labels.owner = 'a@b'"));
  expect(invalid.verdict).toBeUndefined();
  expect(invalid.view.pod).toBe('nginx');
  const options = { file: 'admission.ts', commands: ['crash nginx', 'curl nginx'] } as const;
  expect((await runEdit(5, inMutate("pod.metadata.labels.a = 'b'"), options)).verdict).toBeUndefined();
});

test.each<[number, Edit]>([
  [
    2,
    [
      'const { team }',
      "if (!pod.spec.containers[0].image.includes(':')) throw new Status('Forbidden', 'pin'); const { team }",
    ],
  ],
  [3, ['10 * node.room', '100 - 10 * node.room']],
  [3, ['return node.room > 0', "return node.room > 0 && node.name !== 'node-1'"]],
])('in chapter %i, the unrelated rule %j gets no “Not yet”', async (number, edit) => {
  expect((await runEdit(number, [edit])).verdict).toBeUndefined();
});

test('a new reason to reject an already rejected Pod isn’t the headline, if it rejects other Pods, too', async () => {
  const earlier: Edit[] = [
    [
      'const { team }',
      "if (pod.spec.containers[0].image !== 'miner') throw new Status('Forbidden', 'no'); const { team }",
    ],
  ];
  const { view } = await runEdit(2, [['// This is', "pod.metadata.labels.owner = 'a@b'; //"]], { earlier });
  expect(view.pod).not.toBe('miner');
});
