/** Tests choosing a scheduler profile on the workbench, and exporting its configuration. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { configurationOf } from '../../../../src/browser/pages/workbench/files/download-configuration.ts';
import { withProfile } from '../../../../src/browser/pages/workbench/profiles.ts';
import { buildSchedulerConfiguration } from '../../../../src/cli/extender/configuration.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';

test('the chosen profile is included in the download and in the extender’s scheduler configuration', () => {
  const original = readCardText('workbench/score.ts');
  expect(configurationOf(original, original, true)).toBeUndefined();
  const enabled = [{ name: 'NodeResourcesFit', weight: 9 }];
  const tight = { schedulerName: 'tight', plugins: { score: { enabled: [...enabled, { name: 'Yours' }] } } };
  const config = JSON.stringify({ kind: 'KubeSchedulerConfiguration', profiles: [{}, tight] });
  const text = withProfile(withProfile(withFile(original, 'scheduler.yaml', config), 'other'), 'tight');
  expect(text.match(/profile: .*/g)).toEqual(["profile: 'tight',"]);
  const kept = parse(configurationOf(text, original, false) ?? '');
  expect(kept.profiles).toEqual([{ schedulerName: 'default-scheduler', plugins: { score: { enabled } } }]);
  const settings = { filters: false, weight: 3, replaces: [], configured: false, kept };
  expect(buildSchedulerConfiguration(settings, 'yours', { url: '', watches: true })).toMatchObject({
    profiles: [{ schedulerName: 'yours', plugins: { score: { enabled } } }],
  });
});
