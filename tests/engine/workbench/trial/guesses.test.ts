/**
 * Tests that an admission verdict is flagged ("depends") if it rests on a value that we had to guess, and
 * that supplying the value removes the flag.
 */
import { describe, expect, test } from 'vitest';
import type { MutatingHook, SendOptions } from '#engine';
import { binding, cronJob, object, pod, policy, rule, runTrial, trialResults, workload } from './trial.ts';

const pods = rule('pods', 'CREATE');
const inShop = { namespace: 'shop' };
const shop = (labels: object = {}): object => object('Namespace', 'shop', {}, { labels });
const selecting = (namespaceSelector: object): object => binding({ matchResources: { namespaceSelector } });
const withCondition = (expression: string): object => ({ matchConditions: [{ name: 'c', expression }] });
const SHOPS_LABELS = 'depends: the labels of the namespace shop';

describe('a namespace’s guessed labels', () => {
  const inProd = [policy('false', pods), selecting({ matchLabels: { env: 'prod' } })];

  test('are flagged if a selector skipped the object or its Pods', async () => {
    const objects = [pod('a'), workload('Deployment', 'b', {}, {}, inShop), cronJob('c', inShop)];
    expect(await trialResults(inProd, [...objects, object('Secret', 'd', {}, inShop)])).toEqual([
      'denied, unless the namespace lacks `env=prod`',
      SHOPS_LABELS,
      SHOPS_LABELS,
      'not matched',
    ]);
  });

  test.each([
    [{ env: 'prod' }, 'denied'],
    [{}, 'not matched'],
  ])('aren’t flagged if either file has the Namespace: %j', async (labels, result) => {
    expect((await trialResults(inProd, [pod('a', {}, inShop), shop(labels)]))[0]).toBe(result);
    expect((await trialResults([...inProd, shop(labels)], [pod('a', {}, inShop)])).at(-1)).toBe(result);
  });

  test('aren’t flagged if the namespace’s name or the object’s labels already exclude the object', async () => {
    const byName = { key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['shop'] };
    const selector = { matchLabels: { env: 'prod' }, matchExpressions: [byName] };
    const objects = [pod('a'), pod('b', {}, inShop)];
    expect((await trialResults([policy('false', pods), selecting(selector)], objects))[1]).toBe(
      'not matched',
    );
    const matchResources = {
      namespaceSelector: { matchLabels: { a: 'b' } },
      objectSelector: { matchLabels: { c: 'd' } },
    };
    expect((await trialResults([policy('false', pods), binding({ matchResources })], objects))[1]).toBe(
      'not matched',
    );
  });

  test.each([
    ["namespaceObject.metadata.labels[?'env'].orValue('') != 'prod'", SHOPS_LABELS],
    ["!namespaceObject.metadata.labels.exists(key, key == 'env')", SHOPS_LABELS],
    ["namespaceObject.metadata.labels.env == 'dev'", SHOPS_LABELS],
    ["'env' in namespaceObject.metadata.labels", 'denied, unless the namespace has `env`'],
    ['!has(namespaceObject.metadata.annotations)', 'depends: the annotations of the namespace shop'],
    ["namespaceObject.metadata.name == 'shop'", 'allowed'],
    ["namespaceObject.metadata.labels['kubernetes.io/metadata.name'] == 'shop'", 'allowed'],
    ["object.metadata.name == 'a' || has(namespaceObject.metadata.labels.env)", 'allowed'],
  ])('are flagged only if a validation read them: %s', async (expression, answer) => {
    expect(await trialResults(policy(expression, pods), [pod('a', {}, inShop)])).toEqual([answer]);
  });

  test('are flagged for a webhook’s selector', async () => {
    const hook: MutatingHook = {
      name: 'own.example.com',
      rules: [{ operations: ['CREATE'], resources: ['pods'] }],
      namespaceSelector: { matchLabels: { inject: 'yes' } },
      review: () => ({ allowed: true }),
    };
    const cluster = { admission: { mutating: [hook] } };
    expect(await trialResults([], [pod('a'), pod('b', {}, inShop)], { cluster })).toEqual([
      'allowed in default',
      SHOPS_LABELS,
    ]);
  });

  test('aren’t flagged if another policy denies the object regardless', async () => {
    const other = { ...policy('false', pods), metadata: { name: 'other' } };
    expect(await trialResults([...inProd, other], [pod('a'), pod('b', {}, inShop)])).toEqual([
      'denied',
      'denied',
    ]);
  });
});

