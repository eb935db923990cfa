// @module-tag slow
/**
 * An embed runs today's program, and has to show the situation that it showed in its release. Today's close-up
 * also draws the released program, so rewording a caption doesn't break the comparison.
 */
import { describe, expect, test } from 'vitest';
import { settingsIn, withSettings } from '../../src/browser/pictures/close-ups/settings.ts';
import { programOfFragment } from '../../src/browser/pictures/close-ups/share/embed-link.ts';
import { version2 } from '../../src/browser/pictures/close-ups/share/version-2.ts';
import { type Drawn, draw, play, programOf } from '../browser/pictures/close-ups/play.ts';
import { runText } from '../content/run-cell.ts';
import { closeUpOf, recordedProgram, releases } from './recordings.ts';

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

describe.each(releases)('release $name', (release) => {
  const { embeds, embedVersion } = release;
  for (const { step, fragment, settings, printed } of embeds)
    test(`${step} with ${JSON.stringify(settings)}`, async () => {
      const closeUp = await closeUpOf(step);
      // Version 2's programs had their settings in constants, and some had other names.
      const [places, former] = embedVersion === 2 ? [undefined, version2[step]] : [closeUp.settings];
      const program = programOfFragment(fragment, programOf(closeUp), embedVersion, closeUp.settings, former);
      if (!former) expect(settingsIn(program, places)).toMatchObject(settings);
      if (!printed) return;
      const run = await runText(withSettings(recordedProgram(closeUp.program, release), settings, places));
      expect(run.shown).toEqual(printed);
      const before = draw(closeUp, run);
      const today = await play(closeUp, () => program);
      // Today's busy days have other Pods.
      if (settings['busyDay'])
        expect(today.scene).toMatchObject({ subject: before.scene.subject, facts: {} });
      else expect(situationOf(today)).toEqual(situationOf(before));
    });
});
