/** Tests that `sendEach` can send any kind of request (update, delete, exec and so on), as any user. */
import { describe, expect, test } from 'vitest';
import type { ValidatingHook } from '#engine';
import { binding, object, pod, policy, rule, runTrial, service, template, workload } from './trial.ts';

const shop = { labels: { team: 'shop' } };

test('a deletion can be tested even if the policy would deny creating the object', async () => {
  const { rows, cluster, output } = await runTrial(
    policy("request.operation == 'DELETE' && oldObject.metadata.?labels.team.orValue('') != 'shop'"),
    [
      object('Namespace', 'a'),
      pod('kept', {}, shop),
      pod('gone', {}, { namespace: 'a' }),
      pod('bad', { containers: [] }),
    ],
    { request: 'delete' },
  );
  expect(rows).toEqual([
    'Pod kept (delete): denied',
    'Pod gone (delete): allowed',
    'Pod bad (delete): not tested',
    'Namespace a (delete): allowed',
  ]);
  expect([cluster.pod('kept')?.metadata.name, cluster.pod('a/gone')]).toEqual(['kept', undefined]);
  expect(output).toContain('pod/gone deleted');
  expect(output).toContain("pod/bad wasn't tested: We couldn't store it first");
});

test('deleting a workload also tests the garbage collector’s deletion of its Pods', async () => {
  const { admissions } = await runTrial(
    policy("!request.userInfo.username.endsWith(':generic-garbage-collector')", rule('pods', 'DELETE')),
    [workload('Deployment', 'a')],
    { request: 'delete' },
  );
  expect(admissions).toMatchObject([
    { result: 'not matched', dependent: { operation: 'delete', result: 'denied' } },
  ]);
});

test('an update sends the object’s second copy, or an unchanged object if there’s only one', async () => {
  const { rows } = await runTrial(
    policy(
      "request.operation == 'UPDATE' && object.spec.ports[0].port == oldObject.spec.ports[0].port",
      rule('services'),
    ),
    [service('a'), service('b'), service('a', { ports: [{ port: 81 }] })],
    { request: 'update' },
  );
  expect(rows).toEqual(['Service a (update): denied', 'Service b (update): allowed']);
});

test('the result of updating a Pod template includes the new Pods', async () => {
  const { rows } = await runTrial(
    policy('false', rule('pods', 'CREATE')),
    [
      workload('Deployment', 'a'),
      workload('Deployment', 'a', {}, { hostPID: true }),
      workload('Deployment', 'b'),
    ],
    { request: 'update' },
  );
  expect(rows).toEqual(['Deployment a (update): denied', 'Deployment b (update): not matched']);
});

test('scaling asks for one more replica', async () => {
  const { rows, admissions } = await runTrial(
    policy('object.spec.replicas <= 3', rule('*/scale', 'UPDATE')),
    [
      workload('Deployment', 'a', { replicas: 2 }),
      workload('StatefulSet', 'b', { replicas: 3 }),
      object('Widget example.com/v1', 'c', { spec: { replicas: 3 } }),
      service('d'),
    ],
    { request: 'scale' },
  );
  expect(rows).toEqual([
    'Deployment a (scale): allowed',
    'StatefulSet b (scale): denied',
    'Widget c (scale): denied',
    'Service d (scale): not tested',
  ]);
  expect(admissions[3]?.verdicts[0]?.message).toBe('The kind Service has no scale.');
});

test.each([
  ['exec', "object.command == ['sh'] && object.container == 'app' && object.tty && object.stdin"],
  ['attach', "object.container == 'app'"],
  ['portforward', "object.kind == 'PodPortForwardOptions'"],
  ['ephemeralcontainers', "object.spec.ephemeralContainers[0].image == 'busybox'"],
  ['eviction', "object.kind == 'Eviction'"],
] as const)(
  'the request type %s is sent for each Pod, and for one Pod of each workload',
  async (request, expression) => {
    const { admissions } = await runTrial(
      policy(`${expression} && request.name != 'b'`, rule(`pods/${request}`)),
      [pod('a', { nodeName: 'node-1' }), pod('b'), workload('Deployment', 'c'), service('d')],
      { request },
    );
    expect(admissions.map(({ kind, result, isAccepted }) => [kind, result, isAccepted])).toEqual([
      ['Pod', 'allowed', true],
      ['Pod', 'denied', false],
      ['Deployment', 'allowed', true],
      ['Service', 'not tested', false],
    ]);
  },
);

