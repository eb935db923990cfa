/** Tests the drafts and links of earlier releases that have a chapter's wrapped file in step 7 or 14. */
import { expect, test } from 'vitest';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { settings } from '../../../../src/browser/pictures/close-ups/steps/mutating-admission/settings.ts';
import { settings as scoreSettings } from '../../../../src/browser/pictures/close-ups/steps/score/settings.ts';
import { explainMistakes } from '../../../../src/browser/widgets/cell/mistakes.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { bookFile, runCleanly, scheduler, wrap } from '../../../explain/bring/chapter-files.ts';

const [WEBHOOK, SCORE] = ['steps/mutating-admission.ts', 'steps/score.ts'];

test('step 7’s switches work on a brought file, and switching them off restores it', async () => {
  const text = withFile(readCardText(WEBHOOK), 'webhook.ts', wrap('admission.ts', bookFile('admission.ts')));
  const switched = withSettings(text, { swapsImage: true, addsCache: true }, settings);
  expect((await runCleanly(switched)).shown.join().match(/runs \S*redis/g)).toHaveLength(2);
  expect(withSettings(switched, { swapsImage: false, addsCache: false }, settings)).toBe(text);
});

test('step 14’s slider works on a brought file that has a weight of its own', () => {
  const code = wrap('scheduler.ts', scheduler('weight * node.room', 'const weight = 10;'));
  const text = withFile(readCardText(SCORE), 'plugin.ts', code);
  expect(readSettings(text, scoreSettings)['yourWeight']).toBe(3);
  expect(withSettings(text, { yourWeight: 4 }, scoreSettings)).toBe(
    text.replace('weight_ = 3', 'weight_ = 4'),
  );
});

test('a line from chapter 2 works in step 7’s starter', async () => {
  const text = readCardText(WEBHOOK).replace('// Your code', "pod.metadata.labels.tier = 'gold';\n$&");
  expect((await runCleanly(text)).shown.join()).toContain('gold');
});

test('a plugin that reads node.room gets advice, unless it was brought', () => {
  const source = { key: SCORE, original: readCardText(SCORE) };
  const adviceFor = (code: string): string | undefined =>
    explainMistakes({ source, kind: {} }, withFile(source.original, 'plugin.ts', code), {
      outputs: [],
      events: [],
    }).hint;
  expect(adviceFor('export const plugin = { filter: (pod, node) => node.room > 0 };')).toContain('chapter 3');
  expect(adviceFor(wrap('scheduler.ts', bookFile('scheduler.ts')))).toBeUndefined();
});
