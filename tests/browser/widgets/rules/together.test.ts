/** Tests the checkboxes that run another step's rule on a card. */

import { afterEach, describe, expect, test, vi } from 'vitest';
import { mergeLessonWork } from '../../../../src/browser/pages/links/lesson-work.ts';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { FROM_LINK, OWN } from '../../../../src/browser/state/saved-work/origin.ts';
import { mergeHistories, type Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { resetActionOf, undoActionOf } from '../../../../src/browser/widgets/cell/reset.ts';
import { findMissingLabel } from '../../../../src/browser/widgets/rules/missing-label.ts';
import { RuleBox } from '../../../../src/browser/widgets/rules/rule-box.ts';
import {
  isSameRule,
  readRuleFiles,
  tickRule,
  untickAll,
  untickRule,
} from '../../../../src/browser/widgets/rules/tick-rule.ts';
import { readCalls } from '../../../../src/explain/questions/calls.ts';
import { otherRulesOf, type StepRule, stepRules, tickedRulesOf } from '../../../../src/explain/step-rules.ts';
import { type Workbench, workbenchAfter, workbenchKey } from '../../../../src/explain/workbenches.ts';
import { readCard, readCardText } from '../../../../src/generator/programs/card-files.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { runText } from '../../../content/run-cell.ts';
import { readFixture, recordedProgram } from '../../../released/recordings.ts';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

const [webhook, policy, filter, score] = stepRules as [StepRule, StepRule, StepRule, StepRule];
const book = ({ key }: StepRule): string => readCardText(key);

const tick = (card: StepRule, text: string, rule: StepRule, source = book(rule)): string =>
  tickRule(card.key, text, rule, readRuleFiles(source, rule.file));
const tickAll = (card: StepRule, text: string, rules = otherRulesOf(card.key)): string =>
  rules.reduce((ticked, rule) => tick(card, ticked, rule), text);

const ordersOf = (rules: StepRule[]): StepRule[][] =>
  rules.length < 2
    ? [rules]
    : rules.flatMap((rule, at) => ordersOf(rules.toSpliced(at, 1)).map((rest) => [rule, ...rest]));

async function callsOf(text: string): Promise<string[]> {
  const run = await runText(text);
  expect(run.error).toBeUndefined();
  return readCalls(run).map(({ callee, input, result }) => `${callee} ${input} ${result}`);
}

describe.each(stepRules)('on the card of step $step', (card) => {
  test('ticking and unticking in any order restores the text', () => {
    const orders = ordersOf(otherRulesOf(card.key));
    for (const text of orders.map((order) => tickAll(card, book(card), order))) {
      expect(tickedRulesOf(card.key, text)).toHaveLength(3);
      for (const order of orders)
        expect(order.reduce((rest, rule) => untickRule(card.key, rest, rule), text)).toBe(book(card));
    }
  });

  test('ticking and unticking restores reformatted programs', () => {
    const program = fileIn(book(card)) ?? '';
    const formats = [
      program.replaceAll('\n', '\r\n'),
      program.replaceAll(';', '').replaceAll("'", '"'),
      program.replaceAll('\n', ' // Mine.\n'),
      `\uFEFF${program.replaceAll('\n', ' \n')}\n`,
    ].map((each) => withFile(book(card), undefined, each));
    for (const text of formats) expect(untickAll(card.key, tickAll(card, text))).toBe(text);
  });

  test('all four rules are called, each under its own name', async () => {
    const calls = await callsOf(tickAll(card, book(card)));
    expect([...new Set(calls.map((call) => call.split(' ')[0]))]).toEqual([
      'yours.example.com',
      'no-privileged',
      card === filter ? 'Yours' : 'YourFilter',
      card === score ? 'Yours' : 'YourScore',
    ]);
  });

  test('the workbench only takes the card’s own rule', () => {
    const workbench = workbenchAfter(card.key) as Workbench;
    const original = readCardText(workbenchKey(workbench));
    const merge = (lesson: string) => mergeLessonWork(workbench, { original }, { lesson, current: original });
    const edited = withFile(book(card), card.file, `${fileIn(book(card), card.file)}\n`);
    const combined = tickAll(card, edited);
    expect(merge(edited)).toMatchObject({ tab: card.file });
    for (const text of [combined, combined.replace('[webhook]', '[webhook, another]')])
      expect(merge(text)).toEqual(merge(edited));
  });
});

test('ticking a plugin adds the nodes’ labels to a program that lacks them', async () => {
  const saved = book(policy).replace(/\{\s*nodeLabels:.*?\n\}\)/s, ')');
  const text = tick(policy, saved, filter, book(filter).replace('broken', 'hdd'));
  expect(await callsOf(text)).toContain('YourFilter node-3 no');
});

test.each([
  ["new (class { name = 'Yours'; #points = 7; score() { return this.#points; } })()", 'YourScore'],
  ["{ name: 'Yours', create: () => ({ score: () => 7 }) }", 'YourScore'],
  ["{ name: 'Mine', score: () => 7 }", 'Mine'],
])('the ticked plugin %s runs as %s', async (plugin, name) => {
  const source = withFile('', 'plugin.ts', `export const plugin = ${plugin};`);
  expect(await callsOf(tick(filter, book(filter), score, source))).toContain(`${name} node-1 7`);
});

