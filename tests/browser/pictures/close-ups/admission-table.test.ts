// @module-tag slow
/**
 * Tests that the admission table never shows an untested object as allowed, and that it offers the kind of
 * request that a policy matches, such as a delete.
 */

import { parseManifests } from '@one-pod/simulator/workbench/trial/manifest-file.ts';
import { expect, test } from 'vitest';
import {
  readSettings,
  type Settings,
  withSettings,
} from '../../../../src/browser/pictures/close-ups/settings.ts';
import {
  digest,
  OBJECT_DIGESTS,
} from '../../../../src/browser/pictures/close-ups/steps/admission/book-objects.ts';
import { closeUp as step9 } from '../../../../src/browser/pictures/close-ups/steps/validating-admission.tsx';
import { closeUp as mutating } from '../../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import { closeUp as validating } from '../../../../src/browser/pictures/close-ups/workbench/validate.tsx';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import {
  binding,
  cronJob,
  fileOf,
  object,
  pod,
  policy,
  rule,
  service,
  workload,
} from '../../../engine/workbench/trial/trial.ts';
import { draw, programOf, runText } from './play.ts';

async function tableFor(
  files: Readonly<Record<string, string>>,
  settings: Settings = {},
  closeUp = validating,
) {
  const program = Object.entries(files).reduce(
    (text, [name, content]) => withFile(text, name, content),
    withSettings(programOf(closeUp), settings, closeUp.settings),
  );
  const run = await runText(program);
  return { ...draw(closeUp, run, { program }), open: (subject: string) => draw(closeUp, run, { subject }) };
}

const privileged = { containers: [{ name: 'a', image: 'nginx', securityContext: { privileged: true } }] };

test('a reader’s Pod named nginx isn’t confused with the book’s, and the counts add up', async () => {
  const objects = fileOf(
    pod('nginx', privileged),
    pod('bad', { containers: [] }),
    workload('Deployment', 'd'),
    service('s'),
  );
  const { text, caption, open, scene } = await tableFor({ 'objects.yaml': objects });
  expect(caption).toBe('1 denied, 1 not tested, 1 allowed, 1 not matched. Select a row for details.');
  expect(text).toContain('Denied by no-privileged: No privileged containers. Pod nginx');
  expect(text).not.toContain('nginx allowed');
  expect(scene.calls?.filter(({ object }) => object === 'nginx')).toMatchObject([{ result: 'rejected' }]);
  expect(text).toContain(
    'Not tested because the API server refused it first: spec.containers: Required value Pod bad Allowed Pods of Deployment d',
  );
  expect(open('Pod bad').caption).toBe('Pod bad never got to your rule, so it wasn’t tested.');
});

test('the summary counts a warning about a workload’s Pods', async () => {
  const { caption } = await tableFor({
    'policy.yaml': fileOf(policy('false', rule('pods')), binding({ validationActions: ['Warn', 'Audit'] })),
    'objects.yaml': fileOf(workload('Deployment', 'd'), service('s')),
  });
  expect(caption).toMatch(/^1 warned, 1 not matched\./);
});

test.each([
  ['objects.yaml', {}, validating],
  ['policy.yaml', {}, step9],
  ['risky.yaml', { sendsRisky: true }, step9],
])('if %s can’t be read, the picture says so', async (file, settings, closeUp) => {
  const { text, caption } = await tableFor({ [file]: 'a: b: c' }, settings, closeUp);
  expect(caption).toBe(`Couldn’t use ${file}, so its objects weren’t tested.`);
  expect(text).not.toMatch(/passes|nginx allowed/);
});

test('for a policy that only matches deletions, the table says so and offers a delete request', async () => {
  const files = {
    'policy.yaml': fileOf(policy("oldObject.metadata.name != 'a'", rule('pods', 'DELETE'))),
    'objects.yaml': fileOf(pod('a'), pod('b')),
  };
  const { text, caption } = await tableFor(files);
  expect(caption).toBe('2 not matched. Your rule waits for another request.');
  expect(text).toContain(
    'Request create delete Tried: create. Not tried: delete. p didn’t run on any of these. It waits for DELETE of pods.',
  );
  const deleted = await tableFor(files, { request: 'delete' });
  expect(deleted.caption).toMatch(/^1 denied, 1 allowed\./);
  expect(deleted.scene.calls?.at(0)).toMatchObject({ object: 'a', result: 'rejected' });
  expect(deleted.open('Pod a (delete)').text).toMatch(/name: a read.*was false/);
});

