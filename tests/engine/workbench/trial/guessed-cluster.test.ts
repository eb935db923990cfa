/**
 * Tests that an admission verdict is flagged if it depends on a guess about the reader's real cluster: a
 * class (such as the default StorageClass), the namespace, or the user.
 */
import { describe, expect, test } from 'vitest';
import type { SendOptions, ValidatingHook } from '#engine';
import { formatValue } from '../../../../src/runtime/host/format-value.ts';
import { binding, cronJob, object, pod, policy, rule, trialResults, workload } from './trial.ts';

const pods = rule('pods', 'CREATE');

const resultsWithHook = (
  review: ValidatingHook['review'],
  objects: readonly object[],
  options: SendOptions = {},
) => {
  const hook: ValidatingHook = {
    name: 'own.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    review,
  };
  return trialResults([], objects, { ...options, cluster: { admission: { validating: [hook] } } });
};

describe('an unknown default StorageClass or IngressClass', () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const notFast = policy(
    "object.spec.?storageClassName.orValue('') != 'fast'",
    rule('persistentvolumeclaims', 'CREATE'),
  );
  const objects = [
    object('PersistentVolumeClaim', 'a', { spec }),
    object('PersistentVolumeClaim', 'b', { spec: { ...spec, storageClassName: '' } }),
    workload('StatefulSet', 'c', { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }] }),
  ];
  const GUESS = "depends: your cluster's default StorageClass";

  test('is flagged for a PersistentVolumeClaim that names no class', async () => {
    expect(await trialResults(notFast, objects)).toEqual([GUESS, 'allowed', GUESS]);
  });

  test('isn’t flagged once it’s pasted, even at the end of the file', async () => {
    const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
    const fast = object(
      'StorageClass storage.k8s.io/v1',
      'fast',
      { provisioner: 'a.test/b' },
      { annotations },
    );
    expect(await trialResults(notFast, [...objects, fast])).toEqual([
      'denied',
      'allowed',
      'denied',
      'not matched',
    ]);
  });

  test('is flagged for an Ingress', async () => {
    const defaultBackend = { service: { name: 'a', port: { number: 80 } } };
    const ingress = object('Ingress networking.k8s.io/v1', 'a', { spec: { defaultBackend } });
    expect(
      await trialResults(policy('has(object.spec.ingressClassName)', rule('ingresses')), [ingress]),
    ).toEqual(['denied, unless your cluster has a default IngressClass']);
  });
});

describe('an assumed PriorityClass or RuntimeClass', () => {
  const modest = policy('object.spec.priority < 1000', pods);
  const GUESS = 'depends: the values of the PriorityClass high';

  test('is flagged unless it’s pasted, or an exported Pod has its value', async () => {
    const objects = [
      pod('a', { priorityClassName: 'high' }),
      pod('b', { priorityClassName: 'pasted' }),
      pod('c', { priorityClassName: 'exported', priority: 0 }),
      pod('d'),
      object('PriorityClass scheduling.k8s.io/v1', 'pasted', { value: 5 }),
    ];
    expect(await trialResults(modest, objects)).toEqual([
      GUESS,
      'allowed',
      'allowed',
      'allowed',
      'not matched',
    ]);
  });

  test('is only flagged if the policy reads a field that it fills in', async () => {
    const objects = [pod('a', { runtimeClassName: 'kata', priorityClassName: 'high' })];
    expect(await trialResults(policy("object.spec.priorityClassName == 'high'", pods), objects)).toEqual([
      'allowed',
    ]);
    expect(await trialResults(policy('!has(object.spec.overhead)', pods), objects)).toEqual([
      'depends: the values of the RuntimeClass kata',
    ]);
  });

  test('is no longer flagged once a later file defines it', async () => {
    const high = object('PriorityClass scheduling.k8s.io/v1', 'high', { value: 0 });
    const [early, late] = [pod('a', { priorityClassName: 'high' }), pod('b', { priorityClassName: 'high' })];
    expect(await trialResults([modest, binding(), early], [high, late])).toEqual([
      GUESS,
      'not matched',
      'allowed',
    ]);
  });
});

