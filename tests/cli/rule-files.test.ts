// @module-tag slow
/** Tests `one-pod extender` and `one-pod webhook` with the files that readers download from a workbench. */
import { expect, onTestFinished, test } from 'vitest';
import { podOn, startListWatchServer } from './list-watch-server.ts';
import { loadRecording } from './recorded.ts';
import { objectsIn, readCellFile, runOnePod, startService } from './running-service.ts';

const fromWindows = (text: string): string => `\uFEFF${text.replaceAll('\n', '\r\n')}`;

const HELPERS = `
  export enum Points { None, Some = 20 }
  export const table = new Map<string, Points>();
  function fill() { table.set('n1', Points.Some); }
  fill();
  export const comparison = (name: string) => table.get(name) ?? Points.None;`;

const PLUGIN = fromWindows(`
  import type { AnyPlugin } from '#engine';
  ${HELPERS}
  export const draft: AnyPlugin = { name: 'Yours', score: () => 100 };
  export const plugin: AnyPlugin = {
    ...draft,
    filter: (pod, node, { handle }) => void (pod.metadata.name === 'nosy' && handle.list('services')),
    score: (pod, node, { handle, podRequests }) =>
      comparison(node.name) * handle.nodes().length + (podRequests.milliCpu / 10) * handle.list('namespaces').length,
  };
  export const weight = 7;`);

const named = (name: string) => ({ metadata: { name } });

test.each(['score/plugin.ts', 'score.ts'])(
  'the extender serves %s with its exported weight, and lets the plugin read the cluster',
  async (file) => {
    const { kubeconfig, close } = await startListWatchServer(
      { nodes: ['n0', 'n1', 'n2'].map(named), namespaces: [named('default')] },
      ['services'],
    );
    onTestFinished(close);
    const files = { 'score/plugin.ts': PLUGIN, 'score.ts': readCellFile('steps/score.ts'), kubeconfig };
    const extender = await startService(`extender ${file}`, files);
    onTestFinished(async () => void (await extender.stop()));
    expect(objectsIn(extender.printed)[0].extenders).toMatchObject([{ weight: 7 }]);
    const Pod = podOn(undefined, 'web');
    Pod.spec.containers[0].resources = { requests: { cpu: '200m' } };
    const NodeNames = ['n0', 'n1'];
    expect(await extender.post('/prioritize', { Pod, NodeNames })).toEqual([
      { Host: 'n0', Score: 2 },
      { Host: 'n1', Score: 8 },
    ]);
    expect(await extender.post('/filter', { Pod: podOn(undefined, 'nosy'), NodeNames })).toEqual({
      Error: expect.stringContaining("Couldn't list services"),
    });
  },
);

test('a plugin factory’s weight defaults to 1, and a fractional weight is an error', async () => {
  const factory = "export const plugin = { name: 'Yours', create: () => ({ score: () => 1 }) };";
  const run = (source: string) => runOnePod('extender plugin.ts --image mine', { 'plugin.ts': source });
  expect((await run(factory)).stdout).toMatch(/prioritizeVerb: prioritize\s+weight: 1\n/);
  expect((await run(`${factory} export const weight = 2.5;`)).stderr).toContain(
    'The weight in plugin.ts is 2.5.',
  );
});

test('--weight overrides the file’s weight, also in the scheduler’s Pod', async () => {
  const run = (weight: string) =>
    runOnePod(`extender plugin.ts --weight ${weight} --image mine`, { 'plugin.ts': PLUGIN });
  expect((await run('3')).stdout).toMatch(/prioritizeVerb: prioritize\s+weight: 3\n.*--weight=3/s);
  expect((await run('0')).stderr).toContain('--weight must be a whole number from 1');
});

test('the export `webhook` wins over another hook of the same name, and other exported hooks are served too', async () => {
  const webhook = await startService('webhook webhook.ts --validating', {
    'webhook.ts': fromWindows(`
      import type { ValidatingHook } from '#engine';
      ${HELPERS}
      export const draft: ValidatingHook = { name: 'yours.example.com', rules: [], review: () => ({ allowed: true }) };
      export const other = { ...draft, name: 'other.example.com' };
      export const webhook = { ...draft, review: () => ({ allowed: false, status: { message: Points[comparison('n1')] } }) };`),
  });
  onTestFinished(async () => void (await webhook.stop()));
  expect(objectsIn(webhook.printed).map(({ kind }) => kind)).toEqual(['ValidatingWebhookConfiguration']);
  const { response } = await webhook.post('/validate/yours.example.com', loadRecording('webhook')[0].request);
  expect(response).toMatchObject({ allowed: false, status: { message: 'Some' } });
  await expect.poll(() => webhook.log.map(({ msg }) => msg).join()).toContain('Every exported webhook');
  expect(objectsIn(webhook.printed)[0].webhooks).toHaveLength(2);
});

const hookCalled = (name: string, rules = '[]'): string =>
  `{ name: '${name}.example.com', rules: ${rules}, review: () => ({ allowed: true }) }`;

test('each exported hook is registered as the kind that its type names', async () => {
  const { stdout } = await runOnePod('webhook hooks.ts --image mine --all-namespaces', {
    'hooks.ts': `
      import type * as engine from '#engine';
      import type { Deployment, MutatingHook, ValidatingHook } from '#engine';
      export const a: MutatingHook = ${hookCalled('a')}, b: ValidatingHook<Deployment> = ${hookCalled('b')};
      export const c = ${hookCalled('c')} satisfies ValidatingHook;
      const d = ${hookCalled('d')} as engine.ValidatingHook;
      export { d };
      export const list: ValidatingHook[] = [${hookCalled('e')}];
      export { f } from './other.ts';
      export default b;`,
    'other.ts': `import type { ValidatingHook } from '#engine';\nexport const f: ValidatingHook = ${hookCalled('f')};`,
  });
  expect(stdout.match(/(?<=path: )\/\w+\/\w/g)?.sort()).toEqual([
    '/mutate/a',
    ...[...'bcdef'].map((name) => `/validate/${name}`),
  ]);
  expect(stdout).not.toContain('--validating');
});

test('a hook without a type is mutating, but is refused if its type could be ValidatingHook', async () => {
  const run = (code: string) =>
    runOnePod('webhook hooks.ts --image mine --all-namespaces', { 'hooks.ts': code });
  const plain = await run(`// Not a ValidatingHook.\nexport const webhook = ${hookCalled('a')};`);
  expect(plain.stdout).toContain('path: /mutate/a');
  const aliased = await run(
    `import type { ValidatingHook as Check } from '#engine';\nexport const webhook: Check = ${hookCalled('a')};`,
  );
  expect([aliased.stdout, aliased.stderr]).toEqual([
    '',
    expect.stringContaining('the export "webhook" mutates'),
  ]);
});

test('--only-namespace limits the rules to objects that have a namespace', async () => {
  const rules = "[{ resources: ['*'] }, { resources: ['nodes'], scope: 'Cluster' }]";
  const { stdout } = await runOnePod('webhook hooks.ts --only-namespace try --image mine', {
    'hooks.ts': `export const webhook = ${hookCalled('a', rules)};`,
  });
  expect(objectsIn(stdout).at(-1).webhooks[0].rules).toMatchObject([
    { resources: ['*'], scope: 'Namespaced' },
  ]);
});