test('if no object was tested, the table mentions the policy’s params, and suggests no other request type', async () => {
  const { text, caption } = await tableFor({
    'policy.yaml': fileOf(
      policy('false', rule('pods', 'CREATE'), { paramKind: { apiVersion: 'v1', kind: 'ConfigMap' } }),
      binding({ paramRef: { name: 'c', parameterNotFoundAction: 'Allow' } }),
      object('ConfigMap', 'c'),
    ),
    'objects.yaml': fileOf(pod('bad', { containers: [] })),
  });
  expect(text).toContain('It waits for CREATE of pods, if its binding finds params.');
  expect(caption).toBe('1 not tested. Select a row for details.');
});

test('a row that depends on the user’s extra fields asks for them, and gets a result once they’re entered', async () => {
  const files = {
    'policy.yaml': fileOf(policy("'a' in request.userInfo.extra['a.io/node']", rule('pods', 'CREATE'))),
    'objects.yaml': fileOf(pod('a')),
  };
  const { text, caption, open } = await tableFor(files);
  expect(caption).toMatch(/^1 depends\./);
  expect(text).toContain("Depends on the user's extra, for p: Type it into Extra, as key=value. Pod a");
  expect(text).toContain('kubectl apply --dry-run=server -f objects.yaml');
  expect(open('Pod a').text).not.toMatch(/accepted|rejected/);
  expect(open('Pod a').caption).toBe("The answer for Pod a depends on the user's extra.");
  expect((await tableFor(files, { extra: ['a.io/node=a'] })).text).toContain('Allowed Pod a');
  expect((await tableFor(files, { request: 'delete' })).text).not.toContain('dry-run');
});

test('the table lists the values that it assumed for a webhook’s requests, such as the namespace and user', async () => {
  const objects = fileOf(pod('a', { priorityClassName: 'high' }), pod('b', {}, { namespace: 'shop' }));
  const files = { 'policy.yaml': '', 'objects.yaml': objects };
  const { text, caption } = await tableFor(files, { hasWebhook: true });
  expect(caption).toMatch(/^2 allowed\./);
  expect(text).toContain('Allowed Pod a Pod shop/b We filled in');
  expect(text).toContain(
    'We filled in the namespace default, the user kubernetes-admin and the values of the PriorityClass high.',
  );
  expect(text).not.toContain('Groups');
  const hook = fileIn(programOf(validating), 'webhook.ts')?.replace(
    'review({ object }) {',
    'review(request) { who(request);',
  );
  const reading = { ...files, 'webhook.ts': `${hook}\nconst who = (request) => request.userInfo.username;` };
  expect((await tableFor(reading, { hasWebhook: true })).text).toMatch(/UserGroups.*2 depends/);
});

test('the assumed values include the default StorageClass for a StatefulSet’s volumeClaimTemplates', async () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const db = workload('StatefulSet', 'db', { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }] });
  const hook = `${fileIn(programOf(validating), 'webhook.ts')}`.replace(
    "'pods'",
    "$&, 'persistentvolumeclaims'",
  );
  const { facts } = await tableFor({ 'objects.yaml': fileOf(db), 'webhook.ts': hook }, { hasWebhook: true });
  expect(facts.table?.filled).toEqual(['the namespace `default`', "your cluster's default StorageClass"]);
});

test('notes that don’t affect a result are listed separately', async () => {
  const { facts } = await tableFor({
    'policy.yaml': fileOf(policy('true', rule('pods', 'CREATE'))),
    'objects.yaml': fileOf(cronJob('c', { namespace: 'shop' })),
  });
  expect(facts.table).toMatchObject({
    notes: [expect.stringContaining('has no binding')],
    asides: [expect.stringContaining('no namespace shop'), expect.stringContaining('CronJob c early')],
    filled: [],
  });
});

