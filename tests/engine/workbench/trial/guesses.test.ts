/** An answer that rests on a value that the reader didn't supply says so, and supplying it settles the answer. */
import { describe, expect, test } from 'vitest';
import type { MutatingHook, SendOptions } from '#engine';
import { answers, binding, cronJob, object, pod, policy, rule, trial, workload } from './trial.ts';

const pods = rule('pods', 'CREATE');
const inShop = { namespace: 'shop' };
const shop = (labels: object = {}): object => object('Namespace', 'shop', {}, { labels });
const selecting = (namespaceSelector: object): object => binding({ matchResources: { namespaceSelector } });
const unless = (expression: string): object => ({ matchConditions: [{ name: 'c', expression }] });
const SHOPS_LABELS = 'depends: the labels of the namespace shop';

describe('a namespace’s labels', () => {
  const inProd = [policy('false', pods), selecting({ matchLabels: { env: 'prod' } })];

  test('count if a selector skipped the object, or its Pods', async () => {
    const objects = [pod('a'), workload('Deployment', 'b', {}, {}, inShop), cronJob('c', inShop)];
    expect(await answers(inProd, [...objects, object('Secret', 'd', {}, inShop)])).toEqual([
      'denied, unless the namespace lacks `env=prod`',
      SHOPS_LABELS,
      SHOPS_LABELS,
      'not matched',
    ]);
  });

  test.each([
    [{ env: 'prod' }, 'denied'],
    [{}, 'not matched'],
  ])('are settled by the Namespace, in either file: %j', async (labels, result) => {
    expect((await answers(inProd, [pod('a', {}, inShop), shop(labels)]))[0]).toBe(result);
    expect((await answers([...inProd, shop(labels)], [pod('a', {}, inShop)])).at(-1)).toBe(result);
  });

  test('don’t count if the name or the object’s own labels leave it out', async () => {
    const byName = { key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['shop'] };
    const selector = { matchLabels: { env: 'prod' }, matchExpressions: [byName] };
    const objects = [pod('a'), pod('b', {}, inShop)];
    expect((await answers([policy('false', pods), selecting(selector)], objects))[1]).toBe('not matched');
    const matchResources = {
      namespaceSelector: { matchLabels: { a: 'b' } },
      objectSelector: { matchLabels: { c: 'd' } },
    };
    expect((await answers([policy('false', pods), binding({ matchResources })], objects))[1]).toBe(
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
  ])('count if a validation read them: %s', async (expression, answer) => {
    expect(await answers(policy(expression, pods), [pod('a', {}, inShop)])).toEqual([answer]);
  });

  test('count for a webhook’s selector', async () => {
    const hook: MutatingHook = {
      name: 'own.example.com',
      rules: [{ operations: ['CREATE'], resources: ['pods'] }],
      namespaceSelector: { matchLabels: { inject: 'yes' } },
      review: () => ({ allowed: true }),
    };
    const cluster = { admission: { mutating: [hook] } };
    expect(await answers([], [pod('a'), pod('b', {}, inShop)], { cluster })).toEqual([
      'allowed in default',
      SHOPS_LABELS,
    ]);
  });

  test('don’t soften another rule’s certain denial', async () => {
    const other = { ...policy('false', pods), metadata: { name: 'other' } };
    expect(await answers([...inProd, other], [pod('a'), pod('b', {}, inShop)])).toEqual(['denied', 'denied']);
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
  ])('%s with %j', async (expression, options, answer) => {
    expect(await answers(policy(expression, pods), [pod('a')], options)).toEqual([answer]);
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
    expect((await answers([policy(mayNot, pods), bound], [pod('a')], { user: 'jane' })).at(-1)).toBe(answer);
  });

  test('is no guess for a controller’s Pods', async () => {
    const notBob = policy("request.userInfo.username != 'bob'", pods);
    expect(await answers(notBob, [workload('Deployment', 'a'), cronJob('b')])).toEqual([
      'allowed',
      'allowed',
    ]);
  });

  test.each([
    ["request.userInfo.username == 'bob'", 'depends: the user'],
    ["request.userInfo.extra.team == ['a']", "depends: the user's extra"],
    ["request.userInfo.username != 'bob'", 'allowed'],
    ["object.metadata.name == 'b'", 'not matched'],
  ])('counts in a match condition, unless that holds: %s', async (expression, answer) => {
    const { matchConditions } = Object(unless("request.userInfo.username != 'eve'"));
    const conditions = { matchConditions: [...matchConditions, { name: 'd', expression }] };
    expect(await answers(policy('true', pods, conditions), [pod('a')])).toEqual([answer]);
  });

  test('gets a note in what sendEach returns', async () => {
    const { output } = await trial(policy("request.userInfo.username != 'bob'", pods), [pod('a')]);
    expect(output).toBe('pod/a created\nNote: For p, we had to guess the user. Type a name into User.');
  });
});

describe('a status', () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const claim = (name: string, status?: object): object =>
    object('PersistentVolumeClaim', name, { spec, status });

  test.each(['delete', 'update'] as const)('is the pasted one, or else a guess, for %s', async (request) => {
    const objects = [claim('a', { phase: 'Bound' }), claim('b', { phase: 'Lost' }), claim('c')];
    const keepsBound = policy("oldObject.status.phase != 'Bound'", rule('persistentvolumeclaims'));
    expect(await answers(keepsBound, objects, { request })).toEqual([
      'denied',
      'allowed',
      "depends: the PersistentVolumeClaim's status",
    ]);
  });

  test('is kept for a custom kind', async () => {
    const widget = object('Widget example.com/v1', 'a', { status: { inUse: true } });
    for (const resources of ['widgets', 'widgets widgets/status'])
      expect(
        await answers(policy('!oldObject.status.inUse', rule(resources)), [widget], { request: 'delete' }),
      ).toEqual(['denied']);
  });

  test('is no guess for a creation, where the API server drops it', async () => {
    const isNew = policy('!has(object.status.phase)', rule('persistentvolumeclaims', 'CREATE'));
    expect(await answers(isNew, [claim('a', { phase: 'Bound' })])).toEqual(['allowed']);
  });
});

