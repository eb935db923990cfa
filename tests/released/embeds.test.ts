// @module-tag slow
/**
 * A version 2 embed runs today's program, and has to show the situation that it showed in its release. Today's close-up
 * also draws the released program, so rewording a caption doesn't break the comparison.
 */
import { expect, test } from 'vitest';
import { withSettings } from '../../src/browser/pictures/close-ups/settings.ts';
import { programOfFragment } from '../../src/browser/pictures/close-ups/share/embed-link.ts';
import { version2 } from '../../src/browser/pictures/close-ups/share/version-2.ts';
import { type Drawn, draw, play } from '../browser/pictures/close-ups/play.ts';
import { runText } from '../content/run-cell.ts';
import { closeUpOf, recordedEmbeds, recordedProgram } from './recordings.ts';

/**
 * Leaves out what differs on purpose. Today's programs may run for longer, step 13 calls the reader's filter last, and
 * step 9's policy has another name and a rule for each list.
 */
const situationOf = ({ stops, caption }: Drawn<unknown>): object => ({
  stops: stops.filter((name) => name !== 'Yours'),
  caption: caption
    .replace(/[\d.]+ (?=ms|requests)/g, '')
    .replace('your-policy', 'no-privileged')
    .replace('“containers” and ', ''),
});

for (const { step, fragment, settings, printed } of recordedEmbeds)
  test(`${step} with ${JSON.stringify(settings)}`, async () => {
    const closeUp = await closeUpOf(step);
    const run = await runText(withSettings(recordedProgram(closeUp.program), settings));
    expect(run.shown).toEqual(printed);
    const before = draw(closeUp, run);
    const today = await play(closeUp, (text) =>
      programOfFragment(fragment, text, 2, closeUp.settings, version2[step]),
    );
    // Today's busy days have other Pods.
    if (settings['busyDay']) expect(today.scene).toMatchObject({ subject: before.scene.subject, facts: {} });
    else expect(situationOf(today)).toEqual(situationOf(before));
  });
