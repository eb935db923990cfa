/** Tests which run, moment and task a chapter's page shows, and where its commands go. */
import { expect, test } from 'vitest';
import type { PageAction } from '../../../../src/browser/pages/chapter/page-model.ts';
import {
  commandTargetOf,
  type FinishedRuns,
  isLed,
  offeredTestOf,
  type PageState,
  recordedPodOf,
  type Section,
  taskOf,
} from '../../../../src/browser/pages/chapter/page-state.ts';
import { clusterAt, rowsOf } from '../../../../src/explain/chapters/cluster-at.ts';
import type { Edit } from '../../../../src/explain/chapters/definitions/definition.ts';
import { runChapter } from '../../../compact/run-chapter.ts';
import { chapterNumbered, runEdit } from '../../../explain/chapters/run-edit.ts';
import { after, openPage, runsOfEdit, SECTIONS, scrollTo } from './open-page.ts';

const { card, experiment, guess } = SECTIONS;
const binding: Section = { kind: 'passage', stop: 'The binding' };
const log = await runChapter(3);
const page = openPage(3, log, await runChapter(3, { without: true }));
const bookRun = { log, files: page.book.files, edited: [] };
const warmUp = runsOfEdit(await runEdit(3, chapterNumbered(3).warmUp.edits));

const finish = (runs: Partial<FinishedRuns>): PageAction => ({
  type: 'finished',
  runs: { ...page.runs, ...runs },
});
const wordsAt = ({ shown }: PageState, end: 'from' | 'to'): string | undefined =>
  rowsOf(shown.log)[(shown.range?.[end] ?? 0) - 1]?.words;
const edited = after(page, scrollTo(card), { type: 'edited', isTyped: true }, finish(warmUp));
const inRushHour = after(edited, { type: 'opened a task', id: 'chapter-3-rush' });

test('the last picture stays, pale, until a section’s own run has finished', () => {
  const waiting = after(page, scrollTo(binding));
  expect(waiting.shown).toMatchObject({
    kind: 'passage',
    isStarting: true,
    isOld: true,
    log: page.shown.log,
  });
  const shown = after(waiting, finish({ walk: bookRun }));
  expect(wordsAt(shown, 'to')).toBe('nginx → node-1');
  expect(after(shown, finish({ walk: bookRun, draft: 'opening' })).shown.isStarting).toBe(true);
});

test('a passage shows the book’s file, and says so if the reader has edited it', () => {
  const { shown } = after(edited, finish({ ...warmUp, walk: bookRun }), scrollTo(binding));
  expect(shown.log).toBe(log);
  expect(shown.note).toBe('This run has the book’s `scheduler.ts`, without your edits.');
});

test('a used section keeps the picture until the reader scrolls away from it', () => {
  const used = after(page, { type: 'used', section: card });
  expect(after(used, scrollTo(binding, 20)).shown.kind).toBe('card');
  expect(after(used, { type: 'scrolled', to: binding, distance: 200, isUsedBelow: true }).shown.kind).toBe(
    'card',
  );
  expect(after(used, scrollTo(binding, -200)).shown.kind).toBe('passage');
});

test('the card rests on the warm-up’s problem before an edit', () => {
  const state = after(page, scrollTo(card));
  expect([wordsAt(state, 'to'), recordedPodOf(state, undefined)]).toEqual(['redis → node-1', 'redis']);
  expect(state.verdict).toBeUndefined();
});

test('after an edit, the card points out its outcome, and rests at the end of the run', () => {
  expect(wordsAt(edited, 'from')).toBe('redis → node-2');
  expect(edited.shown.range?.to).toBe(rowsOf(edited.shown.log).length);
  expect(recordedPodOf(edited, undefined)).toBe('redis');
  expect(edited.verdict).toEqual({ isDone: true, text: 'chapter-3', isOld: false });
});

test('the picture and the verdict hold still until the next edit has been compared', () => {
  const state = after(
    edited,
    finish({
      card: { ...page.runs.card, isComparing: true },
      tasks: { done: [], marked: [] },
    }),
  );
  expect(state.shown).toBe(edited.shown);
  expect(state.verdict).toEqual({ ...edited.verdict, isOld: true });
});

test('the original’s run shows until the reader returns to the card, or moves on', () => {
  const original = after(edited, { type: 'chose a side', showsEdited: false });
  expect(wordsAt(original, 'to')).toBe('redis → node-1');
  for (const action of [{ type: 'used', section: card } as const, scrollTo({ kind: 'card' })])
    expect(wordsAt(after(original, action), 'from')).toBe('redis → node-2');
});