describe('the user', () => {
  const NODE = 'authentication.kubernetes.io/node-name';
  const ownNode = `object.metadata.name in request.userInfo.extra['${NODE}']`;
  const mayNot = "!authorizer.group('').resource('secrets').check('get').allowed()";
  test.each<[string, SendOptions, string]>([
    ["request.userInfo.username != 'bob'", {}, 'depends: the user'],
    ["request.userInfo.username != 'bob'", { user: 'jane' }, 'allowed'],
    ["!('temps' in request.userInfo.groups)", { user: 'jane' }, "depends: the user's groups"],
    ["!('temps' in request.userInfo.groups)", { groups: ['temps'] }, 'denied'],
    ["!('temps' in request.userInfo.groups)", { user: 'system:serviceaccount:ci:a' }, 'allowed'],
    [ownNode, {}, "depends: the user's extra"],
    [ownNode, { extra: { [NODE]: ['a'] } }, 'allowed'],
    [ownNode, { user: 'jane', extra: { [NODE]: ['b'] } }, 'denied'],
    ["authorizer.requestResource.check('approve').allowed()", {}, 'depends: the user'],
    [mayNot, { user: 'jane' }, 'depends: the permissions of jane'],
    [
      mayNot.replace('.group', ".serviceAccount('ci', 'a')$&"),
      {},
      'depends: the permissions of system:serviceaccount:ci:a',
    ],
    ["authorizer.path('/version').check('get').allowed()", { user: 'jane' }, 'allowed'],
  ])('in `%s`, with the options %j, leads to the result “%s”', async (expression, options, answer) => {
    expect(await trialResults(policy(expression, pods), [pod('a')], options)).toEqual([answer]);
  });

  test.each([
    ['view', 'allowed'],
    ['cluster-admin', 'denied'],
  ])('has the permissions of a pasted binding to %s', async (name, answer) => {
    const apiGroup = 'rbac.authorization.k8s.io';
    const bound = object(`ClusterRoleBinding ${apiGroup}/v1`, 'jane', {
      roleRef: { apiGroup, kind: 'ClusterRole', name },
      subjects: [{ kind: 'User', name: 'jane' }],
    });
    expect((await trialResults([policy(mayNot, pods), bound], [pod('a')], { user: 'jane' })).at(-1)).toBe(
      answer,
    );
  });

  test('isn’t flagged as a guess for a controller’s Pods', async () => {
    const notBob = policy("request.userInfo.username != 'bob'", pods);
    expect(await trialResults(notBob, [workload('Deployment', 'a'), cronJob('b')])).toEqual([
      'allowed',
      'allowed',
    ]);
  });

  test.each([
    ["request.userInfo.username == 'bob'", 'depends: the user'],
    ["request.userInfo.extra.team == ['a']", "depends: the user's extra"],
    ["request.userInfo.username != 'bob'", 'allowed'],
    ["object.metadata.name == 'b'", 'not matched'],
  ])('is flagged if a match condition that reads it isn’t true: %s', async (expression, answer) => {
    const { matchConditions } = Object(withCondition("request.userInfo.username != 'eve'"));
    const conditions = { matchConditions: [...matchConditions, { name: 'd', expression }] };
    expect(await trialResults(policy('true', pods, conditions), [pod('a')])).toEqual([answer]);
  });

  test('gets a note in sendEach’s output if it was guessed', async () => {
    const { output } = await runTrial(policy("request.userInfo.username != 'bob'", pods), [pod('a')]);
    expect(output).toBe('pod/a created\nNote: For p, we had to guess the user. Type a name into User.');
  });
});

