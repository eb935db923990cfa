import { expect, test } from 'vitest';
import { findTabsWithOfferedAnswers, tabOriginOf } from '../../../../src/browser/pages/small/answers.ts';
import { bookCluster } from '../../../../src/browser/pages/small/book-cluster.ts';
import { tabsIn, withTabs } from '../../../../src/browser/pages/small/cluster-text.ts';
import { ClusterWork } from '../../../../src/browser/pages/small/cluster-work.ts';
import { convertRevisions } from '../../../../src/browser/state/saved-work/migration/convert.ts';
import type { OldRevision, OriginMarks } from '../../../../src/browser/state/saved-work/revision.ts';
import {
  commandsIn,
  parseCommandLines,
  withCommands,
} from '../../../../src/browser/widgets/cluster/commands-text.ts';

const TAB = 'schedule.ts';
const BOOK = tabsIn(bookCluster)[TAB] ?? '';
const clusterWith = (text: string): string => withTabs(bookCluster, { [TAB]: text });

/** Loads a ClusterWork from fake storage. `texts` maps each storage key to its saved text. */
async function workWith(texts: Record<string, string | undefined>, marks: Partial<OriginMarks> = {}) {
  const revisions = convertRevisions(
    Object.entries(texts).flatMap(([cell, text]): OldRevision[] =>
      text === undefined ? [] : [{ cell, text, began: 0, at: 0, tab: 'earlier', reason: 'typed', ...marks }],
    ),
  );
  const history = async (key: string) => revisions.filter(({ cell }) => cell === key);
  const work = new ClusterWork(
    { tab: 'this', history, saveRevision: async (one) => void revisions.push(one) },
    bookCluster,
  );
  await work.load();
  return { work, history };
}

test.for([
  ['nothing has passed', undefined, undefined, undefined, BOOK, 'book', false],
  ['the first answer', 'one', undefined, undefined, 'one', 'answer', false],
  ['a newer answer for an untouched tab', 'two', 'one', 'one', 'two', 'answer', false],
  ['an edited answer', 'one', 'one', 'edit', 'edit', 'edited', false],
  ['a newer answer for an edited tab', 'two', 'one', 'edit', 'edit', 'edited', true],
  ['a tab that was edited before the exercise', 'one', undefined, 'edit', 'edit', 'edited', true],
  ['a handout with the book’s text', 'one', 'one', BOOK, BOOK, 'book', true],
  ['the book’s solution as an answer', BOOK, undefined, undefined, BOOK, 'book', false],
] as const)(
  'a tab gets the right text and origin: %s',
  async ([, passed, taken, saved, text, owner, isOffered]) => {
    const { work } = await workWith({
      'small/schedule.ts': 'a later attempt',
      'small/admission.ts': 'an experiment',
      'Passed: small/schedule.ts': passed,
      'Notes: small/cluster.ts': JSON.stringify({ taken: { [TAB]: taken } }),
      'small/cluster.ts': saved && clusterWith(saved),
    });
    expect(work.trustedText).toBe(clusterWith(text));
    expect(tabOriginOf(work.trustedText, TAB, work.sources)).toBe(owner);
    expect(findTabsWithOfferedAnswers(work.trustedText, work.sources)).toEqual(isOffered ? [TAB] : []);
  },
);

test('importing an exercise’s answer keeps the tab’s edit in the history, even if the notes are corrupt', async () => {
  const { work, history } = await workWith({
    'Passed: small/schedule.ts': 'one',
    'Notes: small/cluster.ts': '{"tak',
    'small/cluster.ts': clusterWith('edit'),
  });
  await work.importAnswer(TAB);
  expect((await history('small/cluster.ts')).map(({ text }) => tabsIn(text)[TAB])).toEqual(['edit', 'one']);
  expect(work.notes.taken).toEqual({ [TAB]: 'one' });
});

test('code from a link isn’t trusted until it has run', async () => {
  const { work } = await workWith({
    'small/cluster.ts': clusterWith('linked'),
    'Notes: small/cluster.ts': JSON.stringify({ beforeLink: clusterWith('edit') }),
  });
  expect(work.trustedText).toBe(clusterWith('edit'));
});

test.each(['small/cluster.ts', 'Passed: small/schedule.ts'])(
  '%s from an imported file isn’t trusted until it has run',
  async (key) => {
    const texts = { [key]: key.startsWith('Passed') ? 'theirs' : clusterWith('theirs') };
    for (const waitsForRun of [true, false]) {
      const { work } = await workWith(texts, { isFromOutside: true, waitsForRun });
      expect([tabsIn(work.trustedText)[TAB], work.hasWaitingCode]).toEqual([
        waitsForRun ? BOOK : 'theirs',
        waitsForRun,
      ]);
    }
  },
);

test('pasted lines are parsed into commands, which are saved unchanged', () => {
  const lines = parseCommandLines(
    '\uFEFF$ kubectl run a \\\r\n  --image b\r\n\r\n# why\n- kubectl get "a: #b"\n//# file=custom.ts',
  );
  expect(lines).toEqual(['kubectl run a --image b', 'kubectl get "a: #b"', '//# file=custom.ts']);
  for (const some of [lines, []]) {
    expect(commandsIn(withCommands(bookCluster, some))).toEqual(some);
    expect(tabsIn(withCommands(bookCluster, some))).toEqual(tabsIn(bookCluster));
  }
});