describe('the guessed namespace of an object that has none', () => {
  const GUESS = "depends: the object's namespace";
  const OK = "object.metadata.name == 'a'";
  const variables = [
    { name: 'home', expression: "request.?namespace.orValue('')" },
    { name: 'isExempt', expression: "variables.home in ['kube-system', 'ops']" },
  ];

  test.each([
    [`request.namespace == 'kube-system' || ${OK}`, 'allowed'],
    [`variables.isExempt ? true : ${OK}`, 'allowed'],
    [`!(object.metadata.namespace != 'ops' && !(${OK}))`, 'allowed'],
    [`['ops', 'ci'].exists(n, n == namespaceObject.metadata.name) || ${OK}`, 'allowed'],
    ["request.namespace.startsWith('kube-') || false", 'denied'],
    ['has(object.metadata.namespace)', 'allowed'],
    [`${OK} || request.namespace != 'prod'`, 'allowed'],
    ["request.namespace != 'prod' || false", GUESS],
    ['!variables.isExempt || false', GUESS],
    ["!variables.home.startsWith('live-') || false", GUESS],
    ["request.namespace in ['default', 'ops'] || false", GUESS],
    ['size(object.metadata.namespace) < 10', GUESS],
    ["request.namespace in ['ops', 'ci']", 'denied, unless it goes to another namespace'],
    ["request.namespace != 'default'", 'denied, unless it goes to another namespace'],
  ])('with the validation `%s`, leads to the result “%s”', async (expression, answer) => {
    expect(await trialResults(policy(expression, pods, { variables }), [pod('a')])).toEqual([answer]);
  });

  test.each([
    ["request.namespace != 'kube-system'", 'denied'],
    ["request.namespace == 'prod'", GUESS],
  ])('is only flagged if the match condition skips the object: %s', async (expression, answer) => {
    const matchConditions = [{ name: 'c', expression }];
    expect(await trialResults(policy('false', pods, { matchConditions }), [pod('a')])).toEqual([answer]);
  });

  test.each([
    ['In', GUESS],
    ['NotIn', 'denied'],
  ])('is only flagged if a selector with %s skips the object', async (operator, answer) => {
    const matchExpressions = [{ key: 'kubernetes.io/metadata.name', operator, values: ['prod'] }];
    const bound = binding({ matchResources: { namespaceSelector: { matchExpressions } } });
    expect(await trialResults([policy('false', pods), bound], [pod('a')])).toEqual([answer]);
  });

  test('is flagged for a workload’s Pods, unless the object sets its namespace explicitly', async () => {
    const placed = { namespace: 'default' };
    const objects = [pod('a', {}, placed), cronJob('b'), workload('Deployment', 'c', {}, {}, placed)];
    expect(await trialResults(policy("request.namespace != 'prod'", pods), objects)).toEqual([
      'allowed',
      GUESS,
      'allowed',
    ]);
  });

  const isLive = (namespace: unknown): boolean => namespace === 'prod';
  const decide: ValidatingHook['review'] = (request) => ({ allowed: !isLive(request.namespace) });

  test.for<ValidatingHook['review']>([
    ({ namespace }) => ({ allowed: namespace !== 'prod' }),
    new Function("return req => ({ allowed: req.namespace !== 'prod' })")(),
    (request) => decide(request),
    decide.bind(undefined),
    (request) => decide({ ...request }),
    ({ object }) => ({ allowed: !isLive(structuredClone(object).metadata.namespace) }),
  ])('is mentioned when a hook allows the object, however the hook reads it (%#)', async (review) => {
    const placed = ['default', 'prod'].map((namespace) => pod('b', {}, { namespace }));
    expect(await resultsWithHook(review, [pod('a'), ...placed, cronJob('c')])).toEqual([
      'allowed in default',
      'allowed',
      'denied',
      'allowed in default',
    ]);
  });

  test('isn’t mentioned when a hook denies the object', async () => {
    expect(
      await resultsWithHook(({ namespace }) => ({ allowed: namespace === 'kube-system' }), [pod('a')]),
    ).toEqual(['denied']);
  });
});

describe('the guessed user in a hook’s request', () => {
  const isAdmin = (user: { groups: readonly string[] }): boolean => !user.groups.includes('guests');
  const review: ValidatingHook['review'] = ({ name, userInfo }) => ({
    allowed: name !== 'a' || isAdmin(userInfo),
  });

  test('is flagged only for requests in which the hook read userInfo', async () => {
    const objects = [pod('a'), pod('b'), workload('Deployment', 'c')];
    expect(await resultsWithHook(review, objects)).toEqual([
      "depends: the user's groups",
      'allowed in default',
      'allowed in default',
    ]);
    expect(await resultsWithHook(review, [pod('a')], { groups: ['guests'] })).toEqual(['denied']);
  });

  test.for<ValidatingHook['review']>([
    (request) => ({ allowed: JSON.stringify(request) !== '' && isAdmin(request.userInfo) }),
    ({ userInfo }) => ({ allowed: isAdmin({ ...userInfo }) }),
    (request) => review(structuredClone(request)),
    ({ userInfo }) => ({ allowed: !JSON.stringify(userInfo).includes('guests') }),
  ])('is flagged even if the hook serializes or copies it first (%#)', async (each) => {
    expect(await resultsWithHook(each, [pod('a')], { user: 'jane' })).toEqual(["depends: the user's groups"]);
  });

  test.for<(value: unknown) => string>([JSON.stringify, formatValue])(
    'isn’t flagged if the hook only prints the request (%#)',
    async (print) => {
      expect(
        await resultsWithHook(
          (request) => ({ allowed: print(request).includes('kubernetes-admin') }),
          [pod('a')],
        ),
      ).toEqual(['allowed in default']);
    },
  );
});
