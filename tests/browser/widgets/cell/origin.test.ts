/**
 * Tests that someone else's code, however it gets into a card, never runs until the reader presses Run, and
 * gets no network access (a WebContainer) without consent.
 */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { chooseStarter } from '../../../../src/browser/pages/workbench/choose-starter.ts';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { convertRevisions } from '../../../../src/browser/state/saved-work/migration/convert.ts';
import {
  afterRun,
  FROM_LINK,
  FROM_OUTSIDE,
  SUBMITTED,
} from '../../../../src/browser/state/saved-work/origin.ts';
import { mergeHistories, type Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { runtimeChoiceFor } from '../../../../src/browser/widgets/cell/node/card-runtime.ts';
import { describeReplacement, resetActionOf } from '../../../../src/browser/widgets/cell/reset.ts';
import type { CellSource } from '../../../../src/browser/widgets/cell/source.ts';
import { readCard } from '../../../../src/generator/programs/card-files.ts';
import { joinFiles, withFile } from '../../../../src/runtime/card-text.ts';
import { asSingleFile } from '../../../content/single-file.ts';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

const textBy = (who: string): string => joinFiles({ first: `${who}();`, others: { 'more.ts': `// ${who}` } });

let cell: Cell;
let stored: Revision[];
let runs = 0;

/** Opens a card, as a reader who has chosen WebContainers for all programs. */
async function openPage(source: CellSource = { key: 'a.ts', original: textBy('book') }): Promise<void> {
  cell?.runs.cancelRerun();
  stubEmptyWork({
    tab: `tab ${stored.length}`,
    history: async () => stored,
    saveRevision: async (revision) => void (stored = mergeHistories(stored, [revision])),
  });
  const runtimes = new Runtimes(async () => '');
  runtimes.choose('webcontainer');
  cell = new Cell(source, new PageStore(runtimes), async () => void runs++);
  await cell.whenOpen();
}

beforeEach(() => {
  stored = [];
});
afterEach(() => {
  cell.runs.cancelRerun();
  vi.unstubAllGlobals();
});

const store = (who: string, marks: Partial<Revision>): void => {
  stored = convertRevisions([
    { cell: 'a.ts', began: 0, at: 0, tab: '', reason: 'typed', text: textBy(who), ...marks },
  ]);
};

const actions: Record<string, (who: string) => unknown> = {
  link: (who) => cell.draft.show(textBy(who), FROM_LINK),
  submission: (who) => cell.draft.show(textBy(who), SUBMITTED),
  handout: (who) => cell.replace('handout', textBy(who), FROM_OUTSIDE),
  drop: (who) => cell.replace('new file', textBy(who), afterRun(FROM_OUTSIDE)),
  // This also stands for Ctrl+Z, which likewise replaces the text of one file.
  type: (who) => cell.applyTypedText(`${who}();`),
  space: () => cell.applyTypedText(`${cell.tabs.openText.value} `),
  reset: () => cell.replace('reset', cell.source.original),
  undo: () => cell.undo(),
  back: () => cell.draft.showSaved(),
  run: () => cell.run(),
  longer: () => cell.run({ timeoutMs: 30_000 }),
  again: () => cell.runs.repeat(),
  agree: () => cell.draft.allowNetwork(),
  reload: () => openPage(),
  'old-own': (who) => store(who, {}),
  'old-link': (who) => store(who, { reason: 'link' }),
  'old-mark': (who) => store(who, { isFromOutside: true }),
};

test.each([
  ['type me, reload', 'webcontainer'],
  ['link a, longer', 'nowhere'],
  ['link a, again', 'nowhere'],
  ['link a, space, reload, space', 'nowhere'],
  ['link a, space, run, reload', 'sandbox'],
  ['link a, space, reload, run, reload', 'sandbox'],
  ['link a, run, space, reload', 'sandbox'],
  ['link a, type book', 'nowhere'],
  ['link a, reset, type a', 'nowhere'],
  ['link a, back, type a, reload', 'nowhere'],
  ['link a, run, reset, type a, space, reload', 'sandbox'],
  ['link a, space, reset, reload, undo', 'nowhere'],
  ['link a, space, reset, type me, reload', 'webcontainer'],
  ['link a, type harmless, run, type a', 'nowhere'],
  ['link a, agree', 'nowhere'],
  ['link a, agree, run, space', 'webcontainer'],
  ['link a, agree, run, space, reload', 'sandbox'],
  ['link a, agree, run, link b, run', 'sandbox'],
  ['link a, agree, run, drop b', 'sandbox'],
  ['link a, run, link b, agree, run, type a', 'sandbox'],
  ['link a, space, link b, run, back', 'nowhere'],
  ['link a, space, submission b, run, back', 'nowhere'],
  ['type me, link a, back, space', 'webcontainer'],
  ['type me, handout a, reload', 'nowhere'],
  ['type me, handout a, reload, undo', 'webcontainer'],
  ['old-own me, reload', 'webcontainer'],
  ['old-link a, reload', 'nowhere'],
  ['old-mark a, reload', 'nowhere'],
  ['old-link a, reload, run, reload', 'sandbox'],
])('after the actions “%s”, an automatic rerun uses this runtime: %s', async (steps, expected) => {
  await openPage();
  for (const [name = '', who = ''] of steps.split(', ').map((step) => step.split(' ')))
    await (actions[name] ?? expect.unreachable)(who);
  runs = 0;
  await cell.run({ purpose: 'typing' });
  expect(runs ? runtimeChoiceFor(cell) : 'nowhere').toBe(expected);
});

test('a card that was made from someone else’s run stays in the sandbox, even after Reset', async () => {
  await openPage({ key: 'own/a.ts', original: textBy('a'), isFromOutside: true });
  cell.applyTypedText('me();');
  await resetActionOf(cell)?.press();
  expect(runtimeChoiceFor(cell)).toBe('sandbox');
});

test('choosing a starter example reports which edited tab it reset, and Undo restores that tab', async () => {
  const starter = { title: 'Other', tab: 'webhook.ts', files: { 'webhook.ts': '// Other.' } };
  await openPage({ ...readCard('workbench/mutate.ts'), starters: [starter] });
  await chooseStarter(cell, starter);
  expect(describeReplacement(cell)).toBeUndefined();
  const linked = withFile(cell.source.original, 'policy.yaml', 'kind: MutatingAdmissionPolicy');
  cell.draft.show(linked, FROM_LINK);
  await chooseStarter(cell, starter);
  expect(describeReplacement(cell)).toBe('The starter replaced your version of policy.yaml.');
  cell.undo();
  expect([cell.text.value, cell.origin.value.waitsForRun]).toEqual([linked, true]);
});

test('a starter only replaces a single-file program once the reader agrees, and Undo restores that program', async () => {
  const starter = { title: 'Other', tab: 'plugin.ts', files: { 'plugin.ts': '// Other.' } };
  await openPage({ ...readCard('workbench/score.ts'), starters: [starter] });
  const own = asSingleFile(cell.source.original);
  cell.write(own);
  await chooseStarter(cell, starter);
  const [offer] = cell.notices.byName.value['starter']?.actions ?? [];
  expect([offer?.label, cell.text.value]).toEqual(['Use the starter', own]);
  offer?.press();
  expect(cell.tabs.openText.value).toContain('// Other.');
  cell.undo();
  expect(cell.text.value).toBe(own);
});
