/**
 * Tests that a trial of an admission policy sends what kubectl and the controllers would send. A denial or
 * warning for a dependent object, such as a Deployment's Pod, is attributed to the pasted object.
 */
import { describe, expect, test } from 'vitest';
import { Cluster, type MutatingHook } from '#engine';
import { binding, cronJob, object, pod, policy, rule, runTrial, service, workload } from './trial.ts';

/** Runs a trial, and returns the results of each object's dependents, such as 'Pod denied'. */
const dependentResults = async (...args: Parameters<typeof runTrial>): Promise<string[]> =>
  (await runTrial(...args)).admissions.map((each) =>
    each.dependents.map(({ kind, result }) => `${kind} ${result}`).join(', '),
  );

const claim = { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } };
const database = (name: string, spec: object = {}): object =>
  workload('StatefulSet', name, {
    volumeClaimTemplates: [{ metadata: { name: 'data' }, ...claim }],
    ...spec,
  });
const scratch = { volumes: [{ name: 'tmp', ephemeral: { volumeClaimTemplate: claim } }] };
const denying = (resources: string, operation = 'CREATE'): object =>
  policy('false', rule(resources, operation));

describe('a request', () => {
  const ANNOTATION = "'kubectl.kubernetes.io/last-applied-configuration'";

  test('has the annotation of kubectl apply, unless a controller sends it', async () => {
    const { rows } = await runTrial(
      policy(`!object.metadata.?annotations[${ANNOTATION}].hasValue()`, rule('pods')),
      [pod('a'), workload('Deployment', 'b')],
    );
    expect(rows).toEqual(['Pod a: denied', 'Deployment b: allowed']);
  });

  test('changes the last-applied annotation in an update', async () => {
    const same = policy(
      'object.metadata.annotations == oldObject.metadata.annotations',
      rule('services', 'UPDATE'),
    );
    const objects = [service('a'), service('b'), service('b', { ports: [{ port: 81 }] })];
    const { rows } = await runTrial(same, objects, { request: 'update' });
    expect(rows).toEqual(['Service a (update): allowed', 'Service b (update): denied']);
  });

  test('omits the last-applied annotation if the object is too large', async () => {
    const large = object('ConfigMap', 'a', { data: { text: 'x'.repeat(270_000) } });
    const { rows, notes } = await runTrial(policy('true'), [large]);
    expect([rows, notes]).toEqual([['ConfigMap a: allowed'], [expect.stringContaining('--server-side')]]);
  });

  test('for a Namespace has request.namespace set to its name', async () => {
    const reserved = policy("!has(request.namespace) || request.namespace != 'a'", rule('namespaces'));
    const { rows } = await runTrial(reserved, [object('Namespace', 'a'), object('Namespace', 'b')]);
    expect(rows).toEqual(['Namespace a: denied', 'Namespace b: allowed']);
  });
});

describe('a creation', () => {
  test('of a workload includes its PVCs, and a StatefulSet whose PVC is denied gets no Pod', async () => {
    const objects = [
      database('a'),
      database('b', { replicas: 0 }),
      workload('Deployment', 'c', {}, scratch),
      pod('d', scratch),
    ];
    expect(await dependentResults(denying('persistentvolumeclaims'), objects)).toEqual([
      'PersistentVolumeClaim denied',
      'PersistentVolumeClaim denied',
      'PersistentVolumeClaim denied, Pod not matched',
      'PersistentVolumeClaim denied',
    ]);
  });

  test('only includes its own dependents, even if they have no ownerReference', async () => {
    const notB = policy(
      "!['data-b-0', 'b'].exists(name, name in [object.metadata.name, object.metadata.namespace])",
      rule('persistentvolumeclaims serviceaccounts endpoints', 'CREATE'),
    );
    const objects = [
      database,
      (name: string) => service(name, { selector: { app: name } }),
      (name: string) => object('Namespace', name),
    ].flatMap((make) => ['a', 'b', 'c'].map((name) => make(name)));
    const { rows } = await runTrial(notB, objects);
    expect(rows.filter((row) => row.endsWith('denied'))).toEqual([
      'StatefulSet b: denied',
      'Service b: denied',
      'Namespace b: denied',
    ]);
  });

  test('of a Namespace includes its ServiceAccount, even if an earlier object needed it', async () => {
    const objects = [
      pod('a', {}, { namespace: 'shop' }),
      object('Namespace', 'shop'),
      pod('b', {}, { namespace: 'assumed' }),
    ];
    expect(await dependentResults(denying('serviceaccounts configmaps'), objects)).toEqual([
      '',
      expect.stringMatching(/^(?=.*ServiceAccount denied)(?=.*ConfigMap denied)/),
      '',
    ]);
  });

  test('includes the updates that a controller sends', async () => {
    const objects = [workload('Deployment', 'a'), workload('Deployment', 'a', { replicas: 2 })];
    expect((await runTrial(denying('replicasets', 'UPDATE'), objects)).rows).toEqual([
      'Deployment a: not matched',
      'Deployment a (update): denied',
    ]);
  });

  test.each([
    [workload('DaemonSet', 'a', {}, { nodeSelector: { pool: 'gpu' } }), 'size(object.spec.tolerations) == 6'],
    [workload('Deployment', 'a', { replicas: 0 }), "object.metadata.ownerReferences[0].kind == 'ReplicaSet'"],
    [database('a', { replicas: 0 }), "object.spec.hostname == 'a-0'"],
  ])(
    'of a workload without Pods tests a Pod like the one its controller would create (%#)',
    async (each, expression) => {
      expect(await dependentResults(policy(expression, rule('pods', 'CREATE')), [each])).toEqual([
        'Pod allowed',
      ]);
    },
  );
});