test('an update is also sent for a workload’s existing Pod if the policy matches Pod updates', async () => {
  const kinds = ['StatefulSet', 'DaemonSet', 'Deployment'].map((kind) => workload(kind, 'w'));
  const fixed = workload('Deployment', 'w', {}, { hostPID: true });
  const update = (resources: string) =>
    tableFor(
      {
        'policy.yaml': fileOf(policy('has(object.spec.hostPID)', rule(resources, 'CREATE UPDATE'))),
        'objects.yaml': fileOf(...kinds, fixed, cronJob('c')),
      },
      { request: 'update' },
    );
  const { caption, open } = await update('pods');
  expect(caption).toMatch(/^4 denied\./);
  expect(open('Deployment w (update)').text).toMatch(/Its Pods \(update\): rejected .* Its Pods: accepted/);
  expect((await update('services')).open('Deployment w (update)').text).not.toContain('Its Pods (update)');
});

test('the book’s sample objects get definite results even if the policy reads the user or namespace', async () => {
  const books = [validating, step9, mutating].flatMap((each) =>
    ['objects.yaml', 'risky.yaml'].flatMap((file) => fileIn(programOf(each), file) ?? []),
  );
  const digests = books.flatMap((text) => parseManifests('', text).map(({ object }) => digest(object)));
  expect(OBJECT_DIGESTS).toEqual([...new Set(digests)]);
  const guessing = policy("request.userInfo.username != 'a' && !has(namespaceObject.metadata.labels.a)");
  const { text } = await tableFor({
    'policy.yaml': fileOf(guessing),
    'objects.yaml': `${books[0]}\n---\n${fileOf(service('own'))}`,
  });
  expect(text).toContain(' 1 depends, 12 allowed');
  expect(text).toMatch(/Depends on .* Service own Allowed/);
});

test.each([validating, mutating])(
  'the request and user controls write their values into $program, and read them back',
  ({ program, settings }) => {
    const original = programOf({ program });
    const chosen = { request: 'exec', user: "j'}));\\ $&", groups: ['a', 'b]'] };
    const changed = withSettings(original, chosen, settings);
    expect(fileIn(changed)).toContain(
      `sendEach('objects.yaml', {\n  request: 'exec',\n  user: 'j\\'}));\\\\ $&',\n  groups: ['a', 'b]'],\n}));`,
    );
    expect(readSettings(changed, settings)).toMatchObject(chosen);
    const extra = ['a.io/b=c', 'a.io/b=d=e', 'user=f'];
    const withExtra = withSettings(changed, { extra }, settings);
    expect(fileIn(withExtra)).toContain("  extra: { 'a.io/b': ['c', 'd=e'], 'user': ['f'] },\n");
    expect(readSettings(withExtra, settings)).toMatchObject({ ...chosen, extra });
    expect(withSettings(withExtra, { extra: [] }, settings)).toBe(changed);
    expect(withSettings(changed, { request: 'create', user: '', groups: [] }, settings)).toBe(original);
  },
);

test('a setting is read from a rule that the reader wrote', () => {
  const saved = `spec:
  validations:
  - expression: 'true'
  - expression: |
      object.spec.?initContainers.orValue([]).all(c,
        !c.?securityContext.?privileged.orValue(false))
    message: No privileged init containers.`;
  expect(readSettings(withFile('', 'policy.yaml', saved), step9.settings)['readsInit']).toBe(true);
});

test('an expanded row names the namespace that was assumed for it', async () => {
  const commented = fileIn(programOf(validating), 'policy.yaml')?.replace(/^/gm, '# ') ?? '';
  const { text, open } = await tableFor({ 'policy.yaml': commented }, { hasWebhook: true });
  expect(text.match(/default/g)).toHaveLength(1);
  expect(open('Pod plain').facts.table?.details?.[0]?.assumed).toContain('the namespace `default`');
  expect(open('Pod kube-system/cni').facts.table?.details?.[0]?.assumed).not.toContain('namespace');
  expect(text).not.toContain('Tried');
});
