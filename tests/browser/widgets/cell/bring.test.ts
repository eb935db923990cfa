import { describe, expect, onTestFinished, test } from 'vitest';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { settings } from '../../../../src/browser/pictures/close-ups/steps/mutating-admission/settings.ts';
import { settings as scoreSettings } from '../../../../src/browser/pictures/close-ups/steps/score/settings.ts';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { FROM_LINK, OWN } from '../../../../src/browser/state/saved-work/origin.ts';
import { Bringer } from '../../../../src/browser/widgets/cell/bring/bringer.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { explainMistakes } from '../../../../src/browser/widgets/cell/mistakes.ts';
import { undo } from '../../../../src/browser/widgets/cell/reset.ts';
import { buildBookRunRequest } from '../../../../src/browser/widgets/close-up/book-request.ts';
import { tickedRulesOf } from '../../../../src/explain/step-rules.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { bookFile, runCleanly, scheduler, wrap } from '../../../explain/bring/chapter-files.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';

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
    explainMistakes(source, withFile(source.original, 'plugin.ts', code), { outputs: [], events: [] }).hint;
  expect(adviceFor('export const plugin = { filter: (pod, node) => node.room > 0 };')).toContain('chapter 3');
  expect(adviceFor(wrap('scheduler.ts', bookFile('scheduler.ts')))).toBeUndefined();
});

describe('Bringer', () => {
  async function openStep14(
    code: string,
    origin = OWN,
    store = new PageStore(new Runtimes(async () => '')),
  ): Promise<{ cell: Cell; bringer: Bringer }> {
    const source = { key: SCORE, original: readCardText(SCORE) };
    const cell = new Cell(source, store, async () => {});
    onTestFinished(() => cell.runs.cancelRerun());
    await cell.draft.load({ tab: 'test', history: async () => [], saveRevision: async () => {} });
    const bringer = new Bringer(cell);
    bringer.sourceDraft.write(withFile('', 'scheduler.ts', code), 'typed', origin);
    return { cell, bringer };
  }

  test('doesn’t offer an unedited file', async () => {
    expect((await openStep14(bookFile('scheduler.ts'))).bringer.offer).toBeUndefined();
  });

  test.each([
    ["+(pod.metadata.labels.team === 'web')", 'admission.ts'],
    ["+(node.labels.disk === 'hdd')", undefined],
  ])('after the score %s, offers %s', async (score, next) => {
    const { bringer } = await openStep14(scheduler(score));
    await bringer.bring(['scheduler.ts']);
    expect(bringer.offer?.files[0]).toBe(next);
  });

  test('one press brings both edited files and ticks the webhook, and one Undo removes both', async () => {
    const { cell, bringer } = await openStep14(scheduler('-node.room'));
    const admission = bookFile('admission.ts').replace("team: 'web'", "team: 'data'");
    bringer.sourceDraft.write(withFile(bringer.sourceDraft.text.value, 'admission.ts', admission), 'typed');
    await bringer.bring(bringer.offer?.files ?? []);
    expect(fileIn(cell.text.value, 'plugin.ts')).toContain('-node.room');
    expect(fileIn(cell.text.value, 'webhook.ts')).toContain("team: 'data'");
    expect(tickedRulesOf(SCORE, cell.text.value)).toMatchObject([{ kind: 'webhook' }]);
    expect(bringer.offer).toBeUndefined();
    await undo(cell);
    expect(cell.text.value).toBe(cell.source.original);
  });

  test('if admission.ts rejects the Pod, the notice says which fields the chapter’s Pod lacks', async () => {
    const { cell, bringer } = await openStep14(scheduler('-node.room'), OWN, nodeStore().store);
    const admission = bookFile('admission.ts').replace(
      'const { team }',
      "if ('dnsPolicy' in pod.spec) throw new Status('Forbidden', 'only plain Pods');\n$&",
    );
    bringer.sourceDraft.write(withFile(bringer.sourceDraft.text.value, 'admission.ts', admission), 'typed');
    await bringer.bring(bringer.offer?.files ?? []);
    await cell.store.start({ ...buildBookRunRequest(cell.source, cell.text.value), trigger: 'button' });
    expect(cell.notices.byName.value['bring']?.message).toMatch(
      /rejected nginx: “only plain Pods”.* Unlike in chapter 2, the Pod already has defaults and .* plugins’ fields/,
    );
  });

  test('code from a link waits for Run, and Undo restores the reader’s own', async () => {
    const { cell, bringer } = await openStep14(scheduler('-node.room'), FROM_LINK);
    const own = cell.source.original.replace("'none'", "'node-3'");
    await cell.write(own, 'typed');
    await bringer.bring(['scheduler.ts']);
    expect(fileIn(cell.text.value, 'plugin.ts')).toContain('-node.room');
    expect(cell.origin.value).toMatchObject({ kind: 'outside', waitsForRun: true });
    await undo(cell);
    expect([cell.text.value, cell.origin.value]).toEqual([own, OWN]);
  });
});
