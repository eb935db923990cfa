/** Tests which edits automatically switch a workbench's sample webhook or sample policy on or off. */
import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import { connectSampleWebhook } from '../../../../src/browser/pages/workbench/sample-webhook.ts';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp as mutate } from '../../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import { closeUp as validate } from '../../../../src/browser/pictures/close-ups/workbench/validate.tsx';
import { Notices } from '../../../../src/browser/widgets/cell/notices.tsx';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';

const POLICY = 'kind: MutatingAdmissionPolicy';

function open({ program: key, settings }: typeof mutate | typeof validate, saved = (text: string) => text) {
  const original = readCardText(key);
  const [text, notices] = [signal(original), new Notices()];
  const write = async (next: string) => void (text.value = next);
  const cell = { source: { key, original }, text, notices, write };
  const amendEdit = connectSampleWebhook(cell, settings);
  text.value = saved(original);
  return {
    notice: (name = 'webhook') => notices.byName.value[name],
    policy: () => fileIn(text.value, 'policy.yaml'),
    /** Replaces a file's content as if it were typed, and returns whether the webhook is on afterward. */
    type(file: string, content: string) {
      text.value = amendEdit?.(withFile(text.value, file, content)) ?? '';
      return readSettings(text.value, settings)['hasWebhook'];
    },
  };
}

test.for(['policy.yaml', 'objects.yaml'])(
  'adding a policy to %s switches the sample webhook off, but only once',
  (file) => {
    const { type, notice } = open(mutate, (text) => withSettings(text, { reinvokes: true }, mutate.settings));
    expect([type(file, `# ${POLICY}`), type(file, `${POLICY}Binding`), type(file, POLICY)]).toEqual([
      true,
      true,
      false,
    ]);
    expect(notice()?.message).toContain('switched off our sample');
    notice()?.actions?.[0]?.press();
    expect([notice(), type(file, ''), type(file, POLICY)]).toEqual([undefined, true, true]);
  },
);

test.for([
  ['a saved policy', (text: string) => withFile(text, 'policy.yaml', POLICY)],
  ['the reader’s webhook', (text: string) => text.replace("team: 'web'", "team: 'db'")],
] as const)('with %s, editing the policy leaves the webhook on', ([, saved]) => {
  const { type, notice } = open(mutate, saved);
  expect([type('policy.yaml', `${POLICY}\n`), notice()]).toEqual([true, undefined]);
});

test('editing the sample webhook switches it on, but one that the reader switched off stays off', () => {
  expect(open(validate).type('webhook.ts', '// Mine')).toBe(true);
  const { type, notice } = open(validate, (text) => withFile(text, 'webhook.ts', '// Mine'));
  expect([type('webhook.ts', '// Ours'), notice()?.message]).toEqual([
    false,
    'Your webhook is switched off.',
  ]);
});

test('the first edit of the webhook comments out the sample policy, and a button brings it back', () => {
  const { type, notice, policy } = open(validate);
  const sample = policy();
  type('webhook.ts', '// Mine');
  expect(policy()).not.toMatch(/^[^#]/m);
  notice('policy')?.actions?.[0]?.press();
  type('webhook.ts', '// Ours');
  expect([policy(), notice('policy')]).toEqual([sample, undefined]);
});

test.for(['policy.yaml', 'webhook.ts'])(
  'with a saved %s, editing the webhook leaves the policy unchanged',
  (file) => {
    const { type, notice, policy } = open(validate, (text) => withFile(text, file, POLICY));
    const saved = policy();
    type('webhook.ts', '// Mine');
    expect([policy(), notice('policy')]).toEqual([saved, undefined]);
  },
);
