/** Checks that each text in the fixtures has a card, or else can be read on some page. */
import { copyFileSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, onTestFinished, test } from 'vitest';
import { WorkList } from '../../src/browser/pages/your-work/work-list.tsx';
import { convertRevisions } from '../../src/browser/state/saved-work/migration/convert.ts';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { PLAYGROUND } from '../../src/explain/playground.ts';
import { listCardPlaces } from '../../src/generator/content/card-places.ts';
import { listWorkPlaces } from '../../src/generator/content/work-places.ts';
import { cardOfCode, type Submission } from '../../src/workshop/protocol/shared-code.ts';
import { contents } from '../workshop/server/small-book.ts';
import { newFolder, startClass } from '../workshop/server/started-class.ts';

const pages = new Map(listCardPlaces().map(({ key, path }) => [key, path]));
const places = listWorkPlaces();

const asShown = (text: string): string => renderToString(h('pre', { translate: false }, text));

test.each([...globSync('tests/released/*/*work.json'), 'tests/e2e/saved-work.json'])(
  'each version in %s has a page that edits it, or "Your work" shows it',
  (file) => {
    const inFile = readWorkFile(readFileSync(file, 'utf8'));
    const work = { ...inFile, revisions: convertRevisions(inFile.revisions) };
    const html = renderToString(h(WorkList, { contents: work, places, onRestore() {} }));
    const hasEditor = (key: string): boolean => pages.has(key) || /^(?:story\/|Agenda: )/.test(key);
    const unreadable = work.revisions.filter(
      ({ cell, text }) =>
        text !== '' && !(hasEditor(cell) && cell in places) && !html.includes(asShown(text)),
    );
    expect(unreadable.map(({ cell }) => cell)).toEqual([]);
  },
);

test.each(globSync('tests/released/*/*links.jsonl'))(
  'each permalink in %s has a card, or has its code for the Playground',
  async (file) => {
    const lines = readFileSync(file, 'utf8').trim().split('\n');
    const rows: { hash: string; text?: string }[] = lines.map((line) => JSON.parse(line));
    for (const { hash, text } of rows) {
      const { cell, code } = await decodeLink(hash);
      if (text !== undefined) expect(code, cell).toBe(text);
      if (code === undefined) expect(pages.has(cell), cell).toBe(true);
    }
  },
);

test.each(globSync(['tests/released/*/*.sqlite', 'tests/workshop/server/*.sqlite']))(
  'each handout and submission in %s is served, and leads to its card or else to the Playground',
  async (file) => {
    const folder = newFolder();
    copyFileSync(file, join(folder, 'class.sqlite'));
    const { get } = await startClass(folder);
    const database = new DatabaseSync(join(folder, 'class.sqlite'), { readOnly: true });
    onTestFinished(() => database.close());
    // This class's book lacks most of the cards.
    const pathOf = (key: unknown): string =>
      contents.cards.find(({ cell }) => cell === key)?.path ?? PLAYGROUND.path;

    const handouts = database
      .prepare('SELECT id, cell, CAST(text AS TEXT) AS text FROM handouts WHERE recipient IS NULL')
      .all();
    const listed = (await get('lesson', '')).handouts;
    for (const { id, cell, text } of handouts) {
      expect(listed).toContainEqual(expect.objectContaining({ id, path: pathOf(cell) }));
      expect(await get(`handouts/${id}`, '')).toMatchObject({ text });
    }
    for (const { id, cell, text } of database
      .prepare('SELECT id, cell, CAST(text AS TEXT) AS text FROM submissions')
      .all()) {
      const served: Submission = await get(`submissions/${id}`);
      expect(served).toMatchObject({ text });
      expect(cardOfCode(contents.cards, served.cell).path).toBe(pathOf(cell));
    }
  },
);
