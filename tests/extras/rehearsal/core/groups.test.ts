// @module-tag slow
/**
 * Tests rehearsals of manifests with several workloads, and the input that a rehearsal rejects. A rehearsal
 * simulates an app's start, a rollout, a drain and a node's loss.
 */
import { expect, test } from 'vitest';
import { splitIntoGroups } from '../../../../src/extras/rehearsal/core/groups.ts';
import { buildPlan } from '../../../../src/extras/rehearsal/core/plan.ts';
import { rehearse } from '../../../../src/extras/rehearsal/core/rehearse.ts';
import { defaultSetup, type RehearsalReport } from '../../../../src/extras/rehearsal/core/report.ts';
import { formatReport } from '../../../../src/extras/rehearsal/core/report-text.ts';
import { app, avoiding, budget, labels, object } from './manifests.ts';

const rehearseQuickly = (text: string): Promise<RehearsalReport> =>
  rehearse(text, defaultSetup, { isQuick: true });
const mail: typeof app = (changes) => app({ name: 'mail', ...changes });
const claiming = (claimName: string) => ({
  pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }] },
});
const onPort = (hostPort: number) => ({ container: { ports: [{ containerPort: 8080, hostPort }] } });
const onHost = { pod: { hostNetwork: true } };
const inShop = (text: string): string => text.replace(/^metadata:/gm, '$&\n  namespace: shop');
const quota = object('v1', 'ResourceQuota', { hard: { pods: 9 } });
const tiered = (app() + mail()).replaceAll('  labels:\n', '$&        tier: front\n');
const service = (selector: object): string =>
  object('v1', 'Service', { selector, ports: [{ port: 8080 }] }, 'both');

test.for([
  ['a Service', tiered + service({ tier: 'front' }), tiered + service(labels)],
  ['a budget', tiered + budget({ selector: {} }), tiered + budget({})],
  ['a claim', app(claiming('a')) + mail(claiming('a')), app(claiming('a')) + inShop(mail(claiming('a')))],
  ['a quota', quota + app() + mail(), quota + app() + inShop(mail())],
  ['a host port', app(onPort(80)) + inShop(mail(onPort(80))), app(onPort(80)) + mail(onPort(81))],
  ['a port of the host’s network', app(onHost) + mail(onHost), app(onHost) + mail()],
  ['an affinity', app() + mail({ pod: avoiding('web') }), app() + mail({ pod: avoiding('mail') })],
] as const)('workloads are rehearsed in one group if they share %s', ([, ...texts]) => {
  const names = texts.map((text) =>
    splitIntoGroups(buildPlan(text, defaultSetup)).map(({ subjects }) =>
      subjects.map(({ name }) => name).join(),
    ),
  );
  expect(names).toEqual([['web,mail'], ['web', 'mail']]);
});

test('an unrelated workload doesn’t change another workload’s report', async () => {
  const web = app({
    spec: { replicas: 2 },
    container: { readinessProbe: { httpGet: { port: 8080 }, initialDelaySeconds: 20 } },
  });
  const slow = mail({ container: { lifecycle: { preStop: { sleep: { seconds: 29 } } } } });
  const [alone] = (await rehearseQuickly(web)).workloads;
  expect(alone?.findings).toMatchObject([{ id: 'unprotected', rank: 'outage' }]);
  expect((await rehearseQuickly(web + slow)).workloads[0]).toEqual(alone);
});

test('two workloads that can each start alone, but not together, get a finding', async () => {
  const common = { storageClassName: '', accessModes: ['ReadWriteOnce'] };
  const volume = object('v1', 'PersistentVolume', {
    ...common,
    capacity: { storage: '1Gi' },
    hostPath: { path: '/data' },
  });
  const user = (name: string): string =>
    app({ name, spec: { replicas: 1 }, ...claiming(name) }) +
    object('v1', 'PersistentVolumeClaim', { ...common, resources: { requests: { storage: '1Gi' } } }, name);
  const { workloads } = await rehearseQuickly(volume + user('web') + user('mail'));
  expect(workloads.map(({ findings }) => findings.some(({ events }) => events.includes('start')))).toEqual([
    false,
    true,
  ]);
});

test('the text report lists each rule once, with its workloads, and states its assumptions', async () => {
  const changes = {
    spec: { replicas: 1, strategy: { type: 'Recreate' } },
    container: { readinessProbe: { httpGet: { port: 81 } } },
  };
  const text = formatReport(await rehearseQuickly(app(changes) + mail(changes)));
  expect(text.match(/^###.*|^Deployment.*|No old Pod is left|accept: \w+/gm)).toEqual([
    '### `Recreate` stops every old Pod first.',
    'No old Pod is left',
    'Deployment `web` (outage):',
    'Deployment `mail` (outage):',
    'accept: strategy',
  ]);
  expect(text).toContain('on the port `81`, although it only declares `8080`');
});

test('two copies of an object are refused if they differ', () => {
  const other = app({ spec: { replicas: 2 } });
  expect(() => buildPlan(app() + other, defaultSetup)).toThrow(
    'two different copies of the Deployment `web`',
  );
  expect(() => buildPlan(app() + inShop(other), { ...defaultSetup, namespace: 'shop' })).toThrow(
    'two different',
  );
  expect(buildPlan(app() + inShop(other), defaultSetup).subjects).toHaveLength(2);
  expect(buildPlan(app() + app(), defaultSetup).subjects).toHaveLength(1);
});

test('two Helm hooks can have the same name', () => {
  const hook = (when: string): string =>
    `---\n{ apiVersion: v1, kind: ConfigMap, metadata: { name: setup, annotations: { helm.sh/hook: ${when} } } }\n`;
  expect(buildPlan(app() + hook('pre-install') + hook('pre-upgrade'), defaultSetup).subjects).toHaveLength(1);
});

const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'busybox' }] } };
const cronJob = (parallelism: number): string =>
  object('batch/v1', 'CronJob', { schedule: '* * * * *', jobTemplate: { spec: { parallelism, template } } });

test.for<[string, (pods: number) => string]>([
  ['Deployment', (replicas) => mail({ spec: { replicas } })],
  ['Job', (parallelism) => object('batch/v1', 'Job', { parallelism, template })],
  ['CronJob', cronJob],
])('a %s counts toward the limit of 200 Pods', ([, make]) => {
  expect(() => buildPlan(app() + make(197), defaultSetup)).not.toThrow();
  expect(() => buildPlan(app() + make(198), defaultSetup)).toThrow('201 Pods');
});

test('a CronJob by itself is valid, and so is JSON with an escaped emoji', async () => {
  const json = String.raw`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"a":"\ud83d\ude00 \\ud83d"}}`;
  const text = `${cronJob(1)}---\n${json}`;
  expect(buildPlan(text, defaultSetup).manifest.objects[1]).toMatchObject({ data: { a: '😀 \\ud83d' } });
  expect(formatReport(await rehearseQuickly(text))).toMatch(/^We played no event/);
});

test('a rehearsal reports its progress through onStatus', async () => {
  const statuses = new Set<string>();
  await rehearse(app() + mail(), defaultSetup, { isQuick: true, onStatus: (status) => statuses.add(status) });
  expect(statuses).toContain('Playing the events for group 2 of 2: a rollout');
});
