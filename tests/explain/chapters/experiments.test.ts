/** Checks every position of both experiments, and the task that follows rush hour. */
import { describe, expect, test } from 'vitest';
import { chapterOfFile, experimentOfFile, taskWithId } from '../../../src/explain/chapters/chapters.ts';
import { clusterAt } from '../../../src/explain/chapters/cluster-at.ts';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';
import { readPlaces } from '../../../src/explain/chapters/places.ts';
import { doesTask } from '../../../src/explain/chapters/tasks.ts';
import { chooseExperimentVerdict } from '../../../src/explain/chapters/verdict.ts';
import { type ChapterChanges, runChapter, warmUpEdits } from '../../compact/run-chapter.ts';

type Edits = NonNullable<ChapterChanges['edits']>;

async function runExperiment(file: string, position: number, edits: Edits, typed: readonly string[] = []) {
  const experiment = experimentOfFile(file);
  const commands = [...experiment.listCommands(position), ...typed];
  const log = await runChapter(chapterOfFile(file).number, { commands, edits, isFresh: true });
  const cluster = clusterAt(log);
  return { log, cluster, places: readPlaces(cluster), caption: experiment.describe(cluster, position) };
}

describe('rush hour', () => {
  const task = taskWithId('chapter-3-rush');
  const warmUp = warmUpEdits['scheduler.ts'];
  const withScheduler = (...edits: Edit[]): Edits => ({ 'scheduler.ts': [...warmUp, ...edits] });
  const withFilter = (condition: string): Edits =>
    withScheduler([
      'room > 0',
      `room > 0 && (pod.metadata.labels.team === 'data' || node.labels.disk !== 'ssd' || ${condition})`,
    ]);
  const ALL_TASKS: Edits = {
    ...withScheduler(...task.edits),
    'admission.ts': taskWithId('chapter-3-label').edits,
  };

  // Each string has the number of redis's node for each position of the slider, or a dash if it gets none.
  test.each<[string, Edits, string]>([
    ['the book’s files', {}, '1113123123-'],
    ['the warm-ups', warmUpEdits, '2222222223-'],
    ['the answer', withScheduler(...task.edits), '2222222222-'],
    ['all three answers', ALL_TASKS, '2222222222-'],
  ])('with %s, each position’s picture and caption have redis where it went', async (_, edits, expected) => {
    for (const [position, digit] of [...expected].entries()) {
      const { places, caption } = await runExperiment('scheduler.ts', position, edits);
      const node = places.nodes.find(({ pods }) => pods.some(({ name }) => name === 'redis'));
      expect(node?.name, caption).toBe(digit === '-' ? undefined : `node-${digit}`);
      expect(caption).toContain(
        { '-': 'redis is left waiting', 2: 'redis gets the SSD' }[digit] ?? `lands on node-${digit}`,
      );
      expect(places.waiting.map(({ name }) => name)).toEqual(digit === '-' ? ['redis'] : []);
      expect(places.nodes.flatMap(({ pods }) => pods)).toHaveLength(Math.min(10, position + 1));
    }
  });

  test('the picture has each node’s Pods in the order of their arrival, not of their names', async () => {
    const { places, caption } = await runExperiment('scheduler.ts', 10, {});
    expect(places.nodes.map(({ pods }) => pods.map(({ name }) => name.slice(4)).join())).toEqual([
      '1,2,3,5,8',
      '6,9',
      '4,7,10',
    ]);
    expect(caption).toBe('After 10 web Pods, redis is left waiting, because every place is taken.');
  });

  test('kubectl lists all ten web Pods with a node, and redis without one', async () => {
    const { log } = await runExperiment('scheduler.ts', 10, {}, ['kubectl get pods']);
    const printed = log.commands.at(-1)?.printed ?? '';
    expect(printed.match(/^web-\d+ .* node-\d$/gm)).toHaveLength(10);
    expect(printed).toMatch(/^redis .* <none>$/m);
  });

  test.each<[string, Edits, string | undefined]>([
    ['a score that keeps web Pods off the SSD', withScheduler(...task.edits), undefined],
    ['a filter that keeps the last place free', withFilter('node.room > 1'), undefined],
    [
      'the warm-up alone',
      withScheduler(),
      'redis lands on node-3, because web-6 and web-9 got to the SSD first.',
    ],
    [
      'a filter that bans web Pods',
      withFilter('false'),
      'web-9 is left waiting next to a free place, because `filter` rules out node-2.',
    ],
    [
      'a filter that ignores the room',
      withScheduler(['node.room > 0', 'true'], ['10 * node.room', '0']),
      'only room for 5',
    ],
  ])('the task judges %s', async (_, edits, problem) => {
    const { log } = await runExperiment('scheduler.ts', 9, edits);
    expect(log.commands.map(({ line }) => line)).toEqual(task.tests[0]?.commands);
    expect(task.findProblem(clusterAt(log))).toEqual(problem && expect.stringContaining(problem));
    const attempt = { log, done: ['chapter-3', ...(problem ? [] : [task.id])] };
    expect(chooseExperimentVerdict(experimentOfFile('scheduler.ts'), 9, attempt)?.isDone).toBe(!problem);
  });

  test('the task has no verdict at another position, where its words would be untrue', async () => {
    const { log } = await runExperiment('scheduler.ts', 10, withScheduler(...task.edits));
    expect(
      chooseExperimentVerdict(experimentOfFile('scheduler.ts'), 10, { log, done: ['chapter-3'] }),
    ).toBeUndefined();
  });

  test('the note about the warm-up only appears if `score` has sent redis elsewhere', async () => {
    const noteWith = async (edits: Edits): Promise<string | undefined> =>
      experimentOfFile('scheduler.ts').noteOnWarmUp?.(clusterAt(await runChapter(3, { edits })));
    expect(await noteWith({})).toContain('doesn’t send redis to the SSD yet');
    expect(
      await noteWith({ ...withScheduler(), 'admission.ts': [["!== 'web'", "!== 'www'"]] }),
    ).toBeUndefined();
  });

  test('chapter 3’s three tasks can be done together', async () => {
    const log = await runChapter(3, { edits: ALL_TASKS });
    expect(['chapter-3', 'chapter-3-label'].map((id) => doesTask(taskWithId(id), log))).toEqual([true, true]);
    expect(task.findProblem((await runExperiment('scheduler.ts', 9, ALL_TASKS)).cluster)).toBeUndefined();
  });
});

