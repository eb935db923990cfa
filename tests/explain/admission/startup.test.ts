/** The check only raises an alarm for what a mutating rule caused, and never for a gap in the simulation. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { type MutatingHook, type Pod, patched } from '#engine';
import { webhook as sidecar } from '../../../content/cells/workbench/mutate/starter-1-sidecar.ts';
import { changedPodOf, providedIn } from '../../../src/explain/admission/startup/changed-pods.ts';
import { checkStartup, type Startup } from '../../../src/explain/admission/startup/check.ts';
import {
  cronJob,
  labeling,
  type Outcome,
  object,
  pod,
  trial,
  workload,
} from '../../engine/workbench/trial/trial.ts';

async function startupsOf({ cluster, admissions }: Outcome): Promise<Startup[]> {
  const startups: Startup[] = [];
  for (const change of admissions.flatMap((each) => changedPodOf(each) ?? []))
    startups.push(await checkStartup(change, providedIn(cluster.trace)));
  return startups;
}

const check = async (hook: MutatingHook, ...objects: object[]): Promise<Startup[]> =>
  startupsOf(await trial([], objects, { cluster: { admission: { mutating: [hook] } } }));

const editing = (edit: (spec: Pod['spec']) => unknown, resource = 'pods'): MutatingHook => ({
  name: 'own.example.com',
  rules: [{ operations: ['CREATE'], resources: [resource] }],
  review: ({ object }) => ({
    allowed: true,
    patch: patched(object, ({ spec }) => edit(Object(spec).template?.spec ?? spec)),
  }),
});
const inSpec = (fields: object, resource?: string): MutatingHook =>
  editing((spec) => Object.assign(spec, fields), resource);
const inContainer = (fields: object): MutatingHook =>
  editing(({ containers }) => containers.map((each) => Object.assign(each, fields)));
const adding = (image: string): MutatingHook =>
  editing(({ containers }) => containers.push({ name: 'extra', image }));

const NON_ROOT = { securityContext: { runAsNonRoot: true } };
const readOnly = inContainer({ securityContext: { readOnlyRootFilesystem: true } });
const init = (fields: object): MutatingHook =>
  inSpec({ initContainers: [{ name: 'first', image: 'busybox', ...fields }] });
const fails = (words: string): object => ({ kind: 'fails', message: expect.stringContaining(words) });
const needs = (words: string): object => ({ kind: 'needs', needs: [expect.stringContaining(words)] });

test.for<[string, string, MutatingHook, object]>([
  ['runAsNonRoot', 'nginx', inSpec(NON_ROOT), fails('image will run as root')],
  ['runAsNonRoot', 'memcached', inSpec(NON_ROOT), fails('non-numeric user (memcache)')],
  ['runAsNonRoot', 'example.com/library/nginx', inSpec(NON_ROOT), needs('non-root user')],
  ['a read-only root', 'nginx', readOnly, fails('Read-only file system')],
  ['a read-only root', 'example.com/app', readOnly, { why: 'image' }],
  ['a read-only root', 'busybox', readOnly, { why: 'broken' }],
  ['a second server', 'nginx', adding('nginx'), fails('in use')],
  ['an idle sidecar', 'nginx', adding('busybox'), { kind: 'fails', container: 'extra', exitCode: 0 }],
  [
    'an idle native sidecar',
    'nginx',
    init({ restartPolicy: 'Always' }),
    { kind: 'fails', container: 'first' },
  ],
  ['an init container', 'nginx', init({}), { kind: 'quiet' }],
  ['a download', 'nginx', init({ command: ['wget', 'http://vault'] }), { why: 'command' }],
  ['a misspelled tag', 'nginx', adding('redis:latets'), needs('the image `redis:latets`')],
  ['a mirror', 'nginx', inContainer({ image: 'example.com/nginx' }), needs('from `example.com`')],
  ['a node selector', 'nginx', inSpec({ nodeSelector: { pool: 'apps' } }), needs('label `pool=apps`')],
  [
    'a large request',
    'nginx',
    inContainer({ resources: { requests: { cpu: '64' } } }),
    needs('64 free CPUs'),
  ],
  ['the starter’s sidecar', 'nginx', sidecar, { kind: 'quiet' }],
])('%s for %s', async ([, image, hook, startup]) => {
  const own = pod('a', { containers: [{ name: 'app', image }] }, { labels: { app: 'web' } });
  expect(await check(hook, own)).toMatchObject([startup]);
});

test('the reader’s own Secret counts, if it has the key and is in the Pod’s namespace', async () => {
  const hook = inContainer({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'db', key: 'a' } } }] });
  const pods = ['a', 'b', 'c'].map((namespace) => pod('p', {}, { namespace }));
  const secrets = ['a', 'b'].map((key) =>
    object('Secret', 'db', { stringData: { [key]: 'x' } }, { namespace: key }),
  );
  const missing = needs('the Secret `db` with the key `a`');
  expect(await check(hook, ...pods, ...secrets)).toMatchObject([{ why: 'data' }, missing, missing]);
});

test('a workload counts once, whether a hook changes its Pods or its template', async () => {
  const deployment = workload('Deployment', 'd', { replicas: 3 });
  const others = [workload('DaemonSet', 'd'), cronJob('c'), pod('exported', { nodeName: 'elsewhere' })];
  expect(await check(inSpec(NON_ROOT), deployment, ...others)).toMatchObject(Array(4).fill(fails('as root')));
  expect(await check(inSpec(NON_ROOT, 'deployments'), deployment)).toMatchObject([fails('as root')]);
});

test('a policy’s change is checked, too', async () => {
  const expression = '[JSONPatch{op: "add", path: "/spec/securityContext/runAsNonRoot", value: true}]';
  const policy = labeling('', { mutations: [{ patchType: 'JSONPatch', jsonPatch: { expression } }] });
  expect(await startupsOf(await trial([policy], [pod('a')]))).toMatchObject([fails('as root')]);
});

test('a new label and a rejected Pod aren’t checked', async () => {
  expect(await startupsOf(await trial([labeling()], [pod('a')]))).toEqual([]);
  expect(await check(inSpec({ ...NON_ROOT, hostname: '!' }), pod('a'), workload('Deployment', 'd'))).toEqual(
    [],
  );
});

test.for(['mutate', 'validate'])('the sample Pods of %s run without a hook', async (name) => {
  const text = readFileSync(`content/cells/workbench/${name}/objects.yaml`, 'utf8');
  const pods = parseAllDocuments(text)
    .map((each) => each.toJS())
    .filter(({ kind }) => kind === 'Pod');
  const { cluster } = await trial([], pods);
  await cluster.sleep('60s');
  const { stdout } = await cluster.kubectl('get pods -A --no-headers');
  for (const { metadata } of pods)
    expect(stdout).toMatch(new RegExp(` ${metadata.name} +(\\d)/\\1 +Running +0 `));
});