describe('a custom user', () => {
  test('needs no permissions, even to create a role, but a policy’s authorizer check uses RBAC', async () => {
    const { admissions } = await runTrial(
      policy(
        "request.userInfo.username == 'jane' && request.userInfo.groups == ['dev', 'ops', 'system:authenticated'] && !authorizer.group('').resource('secrets').check('get').allowed()",
      ),
      [
        pod('a', {}, { namespace: 'new' }),
        object('ClusterRole rbac.authorization.k8s.io/v1', 'b', {
          rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }],
        }),
      ],
      { user: 'jane', groups: ['dev', 'ops'] },
    );
    const passed = { isAccepted: true, verdicts: [{ result: 'depends', about: 'the permissions of jane' }] };
    expect(admissions).toMatchObject([passed, passed]);
  });

  test('can be a service account, and a “not matched” verdict has its reason', async () => {
    const { admissions } = await runTrial(
      policy("'system:serviceaccounts:ci' in request.userInfo.groups", rule('pods')),
      [pod('a'), service('b')],
      {
        user: 'system:serviceaccount:ci:deploy',
      },
    );
    expect(admissions.map(({ verdicts }) => verdicts)).toMatchObject([
      [{ result: 'allowed' }],
      [{ result: 'not matched', message: "Its rules don't cover this CREATE of services." }],
    ]);
  });
});

describe('the trace describes which requests a policy or webhook matches', () => {
  const ruleOf = async (...args: Parameters<typeof runTrial>) =>
    (await runTrial(...args)).cluster.trace.ofKind('trial.started').at(-1)?.data.rules[0];

  test.each([
    ['pods', 'CREATE', ['create']],
    ['pods', 'UPDATE DELETE', ['update', 'delete']],
    ['pods/exec pods/attach', 'CONNECT', ['exec', 'attach']],
    ['deployments/*', 'UPDATE', ['update', 'scale']],
    ['pods/*', 'UPDATE', ['update', 'resize', 'ephemeralcontainers']],
    ['pods/status', '*', []],
  ])('for the resources %s and the operations %s', async (resources, operations, requests) => {
    expect(await ruleOf(policy('true', rule(resources, operations)), [service('a')])).toMatchObject({
      requests,
      readsUser: false,
    });
  });

  test('with its selectors and conditions', async () => {
    const testedPolicy = policy(
      'true',
      rule('deployments', 'UPDATE DELETE', { apiGroups: ['apps'], resourceNames: ['a'] }),
      {
        matchConditions: [{ name: 'c', expression: "request.userInfo.username ==\n  'jane'" }],
      },
    );
    const bound = binding({ matchResources: { objectSelector: { matchLabels: { a: 'b' } } } });
    expect(await ruleOf([testedPolicy, bound], [service('a')])).toEqual({
      name: 'p',
      isValidating: true,
      isHook: false,
      otherRequests: [],
      requests: ['update', 'delete'],
      readsUser: true,
      waitsFor:
        "UPDATE or DELETE of `deployments` in the API group `apps` named `a`, with the labels `a=b`, if `request.userInfo.username == 'jane'`",
    });
  });

  test('for a webhook, too', async () => {
    const hook: ValidatingHook = {
      name: 'own.example.com',
      rules: [{ operations: ['DELETE'], resources: ['pods'] }],
      review: ({ userInfo }) => ({ allowed: userInfo.username === 'jane' }),
    };
    expect(await ruleOf([], [pod('a')], { cluster: { admission: { validating: [hook] } } })).toMatchObject({
      waitsFor: 'DELETE of `pods`',
      requests: ['delete'],
    });
  });
});

test('sendEach rejects an unknown request type, and lists the valid ones', async () => {
  await expect(runTrial([], [pod('a')], { request: 'DELETE' as 'delete' })).rejects.toThrow(
    "can't send 'DELETE'. Use one of these: create, update, delete,",
  );
});

test('an exported Job can be updated, although this cluster generates a different selector', async () => {
  const labels = { 'batch.kubernetes.io/controller-uid': 'x' };
  const spec = {
    selector: { matchLabels: labels },
    template: { ...template('a', { restartPolicy: 'Never' }), metadata: { labels } },
  };
  const { rows } = await runTrial(policy('false'), [object('Job batch/v1', 'a', { spec })], {
    request: 'update',
  });
  expect(rows).toEqual(['Job a (update): denied']);
});

test('an exported Pod can be updated if it was being deleted or debugged', async () => {
  const { rows } = await runTrial(
    policy('false'),
    [
      pod('a', {}, { deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: 30 }),
      pod('b', { ephemeralContainers: [{ name: 'debugger', image: 'busybox' }] }),
    ],
    { request: 'update' },
  );
  expect(rows).toEqual(['Pod a (update): denied', 'Pod b (update): denied']);
});
