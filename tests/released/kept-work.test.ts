/** Released saved work and permalinks open whole, print what they printed, and get a picture. */
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { draw } from '../browser/pictures/close-ups/play.ts';
import { programFor, runText } from '../content/run-cell.ts';
import { closeUpOf, recordedLinks, recordedWorkFile } from './recordings.ts';

const { revisions } = readWorkFile(recordedWorkFile);

test('the file of saved work and the permalinks open whole', async () => {
  const { format: _, version: __, ...contents } = JSON.parse(recordedWorkFile);
  expect(readWorkFile(recordedWorkFile)).toEqual(contents);
  expect(await Promise.all(recordedLinks.map(({ hash }) => decodeLink(hash)))).toEqual(
    revisions.map(({ cell, text }) => ({ cell, code: text })),
  );
});

for (const [index, { cell, text }] of revisions.entries()) {
  const name = basename(cell, '.ts');
  test(`${name} saved as text ${index + 1} prints what it printed`, { tags: ['slow'] }, async () => {
    const run = await runText(programFor(cell, text));
    expect(run.error).toBeUndefined();
    expect(run.shown).toEqual(recordedLinks[index]?.printed);
    if (!cell.startsWith('steps/')) return;
    const picture = draw(await closeUpOf(name), run, { program: text });
    expect(picture.stops).not.toEqual([]);
    expect(picture.text).not.toMatch(/undefined|NaN/);
  });
}
