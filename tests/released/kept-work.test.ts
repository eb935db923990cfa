/** Released saved work and permalinks open whole, print what they printed, and get a picture. */
import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { draw } from '../browser/pictures/close-ups/play.ts';
import { programFor, runText } from '../content/run-cell.ts';
import { closeUpOf, releases } from './recordings.ts';

/** A comparison of schedulers keeps its table, but the sentences above and below that table can be reworded. */
const withoutSummary = (printed: string): string =>
  /^mean \(range\).*(?:\n.* {2}.*)+/m.exec(printed)?.[0] ?? printed;

describe.each(releases)('release $name', ({ workFile, links }) => {
  const { revisions } = readWorkFile(workFile);

  test('the file of saved work and the permalinks open whole', async () => {
    const { format: _, version: __, ...contents } = JSON.parse(workFile);
    expect(readWorkFile(workFile)).toEqual(contents);
    expect(await Promise.all(links.map(({ hash }) => decodeLink(hash)))).toEqual(
      links.map(({ cell, defaults }, index) => ({ cell, defaults, code: revisions[index]?.text })),
    );
  });

  for (const [index, { cell, text }] of revisions.entries()) {
    const name = basename(cell, '.ts');
    test(`${name} saved as text ${index + 1} prints what it printed`, { tags: ['slow'] }, async () => {
      const run = await runText(programFor(cell, text));
      expect(run.error).toBeUndefined();
      expect(run.shown.map(withoutSummary)).toEqual(links[index]?.printed?.map(withoutSummary));
      if (!cell.startsWith('steps/')) return;
      const picture = draw(await closeUpOf(name), run, { program: text });
      expect(picture.stops).not.toEqual([]);
      expect(picture.text).not.toMatch(/undefined|NaN/);
    });
  }
});
