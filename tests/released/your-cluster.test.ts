/**
 * Checks that work on the "Your cluster" page from release f580c93a still loads. Its reader passed the three
 * exercises, edited a tab and typed commands. Then they opened a link that solves the challenges, and edited
 * its code without running it.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { tabOriginLabels, tabOriginOf } from '../../src/browser/pages/small/answers.ts';
import { bookCluster } from '../../src/browser/pages/small/book-cluster.ts';
import { ClusterWork } from '../../src/browser/pages/small/cluster-work.ts';
import { convertRevisions } from '../../src/browser/state/saved-work/migration/convert.ts';
import type { OldRevision, Revision } from '../../src/browser/state/saved-work/revision.ts';
import { buildCardProgram, shownTabs } from '../../src/browser/widgets/cell/source.ts';
import { readLogOrError } from '../../src/browser/widgets/cluster/log-or-error.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { YOUR_CLUSTER } from '../../src/explain/course.ts';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { prerenderCluster } from '../../src/generator/stills/still-cluster.ts';

interface RecordedRun {
  readonly text: string;
  readonly commands: readonly { readonly line: string; readonly printed: string }[];
}

interface RecordedCluster {
  /** The revisions as stored in the browser's database. An exported work file would omit `isFromOutside`. */
  readonly revisions: readonly OldRevision[];
  /**
   * The label of each editor tab in the reader's cluster, which says whose code it has, such as "the book’s".
   */
  readonly owners: Readonly<Record<string, string>>;
  readonly own: RecordedRun;
  readonly link: RecordedRun & { readonly hash: string };
}

const { revisions, owners, own, link }: RecordedCluster = JSON.parse(
  readFileSync(new URL('f580c93a/cluster.json', import.meta.url), 'utf8'),
);
const history = async (key: string): Promise<Revision[]> =>
  convertRevisions(revisions).filter(({ cell }) => cell === key);

test('loading restores the reader’s trusted code, and which tabs hold their exercise answers', async () => {
  const work = new ClusterWork({ tab: 'today', history, saveRevision: async () => {} }, bookCluster);
  await work.load();
  expect(work.trustedText).toBe(own.text);
  expect(work.notes.taken).toEqual(work.sources.passed);
  // Skip tabs with the book's code, which may have changed since the release.
  for (const [tab, owner] of Object.entries(owners))
    if (owner !== 'the book’s')
      expect(tabOriginLabels[tabOriginOf(own.text, tab, work.sources)], tab).toBe(owner);
});

test('a revision with `isFromOutside` counts as someone else’s code, even if it was saved as typed', () => {
  const typed = revisions
    .filter(({ cell }) => cell === YOUR_CLUSTER.key)
    .map((each): OldRevision => ({ ...each, reason: 'typed' }));
  expect(convertRevisions(typed).map(({ isFromOutside }) => isFromOutside)).toEqual([undefined, true]);
});

test('the permalink decodes to the same code', async () => {
  expect(await decodeLink(link.hash)).toEqual({ cell: YOUR_CLUSTER.key, code: link.text });
});

test.each([
  ['the reader’s cluster', own],
  ['the link’s cluster', link],
])(
  '%s still has the same tabs and prints the same output',
  { tags: ['slow'] },
  async (_, { text, commands }) => {
    const { source } = await prerenderCluster();
    expect(shownTabs(source, text)).toEqual(Object.keys(owners));
    const program = buildCardProgram(source, text);
    const { log, error } = readLogOrError({
      outputs: (await runAtBuild(program.entry, { program })).outputs,
    });
    expect([error, log?.bug]).toEqual([undefined, undefined]);
    expect(log?.commands).toMatchObject(commands);
  },
);
