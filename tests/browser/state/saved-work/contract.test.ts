/** Shared tests for every place that saves a reader's code or YAML. Add any new one to `places`. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { browserStorage } from '../../../../src/browser/base/dom/browser-storage.ts';
import { download } from '../../../../src/browser/base/dom/download.ts';
import {
  hasUnsavedEdits,
  refusedTexts,
  reportWrite,
} from '../../../../src/browser/base/dom/unsaved-edits.ts';
import { LabSession } from '../../../../src/browser/pages/lab/lab-session.ts';
import { createStoryPage, type StoryPage } from '../../../../src/browser/pages/story/page.ts';
import type { StoryStore } from '../../../../src/browser/pages/story/story-store.ts';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { deleteWork } from '../../../../src/browser/state/saved-work/all-work.ts';
import { Draft } from '../../../../src/browser/state/saved-work/draft.ts';
import { filesPrefix, newAttempt } from '../../../../src/browser/state/saved-work/mystery-attempts.ts';
import { FROM_LINK, FROM_OUTSIDE, OWN, SUBMITTED } from '../../../../src/browser/state/saved-work/origin.ts';
import { pageWork } from '../../../../src/browser/state/saved-work/page-work.ts';
import { loadPassedRevision, savePassedText } from '../../../../src/browser/state/saved-work/passed-texts.ts';
import { saveRehearsalManifest } from '../../../../src/browser/state/saved-work/rehearsed-manifest.ts';
import { readWorkFile, writeWorkFile } from '../../../../src/browser/state/saved-work/work-file.ts';
import { PageFiles } from '../../../../src/browser/state/terminal/page-files.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { saveWorkFile } from '../../../../src/browser/widgets/cell/save-work-file.ts';
import { YOUR_CLUSTER } from '../../../../src/explain/course.ts';
import { MysteryEditor } from '../../../../src/extras/mysteries/page/own-mystery.ts';
import { EditableAgenda } from '../../../../src/workshop/presenter/editable-agenda.ts';
import type { Slideshow } from '../../../../src/workshop/presenter/show.ts';
import { allSaved, openBrowser, openFile, openTab, saveAsFile } from './fake-browser.ts';

vi.mock('../../../../src/browser/base/dom/download.ts');

interface Place {
  read(): string | undefined;
  type(text: string): unknown;
}

const MINE = '// mine';
const THEIRS = '// theirs';

async function openCard(key: string): Promise<Draft> {
  const cell = new Cell(
    { key, original: '// book' },
    new PageStore(new Runtimes(async () => '')),
    async () => {},
  );
  await cell.whenOpen();
  return cell.draft;
}

const storyPage = (): StoryPage =>
  createStoryPage(
    { originals: { webhook: '// book\n', plugin: '// book\n' } } as StoryStore,
    {} as StoryPage,
  );

/** Functions that create each page's draft, in the same way as the page does. */
const drafts = {
  'a step’s card': () => openCard('steps/score.ts'),
  'a workbench': () => openCard('workbench/mutate.ts'),
  'a card of the course': () => openCard('small/loop.ts'),
  '“Your cluster”': () => openCard(YOUR_CLUSTER.key),
  'the story’s webhook': () => storyPage().drafts.webhook,
  'the story’s plugin': () => storyPage().drafts.plugin,
  'the Lab': () => new LabSession().drafts.get('cluster.ts') as Draft,
  'a mystery’s editor': () => new MysteryEditor('# book').draft,
  'an agenda’s editor': () =>
    new EditableAgenda({} as Slideshow, { id: 'hands-on', title: '', text: '# book' }).draft,
};
const draftNames = Object.keys(drafts) as (keyof typeof drafts)[];

async function openDraft(name: keyof typeof drafts): Promise<Draft> {
  const work = await openTab();
  const draft = await drafts[name]();
  await draft.open(work);
  return draft;
}

const draftPlace = (draft: Draft): Place => ({
  read: () => draft.text.value,
  type: (text) => draft.write(text),
});
const filePlace = (files: PageFiles): Place => ({
  read: () => files.read('web.yaml'),
  type: (text) => files.write('web.yaml', text),
});