test('the guess’s run stops at its question until the answer is uncovered', async () => {
  const { commands } = page.book.chapter.guess;
  const covered = after(
    page,
    scrollTo(guess),
    finish({ guess: { ...bookRun, log: await runChapter(3, { commands }) } }),
  );
  expect(covered.shown.log.commands.at(-1)?.line).toBe('stop scheduler');
  expect(after(covered, { type: 'uncovered the guess' }).shown.kind).toBe('guess');
});

test('what the reader has picked survives a note’s arrival, but not another run', () => {
  const picked = after(edited, { type: 'picked', picked: { hasClock: true, pod: 'nginx' } });
  expect([isLed(edited), isLed(picked), recordedPodOf(picked, 9)]).toEqual([true, false, 'nginx']);
  expect(after(picked, finish({ ...warmUp })).picked).toEqual(picked.picked);
  expect(after(picked, scrollTo(binding)).picked).toEqual({});
});

test('a command during a passage goes to the card, and brings its run into the picture', () => {
  const reading = after(page, scrollTo(binding));
  expect(commandTargetOf(reading)).toBe('card');
  expect(after(reading, { type: 'typed' })).toMatchObject({
    shown: { kind: 'card' },
    lastChange: { type: 'commands', countBefore: 4 },
  });
});

test('the record makes room for a typed command’s table, until the next edit', async () => {
  const typeLine = async (line: string): Promise<PageState> => {
    const own = { ...page.runs.card.own, log: await runChapter(3, { commands: [line] }) };
    return after(
      page,
      { type: 'typed' },
      finish({ card: { own, commandView: { shot: 'whole', caption: '' } } }),
    );
  };
  expect(recordedPodOf(await typeLine('kubectl run blog --image nginx'), undefined)).toBe('blog');
  const listed = await typeLine('kubectl get pods');
  expect(recordedPodOf(listed, undefined)).toBeUndefined();
  expect(recordedPodOf(after(listed, { type: 'edited', isTyped: true }), undefined)).toBe('nginx');
});

test('an edit’s caption stays after a command that only reads, and gives way to one that writes', async () => {
  const { edits } = chapterNumbered(3).warmUp;
  const typeLast = async (state: PageState, ...commands: string[]): Promise<PageState> =>
    after(state, { type: 'typed' }, finish(runsOfEdit(await runEdit(3, edits, { commands }))));
  const [GET, SHOP] = ['kubectl get pods', 'kubectl run shop --image nginx'];
  const listed = await typeLast(edited, GET);
  const { summary, range } = edited.shown;
  expect(listed.shown).toMatchObject({ summary, range, hasNewAnswer: true });
  const created = await typeLast(listed, GET, SHOP);
  expect(created.shown.summary).toMatch(/^shop /);
  expect((await typeLast(created, GET, SHOP, GET)).shown.summary).toBe(created.shown.summary);
  const editedAgain = after(created, { type: 'edited', isTyped: true });
  expect((await typeLast(editedAgain, GET, SHOP, GET)).shown.summary).toBe(edited.shown.summary);
});

test('an experiment gets the commands, has no record, and follows the reader to the card once they’ve used it', () => {
  const reading = after(page, scrollTo(experiment));
  expect([commandTargetOf(reading), recordedPodOf(reading, undefined)]).toEqual(['experiment', undefined]);
  expect(commandTargetOf(after(reading, scrollTo(card)))).toBe('card');
  const used = after(reading, { type: 'moved the slider', position: 3 }, scrollTo(card));
  expect([used.shown.kind, commandTargetOf(used)]).toEqual(['experiment', 'experiment']);
});

test('rush hour’s task opens with nine web Pods', async () => {
  expect([taskOf(inRushHour).id, inRushHour.experiment.position]).toEqual(['chapter-3-rush', 9]);
  const commands = chapterNumbered(3).experiment?.listCommands(9) ?? [];
  const rush = await runChapter(3, { commands, isFresh: true, warmUps: ['scheduler.ts'] });
  const result = { log: rush, files: page.book.files, position: 9, typed: [] };
  const { shown, verdict } = after(inRushHour, finish({ ...warmUp, experiment: result }));
  expect(shown.log).toBe(rush);
  expect(verdict?.text).toMatch(
    /^Not yet: redis lands on node-\d, because web-6 and web-9 got to the SSD first/,
  );
});

