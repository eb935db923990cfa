// @module-tag slow
/**
 * Tests admission trials, which send a create request for each object in a file. Each object gets the
 * policy's verdict, or "not tested".
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  binding,
  cronJob,
  object,
  pod,
  policy,
  rule,
  runTrial,
  service,
  template,
  workload,
} from './trial.ts';

const denyAll = policy('false');
const denyPods = policy('false', rule('pods', 'CREATE'));
const allowAll = policy('true');
const foreignOwner = (kind: string, name: string): object => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name, uid: 'from-elsewhere', controller: true }],
});
const job = (name: string, spec: object = {}): object =>
  object('Job batch/v1', name, { spec: { template: template(name, { restartPolicy: 'Never' }), ...spec } });
const webhook = (name: string): object =>
  object('MutatingWebhookConfiguration admissionregistration.k8s.io/v1', name, {
    webhooks: [
      {
        name: 'chart.example.com',
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        clientConfig: { service: { name: 'hook', namespace: 'default' } },
        rules: [rule('*')],
      },
    ],
  });

describe('an object’s dependency', () => {
  test('is created with a note if it’s missing, bypassing the policy', async () => {
    const spec = { serviceAccountName: 'backup', priorityClassName: 'business', runtimeClassName: 'gvisor' };
    const { rows, notes } = await runTrial(denyAll, [
      pod('a', spec, { namespace: 'shop' }),
      pod('b', {}, { namespace: 'shop' }),
    ]);
    expect(rows).toEqual(['Pod a: denied', 'Pod b: denied']);
    expect(notes).toEqual(
      ['namespace shop', 'service account backup', 'PriorityClass business', 'RuntimeClass gvisor'].map(
        (what) => `There's no ${what}, so we assumed one.`,
      ),
    );
  });

  test('takes its values from an exported Pod, even one later in the file', async () => {
    const classes = { priorityClassName: 'business', runtimeClassName: 'gvisor' };
    const values = { priority: 900, preemptionPolicy: 'Never', overhead: { cpu: '250m' } };
    const { rows, notes } = await runTrial(
      policy(
        "object.spec.priority == 900 && object.spec.preemptionPolicy == 'Never' && has(object.spec.overhead)",
        rule('pods', 'CREATE'),
      ),
      [pod('a', classes), pod('b', { ...classes, ...values })],
    );
    expect(rows).toEqual(['Pod a: allowed', 'Pod b: allowed']);
    expect(notes.join()).not.toContain('left that out');
  });

  test('comes from the file if it’s there, and still gets its own verdict as a creation', async () => {
    const { rows, notes, admissions } = await runTrial(
      policy(
        "request.operation == 'CREATE' && (object.kind != 'Pod' || (object.spec.priority == 7 && namespaceObject.metadata.labels.a == 'b'))",
      ),
      [
        pod('a', { priorityClassName: 'high', serviceAccountName: 'app' }, { namespace: 'shop' }),
        object('PriorityClass scheduling.k8s.io/v1', 'high', { value: 7 }),
        object('Namespace', 'shop', {}, { labels: { a: 'b' } }),
        object('ServiceAccount', 'app', {}, { namespace: 'shop' }),
      ],
    );
    expect(rows).toEqual(
      ['Pod a', 'PriorityClass high', 'Namespace shop', 'ServiceAccount app'].map(
        (each) => `${each}: allowed`,
      ),
    );
    expect(admissions.map(({ isAccepted }) => isAccepted)).toEqual([true, true, true, true]);
    expect(notes.filter((note) => note.includes('assumed'))).toEqual([]);
  });

  test('includes the namespace labels that a binding selects', async () => {
    const namespaceSelector = {
      matchLabels: { a: 'b' },
      matchExpressions: [{ key: 'c', operator: 'Exists' }],
    };
    const { rows, notes } = await runTrial(
      [denyPods, binding({ matchResources: { namespaceSelector } })],
      [pod('a'), pod('b', {}, { namespace: 'other' })],
    );
    expect(rows).toEqual(['Pod a: denied', 'Pod b: depends']);
    expect(notes[0]).toBe(
      'p only applies to namespaces with a=b, c=true, so we assumed that default is one.',
    );
  });
});

describe('a field that another cluster assigned', () => {
  const uid = { 'batch.kubernetes.io/controller-uid': 'x', 'controller-uid': 'x' };
  test.each([
    ['clusterIP', service('a', { clusterIP: '172.20.14.9', clusterIPs: ['172.20.14.9'] })],
    ['ipFamilies', service('a', { ipFamilies: ['IPv6'], ipFamilyPolicy: 'SingleStack' })],
    ['nodePort', service('a', { type: 'NodePort', ports: [{ port: 80, nodePort: 8080 }] })],
    [
      'healthCheckNodePort',
      service('a', { type: 'LoadBalancer', externalTrafficPolicy: 'Local', healthCheckNodePort: 8080 }),
    ],
    ['priority', pod('a', { priority: 5 })],
    ['preemptionPolicy', pod('a', { preemptionPolicy: 'Never' })],
    ['overhead', pod('a', { overhead: { cpu: '1' } })],
    ['ephemeralContainers', pod('a', { ephemeralContainers: [{ name: 'debug', image: 'busybox' }] })],
    [
      'selector',
      job('a', {
        selector: { matchLabels: uid },
        template: { ...template('a', { restartPolicy: 'Never' }), metadata: { labels: uid } },
      }),
    ],
  ])('is removed if the API server rejects it: %s', async (field, exported) => {
    const { rows, notes } = await runTrial(denyAll, [exported]);
    expect(rows).toEqual([expect.stringMatching(/ a: denied$/)]);
    expect(notes).toEqual([expect.stringContaining(`because of its ${field}, so we left that out.`)]);
  });

  test('is kept if it’s valid in this cluster', async () => {
    const { rows, notes } = await runTrial(
      policy(
        "object.spec.clusterIP != '10.96.0.77' || object.spec.ports[0].nodePort != 30080",
        rule('services'),
      ),
      [service('a', { type: 'NodePort', clusterIP: '10.96.0.77', ports: [{ port: 80, nodePort: 30080 }] })],
    );
    expect([rows, notes]).toEqual([['Service a: denied'], []]);
  });
});

describe('an object that exists already', () => {
  test('is replaced if it’s a Pod from kubectl', async () => {
    const { rows, notes, cluster } = await runTrial(
      policy("request.operation == 'CREATE'", rule('pods')),
      [pod('nginx')],
      {
        before: ['run nginx --image nginx'],
      },
    );
    expect(rows).toEqual(['Pod nginx: allowed']);
    expect(notes).toEqual(['There already was a Pod nginx. We deleted it to make room for yours.']);
    expect(cluster.pod('nginx')?.spec.containers[0]?.name).toBe('app');
  });

  test('is sent as a creation if it’s built in, and as an update if the reader created it', async () => {
    const { rows, output } = await runTrial(
      allowAll,
      [object('Namespace', 'default'), object('ConfigMap', 'mine', { data: { a: 'c' } }), pod('a'), pod('a')],
      { before: ['create configmap mine --from-literal a=b'] },
    );
    expect(rows).toEqual([
      'Namespace default: allowed',
      'ConfigMap mine (update): allowed',
      'Pod a: allowed',
      'Pod a (update): allowed',
    ]);
    expect(output.split('\n')).toEqual([
      'namespace/default created',
      'configmap/mine configured',
      'pod/a created',
      'Note: This copy of the Pod a changes nothing. We sent it as an update, but kubectl apply would skip it.',
      'pod/a configured',
    ]);
  });
});

test('a webhook configuration among the objects gets a verdict, but its webhook is never called', async () => {
  const { rows, notes, cluster } = await runTrial(allowAll, [webhook('chart'), pod('a')]);
  expect(rows).toEqual(['MutatingWebhookConfiguration chart: allowed', 'Pod a: allowed']);
  expect(notes).toEqual([expect.stringMatching(/doesn't run here.*copy its `rules`/)]);
  expect(cluster.trace.ofKind('hook.called')).toEqual([]);
});

test.each([
  [pod('a', { containers: [] }), 'the API server', 'spec.containers: Required value'],
  [pod('a', { color: 'red' }), 'the API server', 'unknown field "spec.color"'],
  [
    object('Ingress extensions/v1beta1', 'a'),
    '',
    'no kind Ingress in extensions/v1beta1. Use networking.k8s.io/v1.',
  ],
  [object('ConfigMap', 'a/b'), '', "may not contain '/'"],
])(
  'an invalid object is reported as not tested, and the trial continues (%#)',
  async (refused, by, reason) => {
    const { admissions } = await runTrial(denyAll, [refused, pod('b')]);
    expect(admissions).toMatchObject([
      {
        result: 'not tested',
        isAccepted: false,
        verdicts: [{ by, message: expect.stringContaining(reason) }],
      },
      { result: 'denied' },
    ]);
  },
);

describe('a workload’s result includes its Pods', () => {
  const volumeClaimTemplates = [
    {
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    },
  ];
  const mounting = {
    containers: [{ name: 'a', image: 'redis', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
  };
  const fromTemplate = 'sent it as a dry run';
  test.each([
    [workload('Deployment', 'a'), undefined],
    [workload('DaemonSet', 'a'), undefined],
    [job('a'), undefined],
    [cronJob('a'), 'We started the CronJob a early'],
    [workload('Deployment', 'a', { replicas: 0 }), fromTemplate],
    [workload('DaemonSet', 'a', {}, { nodeSelector: { gpu: 'yes' } }), fromTemplate],
    [workload('StatefulSet', 'a', { replicas: 0, volumeClaimTemplates }, mounting), fromTemplate],
    [workload('ReplicaSet', 'a', {}, {}, foreignOwner('Deployment', 'gone')), fromTemplate],
    [job('a', { suspend: true }), fromTemplate],
  ])('which are sent as their controller’s user (%#)', async (each, note) => {
    const byController = policy("!request.userInfo.username.endsWith('-controller')", rule('pods', 'CREATE'));
    const { admissions, notes } = await runTrial(byController, [each]);
    expect(admissions).toMatchObject([
      { result: 'not matched', dependent: { kind: 'Pod', result: 'denied' } },
    ]);
    expect(notes).toEqual(note ? [expect.stringContaining(note)] : []);
  });

  test('even if they only get a warning', async () => {
    const { rows } = await runTrial(
      [denyPods, binding({ validationActions: ['Warn', 'Audit'] })],
      [workload('Deployment', 'a')],
    );
    expect(rows).toEqual(['Deployment a: warned']);
  });

  test('for each version of its template', async () => {
    const next = { containers: [{ name: 'app', image: 'redis' }] };
    const noRedis = policy("object.spec.containers[0].image != 'redis'", rule('pods', 'CREATE'));
    const { rows } = await runTrial(
      noRedis,
      ['Deployment', 'StatefulSet'].flatMap((kind) => [
        workload(kind, kind.toLowerCase()),
        workload(kind, kind.toLowerCase(), {}, next),
      ]),
    );
    expect(rows.map((row) => row.split(': ')[1])).toEqual(['allowed', 'denied', 'allowed', 'denied']);
  });

  test('but not exported Pods that name it as their owner', async () => {
    const { rows } = await runTrial(policy("object.metadata.name == 'a-0'", rule('pods', 'CREATE')), [
      pod('a-0', {}, foreignOwner('DaemonSet', 'a')),
      workload('DaemonSet', 'a'),
    ]);
    expect(rows).toEqual(['Pod a-0: allowed', 'DaemonSet a: denied']);
  });
});

test('after a trial, scheduling resumes, and policies and RBAC apply to everyone again', async () => {
  const { cluster } = await runTrial(
    policy("object.metadata.name == 'a'", rule('pods', 'CREATE')),
    [pod('a')],
    {
      user: 'jane',
    },
  );
  await cluster.until({ pod: 'a', condition: 'PodScheduled' });
  expect(
    (await cluster.kubectl('run b --image nginx --as one-pod-setup --as-group system:masters')).stderr,
  ).toContain('denied request');
  expect((await cluster.kubectl('get pods --as jane')).stderr).toContain('Forbidden');
});

test('a deny-all policy denies every valid object in a random file', async () => {
  const makers: readonly (readonly [(name: string) => object, 'denied' | 'not tested'])[] = [
    [(name) => pod(name), 'denied'],
    [() => pod('nginx'), 'denied'],
    [
      (name) =>
        pod(
          name,
          { priorityClassName: name, runtimeClassName: name, serviceAccountName: name },
          { namespace: name },
        ),
      'denied',
    ],
    [(name) => pod(name, { nodeName: 'elsewhere', priority: 3 }, foreignOwner('ReplicaSet', name)), 'denied'],
    [(name) => workload('Deployment', name), 'denied'],
    [cronJob, 'denied'],
    [webhook, 'denied'],
    [(name) => service(name, { clusterIP: '172.20.0.9' }), 'denied'],
    [() => service('kubernetes', { clusterIP: '10.96.0.1' }), 'denied'],
    [(name) => object('Namespace', name), 'denied'],
    [() => object('ServiceAccount', 'default'), 'denied'],
    [(name) => object('Widget example.com/v1', name), 'denied'],
    [(name) => object('ClusterRole rbac.authorization.k8s.io/v1', name), 'denied'],
    [(name) => pod(name, { containers: 'none' }), 'not tested'],
    [(name) => pod(name.toUpperCase()), 'not tested'],
    [(name) => object('Deployment apps/v1', name), 'not tested'],
    [(name) => object('PodSecurityPolicy policy/v1beta1', name), 'not tested'],
  ];
  const files = fc.array(fc.tuple(fc.constantFrom(...makers), fc.constantFrom('a', 'b', 'c')), {
    minLength: 4,
    maxLength: 10,
  });
  const property = fc.property(files, async (picks) => {
    const { admissions } = await runTrial(
      denyAll,
      picks.map(([[make], name]) => make(name)),
      { before: ['run nginx --image nginx'] },
    );
    expect(admissions.map(({ result }) => result)).toEqual(picks.map(([[, result]]) => result));
  });
  await fc.assert(property, { seed: 1, numRuns: 10 * Number(process.env['SOAK'] ?? 1) });
});

test('a workload gets its Pods’ result despite generateName or a name clash with an exported Pod', async () => {
  const { rows } = await runTrial(
    [denyPods, binding({ validationActions: ['Warn', 'Audit'] })],
    [
      pod('db-0', {}, foreignOwner('StatefulSet', 'db')),
      workload('StatefulSet', 'db'),
      { ...job('migrate'), metadata: { generateName: 'migrate-' } },
    ],
  );
  expect(rows).toEqual([
    'Pod db-0: warned',
    'StatefulSet db: warned',
    expect.stringMatching(/^Job migrate-\w{5}: warned$/),
  ]);
});

test.for([
  ['jobs', 'Job'],
  ['jobs pods', 'Pod'],
])('a rule that allows %s gives a CronJob the result of its %s', async ([resources = '', kind]) => {
  const { rows, admissions } = await runTrial(policy('true', rule(resources)), [cronJob('a')]);
  expect([rows, admissions[0]?.dependent?.kind]).toEqual([['CronJob a: allowed'], kind]);
});

test('a policy in objects.yaml is applied, and gets a note instead of a result', async () => {
  const { rows, notes } = await runTrial([], [denyAll, binding(), service('a')]);
  expect(rows).toEqual(['Service a: denied']);
  expect(notes).toEqual([expect.stringMatching(/^p in objects.yaml is a policy/)]);
});
