// @module-tag slow
/** Tests `one-pod webhook` and `one-pod extender` with the files that readers write in chapters 2 and 3. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { realClusterInstructions } from '../../src/explain/bring/real-cluster.ts';
import { applyEdits } from '../../src/explain/chapters/files.ts';
import { warmUpEdits } from '../compact/run-chapter.ts';
import { startListWatchServer } from './list-watch-server.ts';
import {
  type Files,
  objectsIn,
  type RunningService,
  readCellFile,
  runOnePod,
  startService,
} from './running-service.ts';

const admission = readCellFile('cluster/admission.ts');
const scheduler = readCellFile('cluster/scheduler.ts');

const fromWindows = (text: string): string => `\uFEFF${text.replaceAll('\n', '\r\n')}`;

async function start(line: string, files: Files): ReturnType<typeof startService> {
  const service = await startService(line, files);
  onTestFinished(async () => void (await service.stop()));
  return service;
}

const podOf = (team?: string): object => ({
  metadata: { name: 'pod', labels: team && { team } },
  spec: { containers: [{ name: 'main', image: 'nginx' }] },
});

/** Returns the position of `text` in a file, as an error message gives it. */
function positionOf(code: string, text: string): string {
  const lines = code.slice(0, code.indexOf(text)).split('\n');
  return `${lines.length}:${(lines.at(-1)?.length ?? 0) + 1}`;
}

test('the webhook serves a renamed admission.ts in UTF-16, and its errors name the reader’s line', async () => {
  const code = `import { hasLabels } from './objects.ts';\n${admission}`.replace(
    '  if (team !==',
    "  if (team === 'odd') (pod as Pod).spec.nothing.here;\n  if (team === 'null') hasLabels(null, { team });\n$&",
  );
  const webhook = await start('webhook rules.ts --only-namespace mine', {
    'rules.ts': Buffer.from(fromWindows(code), 'utf16le'),
  });
  const review = async (team?: string) => {
    const body = {
      apiVersion: 'admission.k8s.io/v1',
      kind: 'AdmissionReview',
      request: { uid: '1', object: podOf(team) },
    };
    return (await webhook.post('/mutate/yours.example.com', body)).response;
  };
  expect(JSON.parse(atob((await review()).patch))).toEqual([
    { op: 'add', path: '/metadata/labels', value: { team: 'web' } },
  ]);
  expect(await review('nobody')).toMatchObject({ allowed: false, status: { message: 'no team "nobody"' } });
  expect((await review('odd')).status.message).toContain(`rules.ts:${positionOf(code, 'here;')}: TypeError`);
  expect((await review('null')).status.message).toContain(
    `rules.ts:${positionOf(code, 'hasLabels(')}: TypeError`,
  );
  expect(objectsIn(webhook.printed)[0].webhooks[0].namespaceSelector.matchExpressions).toContainEqual({
    key: 'kubernetes.io/metadata.name',
    operator: 'In',
    values: ['mine'],
  });
});

describe('the validating hook of chapter 2’s file', () => {
  const code = admission.replace('  if (team !==', "  if (team === 'odd') throw new Error('oops');\n$&");
  let webhook: RunningService;
  beforeAll(async () => {
    webhook = await startService('webhook admission.ts --only-namespace mine', { 'admission.ts': code });
  });
  afterAll(() => webhook.stop());

  test('gets creates and updates, and only the mutating hook blocks Pods without the server', () => {
    const [mutating, validating] = objectsIn(webhook.printed);
    expect(mutating.webhooks).toMatchObject([{ failurePolicy: 'Fail', rules: [{ operations: ['CREATE'] }] }]);
    const rules = [
      { operations: ['CREATE', 'UPDATE'], resources: ['pods'] },
      { operations: ['UPDATE'], resources: ['pods/status', 'pods/ephemeralcontainers', 'pods/resize'] },
    ];
    expect(validating).toMatchObject({
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'one-pod-admission' },
      webhooks: [
        {
          failurePolicy: 'Ignore',
          rules,
          matchConditions: [{ name: 'skip-status-reports' }],
          namespaceSelector: mutating.webhooks[0].namespaceSelector,
          clientConfig: { url: `${webhook.url}/validate/validate.yours.example.com` },
        },
      ],
    });
  });

  const holding = (team: string, more: object = {}): object => ({
    ...podOf(team),
    metadata: { name: 'pod', labels: { team }, finalizers: ['example.com/hold'], ...more },
  });
  const deleting = holding('web', { deletionTimestamp: '2026-11-23T09:00:00Z' });
  const crash = `the hook failed: admission.ts:${positionOf(code, 'new Error')}: Error: oops`;
  test.each([
    ['allows a new Pod with a known team', null, 'data', undefined],
    ['denies a new Pod with an unknown team', null, 'nobody', 'no team "nobody"'],
    ['denies a new Pod that has lost the default from `mutate`', null, undefined, 'no team "undefined"'],
    ['allows an update that follows the rule', podOf('web'), 'data', undefined],
    ['denies an update that breaks the rule', podOf('web'), 'nobody', 'no team "nobody"'],
    ['denies an update that crashes `validate`', podOf('web'), 'odd', crash],
    [
      'allows an update of a Pod that already broke the rule in that way',
      podOf('nobody'),
      'nobody',
      undefined,
    ],
    ['denies an update that breaks the rule in another way', podOf(), 'nobody', 'no team "nobody"'],
    [
      'denies an update that hides behind a finalizer’s removal',
      holding('web'),
      'nobody',
      'no team "nobody"',
    ],
    ['allows an update of a Pod that already crashed `validate`', podOf('odd'), 'odd', undefined],
    ['allows a Pod that’s being deleted to lose its finalizers', deleting, 'nobody', undefined],
  ])('%s', async (_, oldObject, team, denial) => {
    const { response } = await webhook.post('/validate/validate.yours.example.com', {
      apiVersion: 'admission.k8s.io/v1',
      kind: 'AdmissionReview',
      request: { uid: '1', object: podOf(team), oldObject },
    });
    expect([response.allowed, response.status?.message, response.patch]).toEqual([
      !denial,
      denial,
      undefined,
    ]);
  });
});

