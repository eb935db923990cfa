import { slowUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { describe, expect, test } from 'vitest';
import {
  type ChapterFile,
  type ChapterTask,
  clusterChapters,
  taskWithId,
} from '../../../src/explain/chapters/chapters.ts';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';
import { applyEdits, type ChapterFiles } from '../../../src/explain/chapters/files.ts';
import { ANSWERS } from './answers.ts';
import { chapterNumbered, readBookFiles } from './run-edit.ts';
import { judgeFiles } from './run-files.ts';

type Change = { readonly file: ChapterFile; readonly edits: readonly Edit[] };

const TASKS = clusterChapters.flatMap(({ tasks }) => tasks);
const BOOKS = clusterChapters.map(({ number }) => readBookFiles(number));

function judge(task: ChapterTask, changes: readonly Change[]): Promise<string> {
  const book = BOOKS[task.chapter - 1] as ChapterFiles;
  const own = { ...book };
  for (const { file, edits } of changes)
    for (const edit of edits) {
      expect(own[file]).toContain(edit[0]);
      own[file] = applyEdits(own[file] ?? '', [edit]);
    }
  return judgeFiles(task, own, book);
}

describe.each(TASKS)('$id', (task) => {
  const { warmUp } = chapterNumbered(task.chapter);
  const { right = {}, wrong = {} } = ANSWERS[task.id] ?? {};
  const earlier = {
    'the book’s earlier files': task === warmUp ? [] : [warmUp],
    'all earlier tasks solved': TASKS.slice(0, TASKS.indexOf(task)),
  };

  test('has enough answers', () => {
    expect(Object.keys(right).length).toBeGreaterThanOrEqual(4);
    expect(Object.keys(wrong).length).toBeGreaterThanOrEqual(5);
  });

  describe.each(Object.entries(earlier))('with %s', (_, solved) => {
    for (const [at, [name, edits]] of Object.entries(right).entries())
      test(`${name} is right`, slowUnless(at === 0), async () => {
        expect(await judge(task, [...solved, { ...task, edits }])).toBe('done');
      });
    for (const [at, [name, edits]] of Object.entries(wrong).entries())
      test(`${name} is wrong`, slowUnless(at === 0), async () => {
        const result = await judge(task, [...solved, { ...task, edits }]);
        // An error would mean that the answer in the table has a typo.
        expect(result).not.toMatch(/^done$|an error/);
      });
  });
});

const change = (file: ChapterFile, text: string, replacement: string): Change => ({
  file,
  edits: [[text, replacement]],
});
const inMutate = (code: string): Change => change('admission.ts', '// This is', `${code} //`);
const inScore = (code: string): Change => change('scheduler.ts', 'return points', `${code} return points`);
const REJECT_OTHERS = inMutate(
  "if (!/^(nginx|redis|blog)$/.test(pod.metadata.name)) throw new Status('Forbidden', 'no');",
);
const MARK_DATA = inMutate("if (pod.metadata.labels.team === 'data') pod.metadata.labels.disk = 'ssd';");

test.each<[string, string, Change[]]>([
  ...['chapter-3', 'chapter-3-rush', 'chapter-4', 'chapter-5'].map((id): [string, string, Change[]] => [
    'an earlier file that rejects the tests’ Pods',
    id,
    [REJECT_OTHERS, taskWithId(id)],
  ]),
  [
    'a score that needs a label from `mutate`',
    'chapter-3',
    [MARK_DATA, inScore("if (node.labels.disk === (pod.metadata.labels.disk ?? 'any')) points += 50;")],
  ],
  [
    'a penalty that needs a label from `mutate`',
    'chapter-3-rush',
    [MARK_DATA, inScore("if (node.labels.disk === 'ssd') points += pod.metadata.labels.disk ? 50 : -50;")],
  ],
  [
    'a restart in sync.ts',
    'chapter-5',
    [
      change(
        'sync.ts',
        'if (runtime.hasContainer(pod))',
        "if (runtime.hasContainer(pod) && pod.status.reason !== 'Error')",
      ),
    ],
  ],
])('%s gets Done for %s', async (_, id, changes) => {
  expect(await judge(taskWithId(id), changes)).toBe('done');
});

test.each<[string, string, Change[], string]>([
  [
    'one team for all Pods',
    'chapter-3',
    [
      inMutate("pod.metadata.labels.team = 'data';"),
      inScore("if (node.labels.disk === 'ssd') points += 50;"),
    ],
    'cache gets the SSD, too, although it isn’t the data team’s Pod.',
  ],
  [
    'another default team',
    'chapter-3',
    [taskWithId('chapter-3-label'), inScore("if (node.labels.disk === 'ssd') points += 50;")],
    'cache gets the SSD, too, although it isn’t the data team’s Pod.',
  ],
  [
    'one image for all Pods',
    'chapter-5',
    [
      inMutate("pod.spec.containers[0].image = 'nginx';"),
      { file: 'report.ts', edits: ANSWERS['chapter-5']?.wrong['the image nginx'] ?? [] },
    ],
    'redis has crashed, and stays dead.',
  ],
])('%s doesn’t hide a wrong answer to %s', async (_, id, changes, problem) => {
  expect(await judge(taskWithId(id), changes)).toBe(problem);
});
