/** The files that only a busy day reads: editing one, trying a profile, and taking the configuration along. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { configurationOf } from '../../../../src/browser/widgets/cell/download-configuration.ts';
import { isOnlyForBusyDay, withProfile } from '../../../../src/browser/widgets/close-up/busy-day-files.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { schedulerConfiguration } from '../../../../src/cli/extender/configuration.ts';
import { splitFiles, withFile } from '../../../../src/runtime/card-text.ts';

test.for([
  ['mutating-admission', 'objects.yaml'],
  ['validating-admission', 'objects.yaml'],
  ['filter', 'cluster.yaml,scheduler.yaml'],
  ['score', 'cluster.yaml,scheduler.yaml'],
])('in %s, only the busy day reads %s', async ([step, names]) => {
  const { settings } = await import(`../../../../src/browser/pictures/close-ups/steps/${step}/settings.ts`);
  const text = readCardText(`steps/${step}.ts`);
  const found = (card: string): string =>
    Object.keys(splitFiles(card).others)
      .filter((file) => isOnlyForBusyDay(card, file, settings))
      .join();
  expect(found(text)).toBe(names);
  expect(found(withSettings(text, { busyDay: true }, settings))).toBe('');
});

test('the profile that was tried goes into the download, and from there into the extender’s scheduler', () => {
  const original = readCardText('steps/score.ts');
  expect(configurationOf(original, original, true)).toBeUndefined();
  const enabled = [{ name: 'NodeResourcesFit', weight: 9 }];
  const tight = { schedulerName: 'tight', plugins: { score: { enabled: [...enabled, { name: 'Yours' }] } } };
  const config = JSON.stringify({ kind: 'KubeSchedulerConfiguration', profiles: [{}, tight] });
  const text = withProfile(withProfile(withFile(original, 'scheduler.yaml', config), 'other'), 'tight');
  expect(text.match(/profile: .*/g)).toEqual(["profile: 'tight',"]);
  const kept = parse(configurationOf(text, original, false) ?? '');
  expect(kept.profiles).toEqual([{ schedulerName: 'default-scheduler', plugins: { score: { enabled } } }]);
  const settings = { filters: false, weight: 3, replaces: [], configured: false, usesHandle: false, kept };
  expect(schedulerConfiguration(settings, 'yours', { url: '', watches: true })).toMatchObject({
    profiles: [{ schedulerName: 'yours', plugins: { score: { enabled } } }],
  });
});