test('the extender serves chapter 3’s warm-up, and logs the reader’s line below the dropped `schedule`', async () => {
  const code = `${applyEdits(scheduler, warmUpEdits['scheduler.ts']).replace('node.room > 0', 'isKnown(pod)')}
const isKnown = (pod: Pod): boolean => pod.metadata.labels.team.length > 0;`;
  const { kubeconfig, close } = await startListWatchServer({});
  onTestFinished(close);
  const extender = await start('extender scheduler.ts', { 'scheduler.ts': fromWindows(code), kubeconfig });
  const nodeOf = (disk: string): object => ({
    metadata: { name: disk, labels: { disk } },
    status: { allocatable: { pods: '110' } },
  });
  const Nodes = { items: ['hdd', 'ssd'].map(nodeOf) };
  expect(await extender.post('/prioritize', { Pod: podOf('data'), Nodes })).toEqual([
    { Host: 'hdd', Score: 0 },
    { Host: 'ssd', Score: 10 },
  ]);
  await extender.post('/filter', { Pod: podOf(), Nodes });
  await expect
    .poll(() => JSON.stringify(extender.log))
    .toContain(`scheduler.ts:${positionOf(code, 'length >')}:`);
});

test.each(['\r', '\r\r\n'])('a chapter’s file can have the line ending %j', async (ending) => {
  const files = { 'a.ts': admission.replaceAll('\n', ending) };
  const { stdout } = await runOnePod('webhook a.ts --image mine --all-namespaces', files);
  expect(objectsIn(stdout).find(({ kind }) => kind === 'ConfigMap').data).toEqual({ '0-a.ts': admission });
});

test('the README’s cleanup names every object in the manifests, and reads no file', async () => {
  const commands = realClusterInstructions('one-pod.tgz').flatMap((each) => each.commands);
  const deletes = commands.filter((command) => command.includes(' delete '));
  expect(deletes.join()).not.toContain('.yaml');
  const servers = commands.flatMap((command) => /one-pod (.* MY_IP.*) >/.exec(command)?.[1] ?? []);
  expect(servers).toHaveLength(2);
  for (const line of servers) {
    const files = { 'admission.ts': admission, 'scheduler.ts': scheduler };
    const { printed } = await start(line.replace('MY_IP', '127.0.0.1'), files);
    // The other objects go away with their namespace.
    for (const { kind, metadata } of objectsIn(printed).filter(
      (each) => each.metadata.namespace !== 'one-pod-yours',
    ))
      expect(deletes.map((command) => command.split(/[ ,]/))).toContainEqual(
        expect.arrayContaining([kind.toLowerCase(), metadata.name]),
      );
  }
});

test('--image stores a chapter’s file as it is, without the chapter’s other files', async () => {
  const files = { 'admission.ts': admission, 'status.ts': 'export class Status {}' };
  const { stdout } = await runOnePod('webhook admission.ts --image mine --all-namespaces', files);
  expect(objectsIn(stdout).find(({ kind }) => kind === 'ConfigMap').data).toEqual({
    '0-admission.ts': admission,
  });
});

test('a file that exports `score` next to a plugin of its own isn’t wrapped', async () => {
  const { stdout } = await runOnePod('extender a.ts --image mine', {
    'a.ts': "export const score = () => 1;\nexport const mine = { name: 'Mine', score };",
  });
  expect(stdout).toMatch(/prioritizeVerb: prioritize\s+weight: 1\n/);
});

test.each([
  ['Run one-pod extender a.ts', scheduler],
  ['a function called validate', admission.replace('function validate', 'function check')],
  ['TEAMS from ./run.ts', `import { TEAMS } from './run.ts';\n${admission.replace("'data'", 'TEAMS[0]')}`],
  ['a.ts:2:11: SyntaxError', `\nconst a = ;\n${admission}`],
  ['a.ts:2:1: ReferenceError', `\nmissing();\n${admission}`],
  ['a.ts:1:1: SyntaxError: This line is a code fence', `\`\`\`ts\n${admission}\`\`\`\n`],
  ['is a curly quote', admission.replace(/'(.*?)'/g, '‘$1’')],
  ['a.ts is empty', '\uFEFF\r\n'],
  ['Cannot find module', `${admission}\nexport const webhook = {};`],
])('the webhook says why it can’t serve a file: %s', async (message, code) => {
  expect((await runOnePod('webhook a.ts', { 'a.ts': code })).stderr).toContain(message);
});
