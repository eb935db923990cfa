/** Tests what a chapter's page says about a run: its caption, its tasks, and the stored Pod. */
import { expect, test } from 'vitest';
import { chapterOfFile, clusterChapters } from '../../../src/explain/chapters/chapters.ts';
import { rowsOf } from '../../../src/explain/chapters/cluster-at.ts';
import { describeMoment } from '../../../src/explain/chapters/describe-moment.ts';
import { describeCommand, describeEnding } from '../../../src/explain/chapters/describe-run.ts';
import { haveSameEvents } from '../../../src/explain/chapters/edits/differences.ts';
import { suggestCommands } from '../../../src/explain/chapters/suggestions.ts';
import { doesTask } from '../../../src/explain/chapters/tasks.ts';
import { runChapter } from '../../compact/run-chapter.ts';

const TEAM_DATA: [string, string] = ["{ team: 'web',", "{ team: 'data',"];

test.each([
  [1, [], 'nginx is stored, but it has no node.'],
  [3, [], 'nginx belongs on node-1, but nothing is there yet.'],
  [4, [], 'blog is deleted, but it’s still on its node.'],
  [4, ['kubectl delete pod redis'], 'redis and blog are deleted, but each is still on its node.'],
  [5, [], 'nginx answers from node-1.'],
  [3, ['stop scheduler'], 'The scheduler is stopped. nginx belongs on node-1, but nothing is there yet.'],
  [
    5,
    ['stop kubelet', 'crash nginx'],
    '3 kubelets are stopped. nginx has exited on node-1, although the database lists it as `Running`.',
  ],
  [5, ['crash nginx'], 'nginx has exited on node-1.'],
  [5, ['kubectl delete pod nginx'], 'nginx is deleted, but it’s still on its node.'],
])('chapter %i’s caption after %j is: %s', async (number, commands, caption) => {
  expect(describeEnding(await runChapter(number, { commands }))).toBe(caption);
});

test.each([
  [[], 'nginx is in the database, but it’s gone from node-1.'],
  [
    ['stop kubelet', 'kubectl delete pod nginx', 'kubectl run nginx --image nginx'],
    '3 kubelets are stopped. nginx belongs on node-1, but nothing is there yet.',
  ],
])('if a kubelet removes too many Pods, the caption after %j is: %s', async (commands, caption) => {
  const removeAll = 'here.\n  for (const each of runtime.listSandboxes()) runtime.removePod(each.pod);';
  const log = await runChapter(4, { edits: { 'sync.ts': [['here.', removeAll]] }, commands });
  expect(describeEnding(log)).toBe(caption);
});

test.each([2, 3, 4, 5])(
  'chapter %i’s log leaves out the status that chapter 1’s warm-up sends',
  async (number) => {
    for (const without of [false, true]) {
      const log = await runChapter(number, { warmUps: ['run.ts'], without });
      expect(haveSameEvents(log, await runChapter(number, { without }))).toBe(true);
    }
  },
);

test.each([
  [3, ['kubectl get pods'], 'nginx belongs on node-1, but nothing is there yet.'],
  [3, ['k run blog --image nginx', 'k get pods'], 'blog belongs on node-1, but nothing is there yet.'],
  [2, ['k run a --image a -l team=b'], '`validate` rejects a: no team "b".'],
  [3, ['k cordon node-1'], 'The API server stores node-1 with the field `unschedulable: true`.'],
  [3, ['k taint node node-1 old=yes:NoSchedule'], 'The API server stores node-1 with the taint `old`.'],
  [3, ['k delete node node-3'], 'The API server deletes node-3 from the database.'],
  [5, ['k label pod redis a=b'], 'The API server stores redis with the label `a=b`.'],
  [5, ['stop kubelet', 'start kubelet'], '3 kubelets are running again.'],
  [
    4,
    ['k delete node node-2', 'stop kubelet node-2', 'start kubelet node-2'],
    'node-2’s kubelet is running again. The Node node-2 is registered again.',
  ],
  [5, ['crash nginx'], 'nginx has exited on node-1.'],
  [5, ['curl nginx'], 'nginx answers from node-1.'],
])('in chapter %i, the caption says what %j has changed: %s', async (number, commands, caption) => {
  expect(describeCommand(await runChapter(number, { commands }))).toBe(caption);
});

test('describeMoment tells nginx’s trip, and gives the reason for a refusal', async () => {
  const log = await runChapter(5, {
    commands: ['kubectl run typo --image ngnix', 'kubectl run a --image a -l team=b'],
  });
  const captions = Array.from({ length: rowsOf(log).length + 1 }, (_, moment) => describeMoment(log, moment));
  expect(captions.slice(0, 14)).toEqual([
    'kubectl hasn’t sent anything yet.',
    'kubectl sends nginx to the API server.',
    '`mutate` changes nginx: it adds `team=web`.',
    'The API server stores nginx as `Pending`.',
    'The scheduler gets a copy of nginx through its watch.',
    'The scheduler scores the nodes for nginx: node-1 gets 50, node-2 gets 20 and node-3 gets 30.',
    'The scheduler binds nginx to node-1.',
    'node-1’s kubelet gets a copy of nginx through its watch.',
    'node-1’s runtime creates a sandbox for nginx.',
    'node-1’s runtime pulls nginx’s image, `nginx`.',
    'node-1’s runtime creates a container for nginx.',
    'node-1’s kubelet reports nginx as `ContainerCreating`.',
    'node-1’s runtime starts nginx’s container.',
    'node-1’s kubelet reports nginx as `Running`.',
  ]);
  expect(captions).toContainEqual(expect.stringMatching(/fails to pull .*no image ngnix/));
  expect(captions.at(-1)).toBe('`validate` rejects a: no team "b".');
});

test.each(clusterChapters)(
  'chapter $number’s task is done by its warm-up, and not before',
  async (chapter) => {
    const commands = chapter.warmUp.typed;
    expect(doesTask(chapter.warmUp, await runChapter(chapter.number, { commands }))).toBe(false);
    expect(
      doesTask(chapter.warmUp, await runChapter(chapter.number, { commands, warmUps: [chapter.file] })),
    ).toBe(true);
  },
);

test('chapter 3’s tasks are judged by the run, however the edit is spelled', async () => {
  const count = async (bonus: string, admission: [string, string][] = []): Promise<number> => {
    const scheduler: [string, string][] = [['return points;', `return points + ${bonus};`]];
    const log = await runChapter(3, { edits: { 'scheduler.ts': scheduler, 'admission.ts': admission } });
    return chapterOfFile('scheduler.ts').tasks.filter((task) => task.commands[0] && doesTask(task, log))
      .length;
  };
  const forData = "99 * +(node.labels.disk + pod.metadata.labels.team === 'ssddata')";
  expect(await count(forData)).toBe(1);
  expect(await count(forData, [TEAM_DATA])).toBe(2);
  expect(await count("99 * +(node.labels.disk === 'ssd')")).toBe(0);
});

test('a suggested command makes way for the next one once it’s typed', async () => {
  const chapter = chapterOfFile('scheduler.ts');
  const [first = ''] = suggestCommands(chapter, await runChapter(3));
  const log = await runChapter(3, { commands: [first] });
  expect(log.commands.at(-1)?.printed).toBe('pod/blog created');
  expect(suggestCommands(chapter, log)).not.toContain(first);
});
