/** Tests what a step's page says when its card also runs the reader's rules from other steps. */
import { expect, test } from 'vitest';
import { readRuleFiles, tickRule } from '../../../src/browser/widgets/rules/tick-rule.ts';
import { pickUnfolded } from '../../../src/explain/change/later-steps/edit-summary.ts';
import { stepRules } from '../../../src/explain/step-rules.ts';
import {
  drawStep,
  editCard,
  inWebhook,
  type PageAnswer,
  readPage,
  stepAt,
  suggestedEditsOf,
  type TextEdit,
} from './follow-edit.ts';

/** Edits the cards of some steps, ticks their rules on the card of `step`, and reads that step's page. */
function runTogether(
  step: number,
  edits: Readonly<Record<number, readonly TextEdit[]>>,
): Promise<PageAnswer> {
  const textOf = (number: number): string => editCard(number, ...(edits[number] ?? []));
  let text = textOf(step);
  for (const rule of stepRules)
    if (rule.step !== step && edits[rule.step])
      text = tickRule(
        `steps/${stepAt(step).name}.ts`,
        text,
        rule,
        readRuleFiles(textOf(rule.step), rule.file),
      );
  return readPage(step, text);
}

const favorNode2: TextEdit[] = [["'none'", "'node-2'"]];
const labelAndScore: Record<number, TextEdit[]> = {
  7: [inWebhook("metadata.labels.disk = 'ssd'")],
  14: [['node.name === favorite', 'node.labels.disk === pod.metadata.labels.disk']],
};
const ON_NODE_2 = ['15: It’s bound to node-2', '18: It gets an address on node-2'];
const NEVER_ASKED = 'node-1 wins. Your score was never asked about node-2.';

test('a webhook’s limits rule out the score’s favorite', async () => {
  const { verdict, row, notes, picture } = await runTogether(14, { 7: suggestedEditsOf(7), 14: favorNode2 });
  expect(verdict).toBe('nginx still runs on node-1. It answers on port 80.');
  expect(row).toEqual([
    '7: Your webhook adds limits',
    '8: The limits become requests',
    '13: node-2 is too small',
    '21: Linux enforces the limits',
  ]);
  expect(notes).toEqual([]);
  expect(picture.caption).toBe(`${NEVER_ASKED} Your webhook set limits, so node-2 doesn't have enough CPU.`);
});

test('step 14 names the webhook whose selector leaves one node to score', async () => {
  const { picture } = await runTogether(14, { 7: [inWebhook("spec.nodeSelector = { disk: 'hdd' }")] });
  expect(picture.caption).toMatch(
    /^Only node-3 can run nginx.* Your webhook set nodeSelector, so 2 nodes didn't/,
  );
});

test('step 14 lists the webhook whose label the score reads', async () => {
  const page = await runTogether(14, labelAndScore);
  expect(page.row).toEqual(['7: Your webhook adds a label', ...ON_NODE_2]);
  expect(page.picture.caption).toMatch(/^node-2 beats node-1 .* thanks to your plugin/);
  expect((await drawStep(page, 7)).outlined).toEqual(['yours.example.com']);
});

test('step 7 lists the score that reads the webhook’s label', async () => {
  const page = await runTogether(7, labelAndScore);
  expect(page.verdict).toBe('nginx now runs on node-2. It answers on port 80.');
  expect(page.row).toEqual(['14: node-2 is chosen', ...ON_NODE_2]);
  expect((await drawStep(page, 14)).caption).toContain('thanks to your plugin');
});

test('a filter rules out the score’s favorite', async () => {
  const { row, earlier, picture } = await runTogether(14, { 13: [["'broken'", "'ssd'"]], 14: favorNode2 });
  expect(row).toEqual(['13: node-2 is ruled out']);
  expect(earlier[0]?.detail).toBe('Your filter rules out node-2. node-2 had a bad disk.');
  expect(picture.caption).toBe(`${NEVER_ASKED} In step 13, node-2 had a bad disk.`);
});

test('the policy rejects a container that the webhook made privileged', async () => {
  const { verdict, row, picture } = await runTogether(9, {
    7: [inWebhook('nginx.securityContext = { privileged: true }')],
  });
  expect(verdict).toMatch(/^nginx is rejected by no-privileged/);
  expect(row).toEqual(['7: Your webhook sets privileged']);
  expect(picture.caption).toMatch(/^Your policy .* rejects nginx/);
});