test.each<[string, PageAction[]]>([
  ['following an agenda’s link', [{ type: 'left the experiment' }]],
  ['projecting the card', [{ type: 'projected', isProjected: true }]],
  ['going back to the first task', [{ type: 'opened a task', id: 'chapter-3' }]],
  ['a command during a passage', [scrollTo(binding), { type: 'typed' }]],
])('%s leaves rush hour and its task', (_, actions) => {
  const state = after(inRushHour, ...actions);
  expect([commandTargetOf(state), state.shown.kind, taskOf(state).id]).toEqual(['card', 'card', 'chapter-3']);
});

test('reading a passage leaves an experiment, unless its task is open', () => {
  const used = after(edited, { type: 'moved the slider', position: 3 });
  const targets = [used, inRushHour].map((state) =>
    commandTargetOf(after(state, scrollTo(binding), scrollTo(card))),
  );
  expect(targets).toEqual(['card', 'experiment']);
});

const openEdit = async (edit: Edit): Promise<PageState> =>
  after(page, scrollTo(card), finish(runsOfEdit(await runEdit(3, [edit]))));
const showOffer = (state: PageState): PageState =>
  after(state, { type: 'chose a test', testRun: offeredTestOf(state) });

test('a failed test shows on request, until the reader changes something or moves on', async () => {
  const lucky = await openEdit([
    'return points',
    "return pod.metadata.labels.team === 'data' ? -points : points",
  ]);
  const problem = 'db goes to node-2 with -20 points. node-3, which has the SSD, gets -30.';
  expect([lucky.shown.kind, lucky.verdict?.text]).toEqual([
    'card',
    `Not yet: we also tried a run with other Pods, and the SSD in node-3. There, ${problem}`,
  ]);
  const shown = after(showOffer(lucky), { type: 'used', section: card }, finish(lucky.runs));
  expect([shown.shown.kind, shown.shown.summary, shown.verdict]).toEqual(['test', problem, lucky.verdict]);
  const actions: PageAction[] = [
    { type: 'edited', isTyped: true },
    { type: 'typed' },
    scrollTo({ kind: 'card' }),
  ];
  for (const action of actions) expect(after(shown, action).shown.kind).toBe('card');
});

test('an edit without an effect offers the run in which it has one', async () => {
  const state = await openEdit(['room > 0', 'room > 1']);
  expect([state.verdict, offeredTestOf(state)?.test.title]).toEqual([undefined, 'at rush hour']);
  expect(showOffer(state).shown.summary).toMatch(/`filter` now rules out .* without a node/);
});

test('if the tests can’t run, the card says so, and has no Done', () => {
  const state = after(edited, finish({ ...warmUp, tasks: { done: [], marked: [], couldNotTest: true } }));
  expect(state.verdict).toMatchObject({ isDone: false, text: expect.stringMatching(/^Couldn’t test/) });
});

const catchUp = chapterNumbered(4).tasks[1];
const [removal, commands] = [chapterNumbered(4).warmUp.edits, catchUp?.typed ?? []];
const openBreak = async (edits: Parameters<typeof runEdit>[1]): Promise<PageState> => {
  const edit = await runEdit(4, edits, { commands, earlier: removal });
  return after(openPage(4, edit.log), scrollTo(card), { type: 'finished', runs: runsOfEdit(edit) });
};

test('typing a further task’s commands opens it, and going back to the first task ends its “Not yet”', async () => {
  const state = await openBreak([]);
  expect([taskOf(state).id, state.verdict?.isDone]).toEqual(['chapter-4-catch-up', false]);
  expect(after(state, { type: 'opened a task', id: 'chapter-4' }).verdict?.isDone).not.toBe(false);
});

test('after the answer to the kubelets’ break, the picture rests where all kubelets have started', async () => {
  const { shown } = await openBreak(catchUp?.edits ?? []);
  expect(clusterAt(shown.log, shown.range?.from).stopped).not.toEqual([]);
  expect(clusterAt(shown.log, shown.range?.to).stopped).toEqual([]);
  expect(shown.summary).toMatch(/removes redis\. So redis and blog are gone from node-1/);
  expect(shown.summary).not.toContain('stopped');
});

test('if a kubelet removes nginx along with redis, the picture and the record show nginx', async () => {
  const state = await openBreak([
    ['const mine', 'for (const { pod } of runtime.listSandboxes()) runtime.removePod(pod); const mine'],
  ]);
  expect([state.shown.shot, recordedPodOf(state, undefined)]).toEqual(['node of nginx', 'nginx']);
  expect(state.shown.summary).toMatch(/removes nginx\. So nginx is removed and prepared again/);
  expect(state.verdict?.text).toBe('Not yet: your kubelet removes nginx, which wasn’t deleted.');
});
