/**
 * Checks that the URL of an embed (a close-up on another site) from an earlier release still shows the same
 * situation. The current close-up draws both the old and the current program, so rewording a caption doesn't
 * break the comparison.
 */
import { expect } from 'vitest';
import { readSettings, withSettings } from '../../src/browser/pictures/close-ups/settings.ts';
import { buildEmbedProgram } from '../../src/browser/pictures/close-ups/share/embed-link.ts';
import { version2 } from '../../src/browser/pictures/close-ups/share/version-2.ts';
import { workbenchAfter, workbenchKey } from '../../src/explain/workbenches.ts';
import { loadEmbedContent } from '../../src/generator/programs/embedded.ts';
import { type DrawnCloseUp, draw } from '../browser/pictures/close-ups/play.ts';
import {
  allReleases,
  type RecordedEmbed,
  type Release,
  recordedProgram,
  withoutSummary,
} from './recordings.ts';
import { runOnce } from './run-once.ts';

/**
 * Returns a picture's stops and caption, without what has changed on purpose since earlier releases:
 * durations and request counts, the position of the reader's filter in step 13, and the name and rules of
 * step 9's policy.
 */
const situationOf = ({ stops, caption }: DrawnCloseUp<unknown>): object => ({
  stops: stops.filter((name) => name !== 'Yours'),
  caption: caption
    .replace(/[\d.]+ (?=ms|requests)/g, '')
    .replace('your-policy', 'no-privileged')
    .replace('“containers” and ', ''),
});

/** The settings that only apply to a run with one Pod. `BUSY_DAY_SETTINGS` only apply to a busy day. */
const ONE_POD_SETTINGS = [
  'taintWeight',
  'roomWeight',
  'isCordoned',
  'disk',
  'cpu',
  'automount',
  'sendsRisky',
];
const BUSY_DAY_SETTINGS = ['request', 'user', 'groups', 'extra'];

export async function checkEmbed(embed: RecordedEmbed, release: Release): Promise<void> {
  const { step, fragment, settings, printed, programIn = release.name } = embed;
  const { embedVersion } = release;
  const { closeUp, program: original } = await loadEmbedContent(step);
  // Programs of embed version 2 have their settings in constants, some under other names.
  const [places, former] = embedVersion === 2 ? [undefined, version2[step]] : [closeUp.settings];
  const program = buildEmbedProgram(fragment, original, embedVersion, closeUp.settings, former);
  const irrelevantNames = settings['busyDay'] ? ONE_POD_SETTINGS : BUSY_DAY_SETTINGS;
  const relevantSettings = Object.entries(settings).filter(
    ([name]) => !('busyDay' in settings && irrelevantNames.includes(name)),
  );
  if (!former) expect(readSettings(program, places)).toMatchObject(Object.fromEntries(relevantSettings));
  if (!printed) return;
  // For a busy day, the released program is the one that was saved for the workbench.
  const workbench = !former && settings['busyDay'] && workbenchAfter(closeUp.program);
  const source = allReleases.find(({ name }) => name === programIn);
  const released = recordedProgram(workbench ? workbenchKey(workbench) : closeUp.program, source);
  // A step's program already runs one Pod, and setting `busyDay` would replace it with the current program.
  const { busyDay, ...onePod } = settings;
  const wanted = former || busyDay ? settings : onePod;
  const replayed = await runOnce(withSettings(released, wanted, places));
  expect(replayed.shown.map(withoutSummary)).toEqual(printed.map(withoutSummary));
  const run = await runOnce(program);
  expect(run.error).toBeUndefined();
  const [before, today] = [draw(closeUp, replayed), draw(closeUp, run, { program })];
  // Version 2's busy days have different Pods, so only the subject can be compared.
  if (former && settings['busyDay'])
    expect(today.scene).toMatchObject({ subject: before.scene.subject, facts: {} });
  else expect(situationOf(today)).toEqual(situationOf(before));
}
