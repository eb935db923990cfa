/** Checks that each text in the fixtures has a card, or else can be read on some page. */
import { copyFileSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { WorkList } from '../../src/browser/pages/your-work/work-list.tsx';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { PLAYGROUND } from '../../src/explain/playground.ts';
import { listCardPlaces } from '../../src/generator/content/card-places.ts';
import { listWorkPlaces } from '../../src/generator/content/work-places.ts';
import { GET as getContents } from '../../src/pages/class/contents.json.ts';
import { draftKeyOf } from '../../src/workshop/protocol/chapter-cards.ts';
import type { ClassContents } from '../../src/workshop/protocol/contents.ts';
import { cardOfCode } from '../../src/workshop/protocol/shared-code.ts';
import { newFolder } from '../workshop/server/started-class.ts';

const pages = new Map(listCardPlaces().map(({ key, path }) => [key, path]));
const places = listWorkPlaces();

/** Renders "Your work" for the contents of a work file. */
const renderWork = (contents: ReturnType<typeof readWorkFile>): string =>
  renderToString(h(WorkList, { contents, places, onRestore() {} }));

const asShown = (text: string): string => renderToString(h('pre', { translate: false }, text));

test.each([...globSync('tests/released/*/*work.json'), 'tests/e2e/saved-work.json'])(
  'each version in %s has a page that edits it, or "Your work" shows it',
  (file) => {
    const contents = readWorkFile(readFileSync(file, 'utf8'));
    const html = renderWork(contents);
    const hasEditor = (key: string): boolean => pages.has(key) || /^(?:story\/|Agenda: )/.test(key);
    const unreadable = contents.revisions.filter(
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

test('each handout and submission in a class leads to its card’s page, or else to the Playground', {
  tags: ['slow'],
}, async () => {
  const { cards }: ClassContents = await (await getContents()).json();
  const keys = globSync(['tests/released/*/*.sqlite', 'tests/workshop/server/*.sqlite']).flatMap(
    readCodeKeys,
  );
  expect(keys.map((key) => cardOfCode(cards, key).path)).toContain(PLAYGROUND.path);
  for (const key of keys) {
    // Each chapter has a card for the chapters' draft.
    const page =
      draftKeyOf(key) === key ? (pages.get(key) ?? PLAYGROUND.path) : expect.stringMatching(/^\d-/);
    expect(cardOfCode(cards, key).path, key).toEqual(page);
  }
});

function readCodeKeys(file: string): string[] {
  const copy = join(newFolder({}), 'class.sqlite');
  copyFileSync(file, copy);
  const database = new DatabaseSync(copy);
  const tables = database.prepare("SELECT name FROM sqlite_master WHERE name IN ('handouts', 'submissions')");
  const rows = tables.all().flatMap(({ name }) => database.prepare(`SELECT cell FROM ${name}`).all());
  database.close();
  return rows.map(({ cell }) => String(cell));
}