describe('an assumed definition', () => {
  const small = policy('object.spec.?size.orValue(0) < 5 && !has(object.metadata.labels)', rule('widgets'));
  const widgets = [{ size: 1 }, {}].map((spec, at) => object('Widget example.com/v1', `w${at}`, { spec }));

  test('counts for a missing field, which may have a default', async () => {
    expect(await answers(small, widgets)).toEqual(['allowed', 'depends: the definition of Widget']);
  });

  test('is settled by the real one', async () => {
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
    expect((await answers([small, definition], widgets)).slice(-2)).toEqual(['allowed', 'denied']);
  });

  test.each([
    [{ strict: false }, 'allowed'],
    [{}, 'depends: the definition of Limit'],
  ])('counts for params: %j', async (spec, answer) => {
    const paramKind = { apiVersion: 'example.com/v1', kind: 'Limit' };
    const lenient = policy('!params.spec.?strict.orValue(false)', pods, { paramKind });
    expect(await answers([lenient, object('Limit example.com/v1', 'l', { spec })], [pod('a')])).toEqual([
      answer,
    ]);
  });
});

test.each([
  ['!has(namespaceObject.metadata.labels.env)', SHOPS_LABELS],
  ["request.userInfo.username != 'bob'", 'depends: the user'],
  ['true', 'allowed'],
])('reads that were cut off count if the policy could have read a guess: %s', async (rest, answer) => {
  const env = Array.from({ length: 250 }, (_, index) => ({ name: `V${index}` }));
  const large = pod('a', { containers: [{ name: 'a', image: 'nginx', env }] }, inShop);
  const readsAll = policy(`object.spec.containers[0].env.all(each, each.name != '') && ${rest}`, pods);
  expect(await answers(readsAll, [large])).toEqual([answer]);
});