/** Functions that open each place in a new tab. */
const places: Record<string, () => Promise<Place>> = {
  ...Object.fromEntries(draftNames.map((name) => [name, async () => draftPlace(await openDraft(name))])),
  'a passing answer': async () => {
    const work = await openTab();
    const passed = await loadPassedRevision(work, 'small/schedule.ts');
    return { read: () => passed?.text, type: (text) => savePassedText(work, 'small/schedule.ts', text, OWN) };
  },
  'the terminal and the Playground': async () => filePlace(new PageFiles(browserStorage())),
  'a mystery’s terminal': async () =>
    filePlace(new PageFiles(browserStorage(), filesPrefix('mystery/typo', 2, newAttempt))),
};

beforeEach(openBrowser);
afterEach(async () => {
  await allSaved();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  for (const place of refusedTexts.keys()) reportWrite(place, undefined);
});

function refuse(): never {
  throw new DOMException('full', 'QuotaExceededError');
}
const fillLocalStorage = () =>
  vi.spyOn(Object.getPrototypeOf(localStorage), 'setItem').mockImplementation(refuse);
const fillStorage = () => [
  fillLocalStorage(),
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(refuse),
];

describe.each(Object.entries(places))('%s', (_, open) => {
  beforeEach(async () => {
    await (await open()).type(MINE);
    await allSaved();
  });

  test('the text survives a reload', async () => {
    expect((await open()).read()).toBe(MINE);
  });

  test('exporting and importing the work file copies the text to another browser', async () => {
    const file = await saveAsFile();
    openBrowser();
    await openFile(file);
    expect((await open()).read()).toBe(MINE);
  });

  test.each([
    ['storage is full', fillStorage, true],
    [
      'storage is blocked',
      () => ['indexedDB', 'localStorage'].map((name) => vi.stubGlobal(name, undefined)),
      true,
    ],
    ['only localStorage is full', fillLocalStorage, false],
  ])('if %s, the page’s download has the edit', async (_, breakStorage, mustWarn) => {
    breakStorage();
    await openTab();
    await (await open()).type(`${MINE}!`);
    const work = pageWork();
    // Writes are queued, so this one ends after the edit's.
    await work.saveProgress({ read: [{ step: 1, at: 0 }] });
    if (mustWarn) expect(hasUnsavedEdits()).toBe(true);
    await saveWorkFile();
    expect(hasUnsavedEdits()).toBe(false);
    vi.restoreAllMocks();
    openBrowser();
    await openFile((await vi.mocked(download).mock.lastCall?.[0].text()) ?? '');
    expect((await open()).read()).toBe(`${MINE}!`);
  });

  test('an edit no longer counts as unsaved once storage has room for the next one', async () => {
    const place = await open();
    fillStorage();
    await place.type(`${MINE}!`);
    await vi.waitUntil(hasUnsavedEdits, { timeout: 30_000 });
    vi.restoreAllMocks();
    await place.type(`${MINE}!!`);
    await vi.waitUntil(() => !hasUnsavedEdits(), { timeout: 30_000 });
  });

  test('“Delete all” removes the text', async () => {
    await deleteWork(await openTab());
    expect((await open()).read()).not.toBe(MINE);
    expect(JSON.stringify(localStorage) + (await saveAsFile())).not.toContain(MINE);
  });

  test('an import keeps both texts, even if the file has a later state of the same revision', async () => {
    const contents = readWorkFile(await saveAsFile());
    const revisions = contents.revisions.map((each) => ({ ...each, text: THEIRS, at: each.at + 60_000 }));
    await openFile(writeWorkFile({ ...contents, revisions }));
    const file = await saveAsFile();
    expect(file).toContain(MINE);
    expect(file).toContain(THEIRS);
  });

  test('a second tab can continue editing the text', async () => {
    const second = await open();
    await second.type(`${second.read()}!`);
    expect((await open()).read()).toBe(`${MINE}!`);
  });
});

const textsOf = (draft: Draft): string[] => draft.history.value.map(({ text }) => text);

