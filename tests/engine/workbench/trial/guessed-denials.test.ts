/** Tests that an admission denial that depends on a guess says so: "denied, unless another user sends it". */
import { expect, test } from 'vitest';
import { binding, labelingPolicy, object, pod, policy, rule, trialResults, workload } from './trial.ts';

const pods = rule('pods', 'CREATE');
const inShop = [pod('a', {}, { namespace: 'shop' })];
const denyAll = policy('false', pods);
const renamed = (original: object, name: string): object => ({ ...original, metadata: { name } });
const selector = (operator: string, key: string, ...values: string[]): object => ({
  namespaceSelector: { matchExpressions: [{ key, operator, ...(values.length > 0 && { values }) }] },
});
const unlessTrusted = binding({ matchResources: selector('DoesNotExist', 'trusted') });
const TRUSTED = 'denied, unless the namespace has `trusted`';
const needsTeam = policy('has(object.metadata.labels)', pods);
const when = (expression: string): object => ({ matchConditions: [{ name: 'c', expression }] });

test.for<[string, object[], string]>([
  ['names a label that would exempt the namespace', [denyAll, unlessTrusted], TRUSTED],
  [
    'names the label values that would exempt the namespace',
    [denyAll, binding({ matchResources: selector('NotIn', 'env', 'dev', 'test') })],
    'denied, unless the namespace has `env=dev` or `env=test`',
  ],
  [
    'is omitted if namespaces are only exempted by name',
    [denyAll, binding({ matchResources: selector('NotIn', 'kubernetes.io/metadata.name', 'kube-system') })],
    'denied',
  ],
  [
    'is omitted if the file has the Namespace',
    [denyAll, unlessTrusted, object('Namespace', 'shop')],
    'denied',
  ],
  ['is omitted for an allowed object', [policy('true', pods), unlessTrusted], 'allowed'],
  [
    'is omitted if another binding always denies',
    [denyAll, unlessTrusted, renamed(binding(), 'c')],
    'denied',
  ],
  [
    'is kept if another binding only warns',
    [denyAll, unlessTrusted, renamed(binding({ validationActions: ['Warn'] }), 'c')],
    TRUSTED,
  ],
  ['is omitted if a second policy always denies', [denyAll, unlessTrusted, renamed(denyAll, 'q')], 'denied'],
  [
    'appears once if two policies depend on the same guess',
    [denyAll, unlessTrusted, renamed(policy("'trusted' in namespaceObject.metadata.labels", pods), 'q')],
    TRUSTED,
  ],
  [
    'is followed by the guess that let a second policy pass',
    [denyAll, unlessTrusted, renamed(policy("request.userInfo.username != 'bob'", pods), 'q')],
    `${TRUSTED}: the user`,
  ],
  [
    'mentions the user if a match condition reads the username',
    [policy('false', pods, when("request.userInfo.username != 'robot'"))],
    'denied, unless another user sends it',
  ],
  [
    'names a mutating policy that a selector skipped',
    [
      needsTeam,
      labelingPolicy(undefined, {}, selector('In', 'inject', 'yes')),
      object('Namespace', 'x', {}, { labels: { inject: 'yes' } }),
    ],
    'denied, unless the namespace has `inject=yes`, and m changes it',
  ],
  [
    'names a mutating policy that a match condition skipped',
    [needsTeam, labelingPolicy(undefined, when("request.userInfo.username == 'robot'"))],
    'denied, unless another user sends it, and m changes it',
  ],
  [
    'names a namespace label that a mutating policy read',
    [
      policy("object.metadata.labels.team != 'none'", pods),
      labelingPolicy("namespaceObject.metadata.labels[?'team'].orValue('none')"),
    ],
    'denied, unless the namespace has `team`',
  ],
  [
    'is added to a warning',
    [denyAll, binding({ validationActions: ['Warn'], matchResources: selector('DoesNotExist', 'trusted') })],
    'warned, unless the namespace has `trusted`',
  ],
  [
    'is added to a mutation',
    [labelingPolicy(undefined, {}, selector('DoesNotExist', 'trusted'))],
    'changed, unless the namespace has `trusted`',
  ],
])('a result’s “unless” clause %s', async ([, policies, answer]) => {
  expect((await trialResults(policies, inShop)).at(-1)).toBe(answer);
});

test('PodSecurity’s level covers every namespace that doesn’t set its own', async () => {
  const labels = { 'pod-security.kubernetes.io/enforce': 'privileged' };
  const objects = [
    object('Namespace', 'plain'),
    object('Namespace', 'own', {}, { labels }),
    ...['plain', 'own', 'assumed'].map((namespace) => pod('a', {}, { namespace })),
    workload('Deployment', 'd', {}, {}, { namespace: 'plain' }),
  ];
  const cluster = { admission: { podSecurity: 'restricted' } } as const;
  expect((await trialResults(policy('true', pods), objects, { cluster })).slice(2)).toEqual([
    'denied',
    'allowed',
    'denied, unless the namespace sets its own level',
    'denied',
  ]);
});

const IS_ROBOT = "request.userInfo.username == 'robot'";

test.for<[string, string, object?]>([
  [`${IS_ROBOT} || object.metadata.name == 'a'`, 'allowed'],
  [`!(${IS_ROBOT}) || object.metadata.name == 'a'`, 'allowed'],
  ["'trusted' in namespaceObject.metadata.labels || object.metadata.name == 'a'", 'allowed'],
  [`${IS_ROBOT} && object.metadata.name == 'b'`, 'denied'],
  ['false', 'not matched', when(`${IS_ROBOT} && object.metadata.name == 'b'`)],
  [`${IS_ROBOT} || object.metadata.name == 'b'`, 'denied, unless another user sends it'],
  [`!(${IS_ROBOT}) && object.metadata.name == 'a'`, 'depends: the user'],
])('a guess is only mentioned if it can change the result: %s is %s', async ([expression, answer, spec]) => {
  expect(await trialResults([policy(expression, pods, spec)], inShop)).toEqual([answer]);
});