test('a rule’s imported tabs come along, and don’t replace the card’s tabs of the same name', async () => {
  const withHelper = (rule: StepRule, old: string, value: string): string =>
    withFile(
      book(rule)
        .replace(old, 'value')
        .replace('export const plugin', "import { value } from './value.ts';\n$&"),
      'value.ts',
      `export const value = '${value}';`,
    );
  const [card, source] = [withHelper(score, "'none'", 'node-2'), withHelper(filter, "'broken'", 'hdd')];
  const text = tick(score, card, filter, source);
  expect(await callsOf(text)).toEqual(expect.arrayContaining(['YourFilter node-3 no', 'Yours node-2 100']));
  expect(isSameRule(readRuleFiles(text, filter.copy), readRuleFiles(source, filter.file))).toBe(true);
  expect(untickRule(score.key, text, filter)).toBe(card);
});

test('an earlier release’s program with the chapters’ files runs on step 14, and its plugin reaches the workbench', async () => {
  const lesson = recordedProgram(score.key, { workFile: readFixture('00191c5a/work.json') });
  expect(tickedRulesOf(score.key, lesson)).toEqual([webhook]);
  expect((await runText(lesson)).shown.join()).toContain('node-2 has the highest total');
  const workbench = workbenchAfter(score.key) as Workbench;
  const original = readCardText(workbenchKey(workbench));
  expect(mergeLessonWork(workbench, { original }, { lesson, current: original })).toMatchObject({
    text: expect.stringContaining('isData'),
  });
});

test('a ticked webhook joins the program’s own admission options', () => {
  const text = book(score).replace('new Cluster({', '$& admission: { disabled: [] },');
  expect(tick(score, text, webhook)).toContain('admission: { mutating: [webhook], disabled: [] }');
  expect(untickAll(score.key, tick(score, text, webhook))).toBe(text);
});

test.each([
  [score, 'pod.metadata.labels?.team', 'team'],
  [score, "pod.metadata.labels?.['example.com/tier']", 'example.com/tier'],
  [score, '(() => { const { team } = pod.metadata.labels ?? {}; return team; })()', 'team'],
  [score, '(() => { const { labels = {} } = pod.metadata; return labels.team; })()', 'team'],
  [score, 'pod.metadata.labels?.run', undefined],
  [score, 'pod.metadata.name + node.labels.disk', undefined],
  [score, '// pod.metadata.labels?.team', undefined],
  [filter, 'pod.metadata.labels?.run', 'run'],
])('findMissingLabel %#: a plugin that reads $1 misses the label $2', async (card, read, label) => {
  const text = book(card).replace('(pod, node, state) {', `$&\n${read};`);
  expect(findMissingLabel(card.key, text, (await runText(text)).events)).toBe(label);
});

test('findMissingLabel finds nothing once a ticked webhook adds the label', async () => {
  const text = tick(score, book(score).replace('node.name', 'pod.metadata.labels?.team'), webhook);
  expect(findMissingLabel(score.key, text, (await runText(text)).events)).toBeUndefined();
});

