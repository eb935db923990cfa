/** Released saved work, permalinks and embeds open whole, and get a picture. Saved programs print what they printed. */
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import type { CloseUp } from '../../src/browser/pictures/close-ups/close-up.ts';
import { programOfFragment } from '../../src/browser/pictures/close-ups/share/embed-link.ts';
import { version2 } from '../../src/browser/pictures/close-ups/share/version-2.ts';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { draw, play } from '../close-ups/play.ts';
import { programFor, runText } from '../content/run-cell.ts';
import { recordedEmbeds, recordedLinks, recordedWorkFile } from './recordings.ts';

const { revisions } = readWorkFile(recordedWorkFile);

const closeUpOf = async (step: string): Promise<CloseUp> =>
  (await import(`../../src/browser/pictures/close-ups/steps/${step}.tsx`)).closeUp;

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

for (const { step, fragment } of recordedEmbeds.filter(({ fragment }) => fragment === ''))
  test(`${step} in a version 2 embed gets a picture`, { tags: ['slow'] }, async () => {
    const closeUp = await closeUpOf(step);
    const { stops } = await play(closeUp, (original) =>
      programOfFragment(fragment, original, 2, closeUp.settings, version2[step]),
    );
    expect(stops).not.toEqual([]);
  });