describe('the kubelets’ break', () => {
  const [both, answer] = ['docs redis', taskWithId('chapter-4-catch-up').edits];

  test.each<[string, Edits, string[]]>([
    ['the book’s files', {}, [both, both, both, both, both, both, 'redis']],
    ['the warm-ups', warmUpEdits, ['', '', 'docs', 'docs', both, both, 'redis']],
    ['the answer', { 'sync.ts': [...warmUpEdits['sync.ts'], ...answer] }, ['', '', '', '', '', '', '']],
  ])(
    'with %s, each position’s picture and caption have the Pods that are left behind',
    async (_, edits, expected) => {
      for (const [position, names] of expected.entries()) {
        const { places, caption } = await runExperiment('sync.ts', position, edits);
        const pods = places.nodes.flatMap((node) => node.pods);
        const namesOf = (isLeft: boolean): string =>
          pods
            .flatMap(({ name, isLeftBehind }) => (isLeftBehind === isLeft ? name : []))
            .sort()
            .join(' ');
        expect([namesOf(true), namesOf(false)], caption).toEqual([names, 'mail nginx shop wiki']);
        const named = [...caption.matchAll(/(\w+)(?: and (\w+))? (?:(?:is|are) left behind,|stays?,)/g)];
        expect(
          named
            .flatMap(([, ...each]) => each.filter(Boolean))
            .sort()
            .join(' '),
        ).toBe(names);
      }
    },
  );

  test.each<[number, Edits, string]>([
    [
      4,
      { ...warmUpEdits, 'admission.ts': taskWithId('chapter-3-label').edits },
      expect.stringContaining('node-2 is overfull'),
    ],
    [0, {}, 'The kubelets see every change. redis and docs stay, because `cleanUp` doesn’t remove them.'],
    [
      6,
      warmUpEdits,
      'The kubelets miss 6 changes. shop, wiki and mail arrive anyway. docs came and went unseen. redis is left behind, because no kubelet saw its deletion.',
    ],
  ])('at position %i, the caption says why', async (position, edits, caption) => {
    expect((await runExperiment('sync.ts', position, edits)).caption).toEqual(caption);
  });

  test.each<[number, Edits, string]>([
    [2, {}, 'done, done, ignored, done, lost, caught up'],
    [4, warmUpEdits, 'done, done, lost, caught up, lost, caught up'],
    [6, warmUpEdits, 'unseen, caught up, lost, caught up, unseen, caught up'],
    [4, { 'sync.ts': answer }, 'done, done, caught up, caught up, caught up, caught up'],
  ])('at position %i, the tiles say what became of each change', async (position, edits, fates) => {
    const { cluster } = await runExperiment('sync.ts', position, edits);
    expect(experimentOfFile('sync.ts').judgeChanges?.(cluster, position).join(', ')).toBe(fates);
  });
});