describe('the webhook’s checkbox on step 14', () => {
  const ofTeam = (team: string): string => book(webhook).replace("'web'", `'${team}'`);
  afterEach(() => void vi.unstubAllGlobals());

  async function open(saved: Partial<Revision> = {}): Promise<{ cell: Cell; box: RuleBox }> {
    let stored: Revision[] = [
      {
        cell: webhook.key,
        began: 0,
        at: 0,
        tab: '',
        reason: 'typed',
        text: ofTeam('db'),
        waitsForRun: false,
        ...saved,
      },
    ];
    const work = {
      tab: 'tab',
      history: async (key: string) => stored.filter(({ cell }) => cell === key),
      saveRevision: async (revision: Revision) => void (stored = mergeHistories(stored, [revision])),
    };
    stubEmptyWork(work);
    const cell = new Cell(readCard(score.key), new PageStore(new Runtimes(async () => '')), async () => {});
    const box = new RuleBox(cell, webhook, book(webhook));
    await Promise.all([cell.whenOpen(), box.sourceDraft.load(work)]);
    return { cell, box };
  }

  test('isn’t listed if only step 7’s program is edited', async () => {
    expect((await open({ text: `// Mine.\n${book(webhook)}` })).box.isListed).toBe(false);
  });

  test('names an edited program as left behind, but not one that only has ticks', async () => {
    const { box } = await open({ text: tick(webhook, ofTeam('db'), score, book(score)) });
    expect(box.filesLeftBehind).toEqual([]);
    box.sourceDraft.write(`// Mine.\n${ofTeam('db')}`);
    expect(box.filesLeftBehind).toEqual(['mutating-admission.ts']);
  });

  test('leaves Reset in place after an update, next to its Undo', async () => {
    const { cell, box } = await open();
    await box.toggle();
    box.sourceDraft.write(ofTeam('shop'));
    await box.update();
    expect([resetActionOf(cell)?.label, undoActionOf(cell)?.label]).toEqual(['Reset', 'Undo update']);
  });

  test('offers an update when the original changes, but not when the copy does', async () => {
    const { cell, box } = await open();
    await box.toggle();
    cell.write(cell.text.value.replace("'db'", "'copy'"));
    expect([box.isOutdated, box.sourceDraft.text.value]).toEqual([false, ofTeam('db')]);
    box.sourceDraft.write(ofTeam('shop'));
    expect(box.isOutdated).toBe(true);
    await box.update();
    expect(box.isOutdated).toBe(false);
    await box.toggle();
    const teams = cell.draft.history.value.map(({ text }) => /team: '(\w+)'/.exec(text)?.[1]);
    expect(teams).toEqual(['db', 'copy', 'shop', undefined]);
  });

  test('offers an update when the original goes back to the book’s text', async () => {
    const { cell, box } = await open();
    await box.toggle();
    box.sourceDraft.replace('reset', book(webhook));
    expect(box.isOutdated).toBe(true);
    await box.update();
    expect([box.isOutdated, cell.text.value]).toEqual([false, tick(score, book(score), webhook)]);
  });

  test('is listed and ticked for a link’s webhook, which the book’s doesn’t outdate', async () => {
    const { cell, box } = await open({ text: book(webhook), reason: 'reset' });
    cell.draft.show(tick(score, book(score), webhook, ofTeam('theirs')), FROM_LINK);
    expect([box.isListed, box.isTicked.value, box.isOutdated]).toEqual([true, true, false]);
  });

  test('knows the labels that the webhook’s code names', async () => {
    const { box } = await open({ text: book(webhook).replace('team:', "'example.com/tier':") });
    const names = ['example.com/tier', 'team', 'tie', 'goes'];
    expect(names.filter((name) => box.mentions(name))).toEqual(['example.com/tier']);
  });

  test('lists the calls once the reader has typed in the plugin, but not after a tick or an edit elsewhere', async () => {
    const { cell, box } = await open();
    await box.toggle();
    cell.tabs.pick(undefined);
    cell.applyTypedText(`// Mine.\n${cell.tabs.openText.value}`);
    expect(cell.playback.areCallsRevealed.value).toBe(false);
    cell.tabs.pick('plugin.ts');
    cell.applyTypedText(`// Mine.\n${cell.tabs.openText.value}`);
    expect(cell.playback.areCallsRevealed.value).toBe(true);
  });

  test('brings back what was typed into the copy, even without the original, until a reset', async () => {
    const { cell, box } = await open();
    await box.toggle();
    const fresh = cell.text.value;
    const typed = fresh.replace("'db'", "'copy'");
    cell.write(typed);
    for (const original of [book(webhook), ofTeam('db')]) {
      await box.toggle();
      box.sourceDraft.write(original);
      expect([cell.text.value, box.isListed]).toEqual([book(score), true]);
      await box.toggle();
      expect([cell.text.value, cell.origin.value]).toEqual([typed, OWN]);
    }
    cell.replace('reset', book(score));
    await box.toggle();
    expect(cell.text.value).toBe(fresh);
  });

  test('copies the current rule again if the earlier copy wasn’t edited', async () => {
    const { cell, box } = await open();
    await box.toggle();
    box.sourceDraft.write(ofTeam('shop'));
    await box.toggle();
    await box.toggle();
    expect(cell.text.value).toContain("'shop'");
  });

  test.each([true, false])('copies the origin of a link’s code (waits for Run: %s)', async (waitsForRun) => {
    const { cell, box } = await open({ isFromOutside: true, waitsForRun });
    await box.toggle();
    expect(cell.origin.value).toEqual({ kind: 'outside', waitsForRun, mayUseNetwork: false });
    await box.toggle();
    expect(cell.origin.value).toEqual(OWN);
  });

  test('lets Undo or a tick bring back a link’s copy, which still waits for Run', async () => {
    const { cell, box } = await open();
    const linked = tick(score, book(score), webhook, ofTeam('theirs'));
    cell.draft.show(linked, FROM_LINK);
    await box.toggle();
    cell.undo();
    expect([cell.text.value, cell.origin.value.waitsForRun]).toEqual([linked, true]);
    await box.toggle();
    await box.toggle();
    expect([cell.text.value, cell.origin.value.waitsForRun]).toEqual([linked, true]);
  });

  test.each([
    ['const cluster = new Cluster(options);', 'new Cluster({ … })'],
    ['const cluster = new Cluster({ ...options });', 'new Cluster({ … })'],
    ['const cluster = new Cluster({ admission: { mutating } });', '“mutating”'],
    ['const webhook = 1; const cluster = new Cluster();', '“webhook”'],
  ])('is disabled, with a reason, for %s', async (program, reason) => {
    const { cell, box } = await open();
    cell.write(program);
    expect(box.obstacle).toContain(reason);
  });
});