describe('a status', () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const claim = (name: string, status?: object): object =>
    object('PersistentVolumeClaim', name, { spec, status });

  test.each(['delete', 'update'] as const)(
    'comes from the pasted object, or is flagged as a guess, for %s',
    async (request) => {
      const objects = [claim('a', { phase: 'Bound' }), claim('b', { phase: 'Lost' }), claim('c')];
      const keepsBound = policy("oldObject.status.phase != 'Bound'", rule('persistentvolumeclaims'));
      expect(await trialResults(keepsBound, objects, { request })).toEqual([
        'denied',
        'allowed',
        "depends: the PersistentVolumeClaim's status",
      ]);
    },
  );

  test('is kept for a custom kind', async () => {
    const widget = object('Widget example.com/v1', 'a', { status: { inUse: true } });
    for (const resources of ['widgets', 'widgets widgets/status'])
      expect(
        await trialResults(policy('!oldObject.status.inUse', rule(resources)), [widget], {
          request: 'delete',
        }),
      ).toEqual(['denied']);
  });

  test('isn’t flagged for a creation, where the API server drops it', async () => {
    const isNew = policy('!has(object.status.phase)', rule('persistentvolumeclaims', 'CREATE'));
    expect(await trialResults(isNew, [claim('a', { phase: 'Bound' })])).toEqual(['allowed']);
  });
});

describe('an assumed CustomResourceDefinition', () => {
  const small = policy('object.spec.?size.orValue(0) < 5 && !has(object.metadata.labels)', rule('widgets'));
  const widgets = [{ size: 1 }, {}].map((spec, at) => object('Widget example.com/v1', `w${at}`, { spec }));

  test('is flagged if the policy reads a missing field, which may have a default', async () => {
    expect(await trialResults(small, widgets)).toEqual(['allowed', 'depends: the definition of Widget']);
  });

  test('isn’t flagged if the real one is pasted', async () => {
    const spec = { type: 'object', properties: { size: { type: 'integer', default: 9 } } };
    const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } };
    const definition = object('CustomResourceDefinition apiextensions.k8s.io/v1', 'widgets.example.com', {
      spec: {
        group: 'example.com',
        scope: 'Namespaced',
        names: { kind: 'Widget', plural: 'widgets' },
        versions: [{ name: 'v1', served: true, storage: true, schema }],
      },
    });
    expect((await trialResults([small, definition], widgets)).slice(-2)).toEqual(['allowed', 'denied']);
  });

  test.each([
    [{ strict: false }, 'allowed'],
    [{}, 'depends: the definition of Limit'],
  ])('is flagged only if a field of the params is missing: %j', async (spec, answer) => {
    const paramKind = { apiVersion: 'example.com/v1', kind: 'Limit' };
    const lenient = policy('!params.spec.?strict.orValue(false)', pods, { paramKind });
    expect(await trialResults([lenient, object('Limit example.com/v1', 'l', { spec })], [pod('a')])).toEqual([
      answer,
    ]);
  });
});

test.each([
  ['!has(namespaceObject.metadata.labels.env)', SHOPS_LABELS],
  ["request.userInfo.username != 'bob'", 'depends: the user'],
  ['true', 'allowed'],
])(
  'if a policy reads too many fields to track, any guess that it could read is flagged: %s',
  async (rest, answer) => {
    const env = Array.from({ length: 250 }, (_, index) => ({ name: `V${index}` }));
    const large = pod('a', { containers: [{ name: 'a', image: 'nginx', env }] }, inShop);
    const readsAll = policy(`object.spec.containers[0].env.all(each, each.name != '') && ${rest}`, pods);
    expect(await trialResults(readsAll, [large])).toEqual([answer]);
  },
);
