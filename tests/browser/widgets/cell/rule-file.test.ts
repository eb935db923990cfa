/**
 * Tests the tabs, controls, download and drag-and-drop of a card whose "rule" (the reader's plugin, hook or
 * policy) is in a separate file.
 */
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import {
  describeMissingSettings,
  readSettings,
  withSettings,
} from '../../../../src/browser/pictures/close-ups/settings.ts';
import { settings } from '../../../../src/browser/pictures/close-ups/steps/score/settings.ts';
import { zipProgram } from '../../../../src/browser/widgets/cell/download-program.ts';
import { withDroppedCode } from '../../../../src/browser/widgets/cell/dropped-code.ts';
import { buildCardProgram, shownTabs } from '../../../../src/browser/widgets/cell/source.ts';
import { readCard } from '../../../../src/generator/programs/card-files.ts';
import { fileIn, splitFiles, withFile } from '../../../../src/runtime/card-text.ts';
import { recordedProgram, releases } from '../../../released/recordings.ts';

const [score, filter] = [readCard('steps/score.ts'), readCard('steps/filter.ts')];

test('the plugin or policy is the first tab, and the program is the last', () => {
  expect(shownTabs(filter, filter.original)).toEqual(['plugin.ts', 'pod.yaml', 'filter.ts']);
  const validate = { ...readCard('workbench/validate.ts'), tab: 'policy.yaml' };
  expect(shownTabs(validate, validate.original)).toEqual([
    'policy.yaml',
    'webhook.ts',
    'objects.yaml',
    'validate.ts',
  ]);
});

test('the weight slider adds `export const weight` to a plugin that has none', () => {
  const text = score.original.replace('export const weight = 3;', '');
  expect(readSettings(text, settings)).toMatchObject({ yourWeight: 3 });
  expect(withSettings(text, { yourWeight: 4 }, settings)).toBe(
    text.replace('  },\n};', '$&\n\nexport const weight = 4;'),
  );
});

test.each([
  ['export const weight = 2 * 2;', 'is set by your code'],
  ['const w = 2; export { w as weight };', 'is set by your code'],
  ['const weight = 2;', 'needs “export”'],
])('the weight slider is disabled, with a reason, for %s', (line, reason) => {
  const text = score.original.replace('export const weight = 3;', line);
  expect(describeMissingSettings(text, settings)['yourWeight']).toContain(reason);
  expect(withSettings(text, { yourWeight: 1 }, settings)).toBe(text);
});

test('a downloaded program’s files import each other, and dropping them on the card restores it', () => {
  const text = withSettings(score.original, { favorite: 'node-2', taintWeight: 1 }, settings);
  const zipped = Object.entries(unzipSync(zipProgram(buildCardProgram(score, text))));
  const files = Object.fromEntries(zipped.map(([name, bytes]) => [name, strFromU8(bytes)]));
  expect(files['score.mts']).toContain("import { plugin } from './plugin.mts';");
  expect(files['plugin.mts']).toContain("from 'one-pod';");
  expect(withDroppedCode(score, score.original, 'plugin.ts', files)?.text).toBe(text);
});

test.each([
  ['mine.ts', 'plugin.ts'],
  ['mine.ts', 'pod.yaml'],
  ['plugin.ts', 'filter.ts'],
])('%s, dropped on %s, replaces plugin.ts', (name, target) => {
  const code = "export const plugin = { name: 'Mine' };";
  expect(withDroppedCode(filter, filter.original, target, { [name]: code })).toEqual({
    tab: 'plugin.ts',
    text: withFile(filter.original, 'plugin.ts', code),
  });
});

test('a dropped single-file program replaces the plugin too', () => {
  const older = fileIn(recordedProgram('steps/score.ts', releases[4])) ?? '';
  expect(withDroppedCode(score, score.original, 'plugin.ts', { 'old.ts': older })?.text).toBe(older);
});

test('a dropped single-file program leaves the YAML tabs unchanged', () => {
  const first = "// import './plugin.ts';\nconst cluster = new Cluster();";
  const text = withFile(filter.original, 'pod.yaml', '# Mine.');
  const dropped = withDroppedCode(filter, text, 'plugin.ts', { 'old.ts': first });
  expect(splitFiles(dropped?.text ?? '')).toEqual({ first, others: { 'pod.yaml': '# Mine.' } });
});

test('a dropped file that the plugin imports gets a tab', () => {
  const files = { 'plugin.ts': "import './prices.ts'; // new Cluster()", 'prices.ts': 'export {};' };
  const dropped = withDroppedCode(score, score.original, 'plugin.ts', files);
  expect(splitFiles(dropped?.text ?? '')).toEqual({ first: fileIn(score.original), others: files });
});

test('dropping several files is rejected if one matches no tab', () => {
  expect(
    withDroppedCode(score, score.original, 'plugin.ts', { 'a.ts': '', 'plugin.ts': '' }),
  ).toBeUndefined();
});
