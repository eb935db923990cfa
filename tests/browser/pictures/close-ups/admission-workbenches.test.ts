/** Tests the controls of the Mutate and Validate workbenches, and what a reader can download after a run. */
import { expect, test } from 'vitest';
import { withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp as mutate } from '../../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import { closeUp as validate } from '../../../../src/browser/pictures/close-ups/workbench/validate.tsx';
import { readDownloadableRules } from '../../../../src/explain/admission/policy-file.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { fileOf, labelingPolicy, pod } from '../../../engine/workbench/trial/trial.ts';
import { draw, programOf, runText } from './play.ts';

const objects = fileOf(pod('root', {}, { namespace: 'team-a' }));

test('the PodSecurity switch covers a reader’s namespace', async () => {
  const text = withFile(programOf(validate), 'objects.yaml', objects);
  const program = withSettings(text, { level: 'restricted' }, validate.settings);
  const { text: shown } = draw(validate, await runText(program), { program });
  expect(shown).not.toContain('It waits for');
  expect(shown).toMatch(
    /Denied by PodSecurity, unless the namespace sets its own level: violates.* Pod team-a\/root/,
  );
});

test.for<[string, boolean, string[]]>([
  ['# Nothing yet.', true, ['webhook']],
  [fileOf(labelingPolicy()), true, ['policy', 'webhook']],
  [fileOf(labelingPolicy()), false, ['policy']],
  [fileOf(labelingPolicy('1 +')), true, []],
])('the download only includes a policy or webhook that ran (%#)', async ([yaml, hasWebhook, wanted]) => {
  const text = withFile(withFile(programOf(mutate), 'objects.yaml', objects), 'policy.yaml', yaml);
  const ran = readDownloadableRules(await runText(withSettings(text, { hasWebhook }, mutate.settings)));
  expect([ran.policy && 'policy', ran.hasWebhook && 'webhook'].filter(Boolean)).toEqual(wanted);
});