test('the result of scaling up includes the new Pod', async () => {
  expect(
    await dependentResults(denying('pods'), [workload('Deployment', 'a')], { request: 'scale' }),
  ).toEqual(['Pod denied']);
});

describe('a deletion', () => {
  const owned = { ownerReferences: [{ apiVersion: 'v1', kind: 'Secret', name: 'owner', uid: 'elsewhere' }] };
  const deletesClaims = { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } };
  test.each([
    ['replicasets', [workload('Deployment', 'a')], 'denied'],
    ['jobs', [cronJob('a')], 'denied'],
    ['controllerrevisions', [workload('DaemonSet', 'a')], 'denied'],
    ['endpointslices', [service('a', { selector: { app: 'a' } })], 'denied'],
    ['persistentvolumeclaims', [database('a', deletesClaims)], 'denied'],
    ['persistentvolumeclaims', [database('a')], 'not matched'],
    ['configmaps', [object('Secret', 'owner'), object('ConfigMap', 'a', {}, owned)], 'denied'],
  ])('includes the garbage collector’s requests for %s (%#)', async (resource, objects, result) => {
    const notByCollector = policy(
      "!request.userInfo.username.endsWith('collector')",
      rule(resource, 'DELETE'),
    );
    const { rows } = await runTrial(notByCollector, objects, { request: 'delete', user: 'jane' });
    expect(rows[0]).toContain(`(delete): ${result}`);
  });

  test('of a Namespace includes deleting its contents', async () => {
    const objects = [object('Namespace', 'shop'), workload('Deployment', 'a', {}, {}, { namespace: 'shop' })];
    const { rows } = await runTrial(denying('pods', 'DELETE'), objects, { request: 'delete' });
    expect(rows).toEqual(['Deployment a (delete): denied', 'Namespace shop (delete): denied']);
  });
});

describe('a built-in admission check', () => {
  const allowPods = [policy('true', rule('pods', 'CREATE')), binding()];

  test('decides the result if it denies the request', async () => {
    const quota = object('ResourceQuota', 'q', { spec: { hard: { 'limits.memory': '1Gi' } } });
    const { rows, admissions } = await runTrial(allowPods, [quota, pod('a'), workload('Deployment', 'b')]);
    expect(rows).toEqual(['ResourceQuota q: not matched', 'Pod a: denied', 'Deployment b: denied']);
    expect(admissions[1]?.verdicts.map(({ by }) => by)).toEqual(['ResourceQuota', 'p']);
  });

  test.each([
    ['warn', 'warned'],
    ['enforce', 'denied'],
  ])('decides the result in PodSecurity’s %s mode', async (mode, result) => {
    const before = [`label namespace default pod-security.kubernetes.io/${mode}=baseline`];
    const { rows } = await runTrial(allowPods, [pod('a', { hostPID: true })], { before });
    expect(rows).toEqual([`Pod a: ${result}`]);
  });

  test('doesn’t change the result with a deprecation warning', async () => {
    const { admissions } = await runTrial(allowPods, [object('Endpoints', 'a')]);
    expect(admissions).toMatchObject([{ result: 'not matched', verdicts: [{}, { result: 'warned' }] }]);
  });
});

test('a webhook configuration in policy.yaml is rejected with advice', async () => {
  const configuration = object('MutatingWebhookConfiguration admissionregistration.k8s.io/v1', 'a');
  await expect(runTrial([configuration], [pod('a')])).rejects.toThrow('copy its `rules` and selectors');
});

test('the kubectl prompt explains why a program’s webhook has no configuration object', async () => {
  const hook: MutatingHook = {
    name: 'own.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    review: () => ({ allowed: true }),
  };
  for (const mutating of [[hook], []]) {
    const cluster = new Cluster({ admission: { mutating } });
    await cluster.kubectl('run nginx --image nginx');
    const answer = await cluster.prompt(
      { kind: 'kubectl', line: 'get mutatingwebhookconfigurations' },
      async () => 'go on',
    );
    expect(Object(answer).stderr.includes('a function in this program')).toBe(mutating.length > 0);
  }
});