describe.each(draftNames)('the history of %s', (name) => {
  let draft: Draft;
  beforeEach(async () => {
    draft = await openDraft(name);
    draft.write(MINE);
    await allSaved();
  });

  test.each([
    ['link', () => draft.show(THEIRS, FROM_LINK)],
    ['handout', () => draft.replace('handout', THEIRS, FROM_OUTSIDE)],
  ])('an edited %s isn’t run automatically, and the reader’s own text can be restored', async (_, bring) => {
    bring();
    draft.write(`${THEIRS} `);
    const again = await openDraft(name);
    expect([again.text.value, again.origin.value.waitsForRun, again.ownText]).toEqual([
      `${THEIRS} `,
      true,
      MINE,
    ]);
    again.replace('restore', MINE);
    expect(again.origin.value).toEqual(OWN);
  });

  test('an imported text isn’t run automatically, and its network permission isn’t saved', async () => {
    const file = await saveAsFile();
    openBrowser();
    await openFile(file);
    const imported = await openDraft(name);
    expect(imported.origin.value).toEqual({ kind: 'outside', waitsForRun: true, mayUseNetwork: false });
    imported.allowRuns();
    imported.allowNetwork();
    imported.write(`${MINE} `);
    expect((await openDraft(name)).origin.value).toEqual({
      kind: 'outside',
      waitsForRun: false,
      mayUseNetwork: false,
    });
  });

  test('a workshop participant’s submission is never saved in the viewer’s browser', async () => {
    draft.show(THEIRS, SUBMITTED);
    draft.allowRuns();
    draft.write(`${THEIRS} `);
    expect(JSON.stringify(localStorage) + (await saveAsFile())).not.toContain(THEIRS);
  });

  test('a tab that has missed another tab’s edit doesn’t overwrite it', async () => {
    (await openDraft(name)).write('// second');
    draft.write('// first');
    expect(textsOf(await openDraft(name))).toEqual(expect.arrayContaining(['// first', '// second']));
  });

  test('a returning reader’s draft takes no edit until it has the saved text', async () => {
    const early = new Draft({ key: draft.history.value[0]?.cell ?? '', original: '' });
    const opened = early.open(await openTab());
    early.write('// early');
    expect([early.text.value, early.isOpening.value]).toEqual(['', true]);
    await opened;
    expect([early.text.value, early.isOpening.value]).toEqual([MINE, false]);
  });
});

test.each([
  ['the story’s webhook', 'one-pod.story.webhook', `${MINE}\n`],
  ['the Lab', 'one-pod.lab.programs', JSON.stringify({ 'cluster.ts': MINE })],
  ['a mystery’s editor', 'one-pod.own-mystery', MINE],
] as const)('%s opens the text in %s as the reader’s own', async (name, item, value) => {
  localStorage.setItem(item, value);
  const draft = await openDraft(name);
  expect([textsOf(draft), draft.origin.value, localStorage.getItem(item)]).toEqual([[MINE], OWN, null]);
});

test('an import doesn’t replace the reader’s text in the Lab, and says where the other one is', async () => {
  (await openDraft('the Lab')).write(MINE);
  const contents = readWorkFile(await saveAsFile());
  const revisions = contents.revisions.map((each) => ({ ...each, text: THEIRS, at: each.at + 60_000 }));
  expect(await openFile(writeWorkFile({ ...contents, revisions }))).toEqual([
    expect.stringContaining('you can restore the other one below'),
  ]);
  const draft = await openDraft('the Lab');
  expect([draft.text.value, draft.origin.value]).toEqual([MINE, OWN]);
});

test('terminal files have no history, and an imported file is renamed if its name is taken', async () => {
  const files = new PageFiles(localStorage);
  files.write('web.yaml', 'first');
  const file = await saveAsFile();
  files.write('web.yaml', 'second');
  expect(await openFile(file)).toEqual([expect.stringContaining('called web-2.yaml')]);
  expect([files.read('web.yaml'), files.read('web-2.yaml')]).toEqual(['second', 'first']);
  expect((await (await openTab()).contents()).revisions).toEqual([]);
});

test('pasted manifests and the kubeconfig stay out of localStorage and the exported work file', async () => {
  storyPage().manifest.set('hunter2');
  saveRehearsalManifest('hunter2');
  new PageFiles(localStorage).write('~/.kube/config', 'hunter2');
  expect(JSON.stringify(localStorage) + (await saveAsFile())).not.toContain('hunter2');
});