test('harmless rules are called under their own names, and only listed if they change something', async () => {
  const { row, notes, picture } = await runTogether(13, {
    7: [["'web'", "'shop'"]],
    9: [['No privileged containers.', 'No.']],
    14: [["'none'", "'nowhere'"]],
  });
  expect([...new Set(picture.scene.calls?.map(({ kind, callee }) => `${kind} ${callee}`))]).toEqual([
    'webhook yours.example.com',
    'policy no-privileged',
    'filter Yours',
    'score YourScore',
  ]);
  expect(row).toEqual(['7: Your webhook adds a label']);
  expect(notes).toEqual([]);
});

test('with all four warm-ups, the page names the rules that were never called', async () => {
  const warmUps = Object.fromEntries(stepRules.map(({ step }) => [step, suggestedEditsOf(step)]));
  const { verdict, row, notes } = await runTogether(14, warmUps);
  expect(verdict).toMatch(/^nginx is rejected by no-privileged/);
  expect(row).toEqual(['7: Your webhook adds limits', '9: A rule rejects the Pod']);
  expect(notes).toEqual(['Your filter and your score were never called for nginx.']);
});

test('a node selector on step 7 finds the label that step 13 draws', async () => {
  const page = await runTogether(7, { 7: [inWebhook("spec.nodeSelector = { disk: 'ssd' }")] });
  expect(page.verdict).toBe('nginx now runs on node-2. It answers on port 80.');
  expect((await drawStep(page, 13)).html).toMatch(/data-node="node-2".*>ssd<.*data-node="node-3"/);
});

test('a score that loses is still listed, even in a folded row', async () => {
  const { row, later } = await runTogether(7, {
    7: [...suggestedEditsOf(7), inWebhook("nginx.env = [{ name: 'A' }, { name: 'A' }]")],
    9: [...suggestedEditsOf(9), ['[Deny]', '[Audit]']],
    14: [
      ["'none'", "'node-3'"],
      ['? 100', '? 10'],
    ],
  });
  expect(row).toEqual(expect.arrayContaining(['9: Your policy audits', '14: node-1 still wins']));
  expect(pickUnfolded(later).map(({ step }) => step)).toEqual([8, 9, 11, 14]);
});

test.each([
  [13, "spec.nodeName = 'node-3'", /^nginx now runs on node-3/],
  [14, "spec.nodeName = 'node-3'", /^nginx now runs on node-3/],
  [14, "spec.schedulerName = 'mine'", /^nginx gets no node: .*mine/],
  [14, "spec.schedulingGates = [{ name: 'wait' }]", /^nginx gets no node: .*gate/],
])('step %i explains a webhook that bypasses the scheduler with %s', async (step, line, expected) => {
  const { verdict, notes } = await runTogether(step, { 7: [inWebhook(line)] });
  expect(verdict).toMatch(expected);
  expect(notes.join()).toContain('never called');
});

test('a note says what a policy saw of the webhook’s changes', async () => {
  const { notes } = await runTogether(9, {
    7: [inWebhook("metadata.labels = { tier: 'db' }")],
    9: [['!object.spec', "'tier' in object.metadata.labels || object.spec"]],
  });
  expect(notes).toEqual(['Your policy sees the label tier=db, and allows the Pod.']);
});

test.each([
  [
    "spec.containers.push({ name: 'cache', image: 'redis' }); nginx.resources = { limits: { cpu: '1' } }",
    'object.spec.containers.all(c, has(c.resources.limits))',
    'no limits in the container cache',
  ],
  [
    "spec.volumes.push({ name: 'logs', hostPath: { path: '/var/log' } })",
    'object.spec.volumes.all(v, !has(v.hostPath))',
    'Your policy sees the hostPath in the volume logs',
  ],
])('a note names the part of the Pod that a policy rejects: %s', async (line, check, note) => {
  const { notes } = await runTogether(9, {
    7: [inWebhook(line)],
    9: [['!object.spec', `${check} && !object.spec`]],
  });
  expect(notes[0]).toContain(note);
});

test('a toleration opens the control plane, whose taint is drawn', async () => {
  const page = await runTogether(14, {
    7: [inWebhook("spec.tolerations.push({ operator: 'Exists' }); nginx.env = [{ name: 'A' }]")],
    14: [["'none'", "'control-plane'"]],
  });
  expect(page.verdict).toMatch(/^nginx now runs on control-plane/);
  // Two nodes have a taint, and each has three bricks, because the plugin's weight is 3.
  expect((await drawStep(page, 14)).html.match(/Taint OK/g)).toHaveLength(6);
});

test('a filter’s reason is in the singular for one node', async () => {
  const { earlier } = await runTogether(14, {
    13: [
      ["'broken'", "'ssd'"],
      ['had a bad disk', 'were reserved'],
    ],
  });
  expect(earlier[0]?.detail).toContain('node-2 was reserved.');
});
