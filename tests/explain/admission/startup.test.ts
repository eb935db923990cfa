/**
 * Tests `checkStartup`, which checks whether a Pod still starts after a mutating hook or policy changed it.
 * It must only report failures that the change caused, and never a gap in the simulation.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { type MutatingHook, type Pod, patched } from '#engine';
import { webhook as sidecar } from '../../../content/cells/workbench/mutate/starter-1-sidecar.ts';
import { readChangedPod, readProvidedObjects } from '../../../src/explain/admission/startup/changed-pods.ts';
import { checkStartup, type StartupResult } from '../../../src/explain/admission/startup/check.ts';
import { watchPod } from '../../../src/explain/admission/startup/watch-pod.ts';
import {
  cronJob,
  labelingPolicy,
  object,
  pod,
  runTrial,
  type TrialOutcome,
  workload,
} from '../../engine/workbench/trial/trial.ts';

async function startupsOf({ cluster, admissions }: TrialOutcome): Promise<StartupResult[]> {
  const startups: StartupResult[] = [];
  for (const change of admissions.flatMap((each) => readChangedPod(each) ?? []))
    startups.push(await checkStartup(change, readProvidedObjects(cluster.trace)));
  return startups;
}

const check = async (hook: MutatingHook, ...objects: object[]): Promise<StartupResult[]> =>
  startupsOf(await runTrial([], objects, { cluster: { admission: { mutating: [hook] } } }));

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
const fails = (text: string): object => ({ kind: 'fails', message: expect.stringContaining(text) });
const needs = (text: string): object => ({ kind: 'needs', needs: [expect.stringContaining(text)] });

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
])('checkStartup predicts the effect of %s on %s', async ([, image, hook, startup]) => {
  const appPod = pod('a', { containers: [{ name: 'app', image }] }, { labels: { app: 'web' } });
  expect(await check(hook, appPod)).toMatchObject([startup]);
});

const CLOSED = { tcpSocket: { port: 8080 } };
const OPEN = { httpGet: { path: '/', port: 80 } };
const exec = (line: string): object => ({ exec: { command: line.split(' ') } });
const probe = (kind: string, action: object, fields: object = {}): MutatingHook =>
  inContainer({ [`${kind}Probe`]: { ...action, ...fields } });
const sleeper = (time: string): object => ({ image: 'busybox', command: ['sleep', time] });
const addingSidecar = (fields: object): MutatingHook =>
  editing(({ containers }) => containers.push({ name: 'extra', ...fields }));
const memory = (limit: string): object => ({ resources: { limits: { memory: limit } } });
const ran = (minutes: number): object => ({ kind: 'quiet', minutes });
const shows = (symptom: string, fields: object = {}): object => ({ kind: 'fails', symptom, ...fields });
const job = (container: object): object => ({
  restartPolicy: 'Never',
  containers: [{ name: 'app', ...container }],
});

test.for<[string, MutatingHook, object, object?]>([
  ['a liveness probe on a closed port', probe('liveness', CLOSED), shows('restarts', { probe: 'liveness' })],
  ['a probe that begins late', probe('liveness', CLOSED, { initialDelaySeconds: 300 }), shows('restarts')],
  ['a probe that begins too late', probe('liveness', CLOSED, { initialDelaySeconds: 900 }), { why: 'slow' }],
  [
    'a failing startup probe with a high failureThreshold',
    probe('startup', CLOSED, { failureThreshold: 30 }),
    shows('restarts'),
  ],
  [
    'a startup probe that outlasts the check',
    probe('startup', CLOSED, { failureThreshold: 90 }),
    shows('unready'),
  ],
  ['a missing page', probe('readiness', { httpGet: { path: '/up', port: 80 } }), fails('statuscode: 404')],
  ['a port without that name', probe('readiness', { tcpSocket: { port: 'web' } }), shows('unready')],
  ['a gRPC probe', probe('readiness', { grpc: { port: 80 } }), shows('unready', { probe: 'readiness' })],
  ['a probe for a missing file', probe('liveness', exec('cat /tmp/healthy')), shows('restarts')],
  ['a probe with a missing program', probe('readiness', exec('wget localhost')), fails('exec: "wget"')],
  ['a probe with curl', probe('readiness', exec('curl -f http://localhost:8080/up')), shows('unready')],
  ['a probe for a file of the image', probe('readiness', exec('cat /etc/debconf.conf')), { why: 'command' }],
  ['a probe of another host', probe('readiness', { tcpSocket: { host: 'db', port: 1 } }), { why: 'cluster' }],
  ['a probe that passes', probe('liveness', OPEN), ran(2)],
  ['a passing probe with a high failureThreshold', probe('startup', OPEN, { failureThreshold: 360 }), ran(2)],
  ['a late probe that passes', probe('readiness', OPEN, { initialDelaySeconds: 200 }), ran(4)],
  [
    'a slow probe that passes',
    probe('readiness', OPEN, { periodSeconds: 60, successThreshold: 4 }),
    { kind: 'quiet' },
  ],
  [
    'a probe of an image that isn’t simulated',
    probe('liveness', CLOSED),
    { why: 'image' },
    { containers: [{ name: 'app', image: 'caddy' }] },
  ],
  ['a probe in a Job', probe('liveness', CLOSED), shows('stopped'), job({ image: 'nginx' })],
  [
    'a readiness gate',
    inSpec({ readinessGates: [{ conditionType: 'a.io/b' }] }),
    needs('condition `a.io/b`'),
  ],
  ['a server as an init container', init({ image: 'nginx' }), shows('init', { container: 'first' })],
  ['an endless init container', init(sleeper('infinity')), shows('init')],
  ['a short init container', init(sleeper('5')), ran(2)],
  ['a long init container', init(sleeper('300')), ran(6)],
  ['an init container that outlasts the check', init(sleeper('1h')), { why: 'slow' }],
  ['a native sidecar', init({ ...sleeper('infinity'), restartPolicy: 'Always' }), ran(2)],
  [
    'a native sidecar that probes nginx',
    init({ ...sleeper('infinity'), restartPolicy: 'Always', startupProbe: OPEN }),
    shows('restarts'),
  ],
  ['a sidecar that sleeps for a while', addingSidecar(sleeper('300')), shows('restarts', { exitCode: 0 })],
  [
    'a sidecar that sleeps in a shell',
    addingSidecar({ image: 'alpine', command: ['sh', '-c', 'sleep 30'] }),
    shows('restarts'),
  ],
  ['a sidecar that outlasts the check', addingSidecar(sleeper('3600')), { why: 'slow' }],
  ['a sidecar in a Job', addingSidecar(sleeper('infinity')), shows('unfinished'), job(sleeper('150'))],
  [
    'a native sidecar in a Job',
    init({ ...sleeper('infinity'), restartPolicy: 'Always' }),
    ran(2),
    job(sleeper('5')),
  ],
  ['a helper that finishes', addingSidecar({ image: 'busybox' }), ran(2), job({ image: 'nginx' })],
  [
    'a slow postStart hook',
    inContainer({ lifecycle: { postStart: { sleep: { seconds: 150 } } } }),
    { kind: 'quiet' },
    { terminationGracePeriodSeconds: 200 },
  ],
  ['a failing postStart hook', inContainer({ lifecycle: { postStart: exec('false') } }), { kind: 'fails' }],
  [
    'a postStart hook that reads a file of the image',
    inContainer({ lifecycle: { postStart: exec('cat /etc/debconf.conf') } }),
    { why: 'command' },
  ],
  ['a deadline', inSpec({ activeDeadlineSeconds: 200 }), shows('stopped', { reason: 'DeadlineExceeded' })],
  ['a memory limit in millibytes', inContainer(memory('128m')), { kind: 'fails', limit: '128m' }],
  [
    'a memory limit in millibytes for an unknown image',
    inContainer(memory('128m')),
    { limit: '128m' },
    job({ image: 'a.io/app' }),
  ],
  [
    'a sidecar’s memory limit without a unit',
    addingSidecar({ image: 'a.io/log', ...memory('64') }),
    { limit: '64' },
  ],
  ['a Pod-level memory limit without a unit', inSpec(memory('512')), { limit: '512' }],
  ['a small limit', inContainer(memory('64Mi')), { why: 'memory' }, job({ image: 'mongo' })],
  ['a usual limit', inContainer(memory('128Mi')), ran(2)],
  [
    'a limit next to the Pod’s own long sleep',
    inContainer(memory('128Mi')),
    ran(2),
    { containers: [{ name: 'app', ...sleeper('3600') }] },
  ],
  [
    'a limit next to the Pod’s own bad probe',
    inContainer(memory('128Mi')),
    { why: 'broken' },
    { containers: [{ name: 'app', image: 'nginx', readinessProbe: CLOSED }] },
  ],
])('checkStartup predicts the effect of %s', async ([, hook, startup, spec]) => {
  expect(await check(hook, pod('a', spec))).toMatchObject([startup]);
});

test('a provided Secret satisfies a reference only if it has the key and is in the Pod’s namespace', async () => {
  const hook = inContainer({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'db', key: 'a' } } }] });
  const pods = ['a', 'b', 'c'].map((namespace) => pod('p', {}, { namespace }));
  const secrets = ['a', 'b'].map((key) =>
    object('Secret', 'db', { stringData: { [key]: 'x' } }, { namespace: key }),
  );
  const missing = needs('the Secret `db` with the key `a`');
  expect(await check(hook, ...pods, ...secrets)).toMatchObject([{ why: 'data' }, missing, missing]);
});

test('a workload is checked once, whether a hook changes its Pods or its template', async () => {
  const deployment = workload('Deployment', 'd', { replicas: 3 });
  const others = [workload('DaemonSet', 'd'), cronJob('c'), pod('exported', { nodeName: 'elsewhere' })];
  expect(await check(inSpec(NON_ROOT), deployment, ...others)).toMatchObject(Array(4).fill(fails('as root')));
  expect(await check(inSpec(NON_ROOT, 'deployments'), deployment)).toMatchObject([fails('as root')]);
});

test('checkStartup detects a failure that a mutating policy causes', async () => {
  const expression = '[JSONPatch{op: "add", path: "/spec/securityContext/runAsNonRoot", value: true}]';
  const policy = labelingPolicy('', { mutations: [{ patchType: 'JSONPatch', jsonPatch: { expression } }] });
  expect(await startupsOf(await runTrial([policy], [pod('a')]))).toMatchObject([fails('as root')]);
});

test('startup isn’t checked for a label-only change or a rejected Pod', async () => {
  expect(await startupsOf(await runTrial([labelingPolicy()], [pod('a')]))).toEqual([]);
  expect(await check(inSpec({ ...NON_ROOT, hostname: '!' }), pod('a'), workload('Deployment', 'd'))).toEqual(
    [],
  );
});

test.for(['mutate', 'validate'])('the sample Pods of %s run without a hook', async (name) => {
  const text = readFileSync(`content/cells/workbench/${name}/objects.yaml`, 'utf8');
  const pods = parseAllDocuments(text)
    .map((each) => each.toJS())
    .filter(({ kind }) => kind === 'Pod');
  const { cluster } = await runTrial([], pods);
  await cluster.sleep('60s');
  const { stdout } = await cluster.kubectl('get pods -A --no-headers');
  for (const { metadata } of pods)
    expect(stdout).toMatch(new RegExp(` ${metadata.name} +(\\d)/\\1 +Running +0 `));
});

test.for<[string, MutatingHook, object]>([
  ['a server', adding('nginx:1.30'), shows('unfinished', { container: 'extra' })],
  ['an init container that never exits', init({ image: 'nginx' }), shows('init')],
  [
    'an endless loop',
    addingSidecar({ image: 'a.io/log', command: ['sh', '-c', 'while true; do date; sleep 5; done'] }),
    shows('unfinished'),
  ],
  [
    'a loop with an exit',
    addingSidecar({ image: 'busybox', command: ['sh', '-c', 'while true; do test -f /end && exit; done'] }),
    { why: 'image' },
  ],
  ['a native sidecar', init({ image: 'nginx', restartPolicy: 'Always' }), { why: 'image' }],
])('checkStartup predicts the effect of %s in a Job with an unknown image', async ([, hook, startup]) => {
  const report = object('Job batch/v1', 'report', {
    spec: { template: { spec: job({ image: 'a.io/report' }) } },
  });
  expect(await check(hook, report)).toMatchObject([startup]);
});

test.for<[string, string, object, object]>([
  ['/usr/local/bin', 'redis', { emptyDir: {} }, { hiddenProgram: '/usr/local/bin/redis-server' }],
  [
    '/usr/local/',
    'postgres',
    { secret: { secretName: 'a' } },
    { hiddenProgram: '/usr/local/bin/docker-entrypoint.sh' },
  ],
  ['/usr/sbin', 'nginx', { configMap: { name: 'a' } }, { hiddenProgram: '/usr/sbin/nginx' }],
  ['/usr/local/bin', 'nginx', { emptyDir: {} }, ran(2)],
  ['/usr/bin', 'nginx', { emptyDir: {} }, { hiddenProgram: '/usr/bin/sh' }],
  ['/bin', 'nginx:alpine', { emptyDir: {} }, { hiddenProgram: '/bin/sh' }],
  ['/opt/tools', 'redis', { emptyDir: {} }, ran(2)],
  ['/usr/local/bin', 'redis', { hostPath: { path: '/opt' } }, { why: 'data' }],
])(
  'checkStartup predicts the effect of a mount at %s in %s, of %j',
  async ([mountPath, image, source, startup]) => {
    const hook = editing(({ volumes, containers }) => {
      volumes?.push({ name: 'extra', ...source });
      containers[0]?.volumeMounts?.push({ name: 'extra', mountPath });
    });
    expect(await check(hook, pod('a', { containers: [{ name: 'app', image }] }))).toMatchObject([startup]);
  },
);

test('the kubelet agrees that a mount over /usr/local/bin keeps redis from starting', async () => {
  const containers = [
    { name: 'app', image: 'redis', volumeMounts: [{ name: 'a', mountPath: '/usr/local/bin' }] },
  ];
  const { failures } = await watchPod(
    pod('a', { containers, volumes: [{ name: 'a', emptyDir: {} }] }, { namespace: 'default' }) as Pod,
  );
  expect(failures[0]?.message).toContain('"docker-entrypoint.sh": executable file not found');
});
