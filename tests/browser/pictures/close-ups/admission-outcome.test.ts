/** Tests that an admission workbench's headline agrees with the rows of its table. */
import { expect, test } from 'vitest';
import type { MutatingHook, SendOptions } from '#engine';
import {
  describeBroadRules,
  describeCoverage,
} from '../../../../src/browser/pictures/close-ups/steps/admission/coverage-messages.ts';
import { buildMarkedLines } from '../../../../src/browser/pictures/close-ups/steps/admission/marked-lines.ts';
import {
  describeRulesRejectingAll,
  describeTrialOutcome,
  formatResultCounts,
} from '../../../../src/browser/pictures/close-ups/steps/admission/outcome-messages.ts';
import {
  buildTrialTable,
  indexByTitle,
  type TrialTable,
} from '../../../../src/browser/pictures/close-ups/steps/admission/rows.ts';
import { changesIn, describeChange } from '../../../../src/explain/change/pod-changes.ts';
import {
  binding,
  pod,
  policy,
  rule,
  runTrial,
  service,
  workload,
} from '../../../engine/workbench/trial/trial.ts';

async function table(...args: Parameters<typeof runTrial>): Promise<TrialTable> {
  const { cluster, admissions } = await runTrial(...args);
  return buildTrialTable(cluster.trace, indexByTitle(admissions), '');
}

const invalid = (name: string): object => pod(name, { containers: [] });
const notBad = policy(
  "object.metadata.name != 'bad' && (object.metadata.name != 'own' || request.userInfo.username != 'bob')",
  rule('pods', 'CREATE'),
);

test.each([
  [[pod('a'), invalid('b'), invalid('c')], 'Your policy allows 1 of 3 objects. Another 2 weren’t tested.'],
  [[pod('a'), service('b')], 'Your policy allows 1 of 2 objects and skips 1.'],
  [[invalid('a'), invalid('b')], 'Your policy wasn’t tested on any of 2 objects.'],
  [[service('a'), invalid('b')], 'Your policy skips 1 of 2 objects. Another 1 wasn’t tested.'],
  [[service('a')], 'Your policy ran on none of the objects.'],
  [[pod('own'), invalid('b')], 'The answer for 1 of 2 objects depends on a guess. Another 1 wasn’t tested.'],
])('the headline doesn’t count skipped or untested objects as allowed (%#)', async (objects, headline) => {
  expect(describeTrialOutcome((await table(notBad, objects)).outcome)).toBe(headline);
});

test('the table lists denied and uncertain rows first, and its headline and caption agree on the counts', async () => {
  const { rows, outcome } = await table(notBad, [
    service('s'),
    pod('a'),
    invalid('b'),
    pod('own'),
    pod('bad'),
  ]);
  expect(rows.map(({ title }) => title)).toEqual(['Pod bad', 'Pod own', 'Pod b', 'Pod a', 'Service s']);
  expect(describeTrialOutcome(outcome)).toBe(
    'Your policy denies 1 of 5 objects. Another 1 depends on a guess, and 1 wasn’t tested.',
  );
  expect(formatResultCounts(outcome)).toBe('1 denied, 1 depends, 1 not tested, 1 allowed, 1 not matched');
});

test.each([
  ['false', [pod('a'), workload('Deployment', 'b'), service('c'), invalid('d')], 'all 2 objects'],
  ['object.spec.missing == 1', [pod('a'), service('b')], 'the only object'],
  ["object.metadata.name == 'a'", [pod('a'), pod('b')], ''],
  ['false', [service('a')], ''],
])(
  'the result says if a rule rejects everything that it matches (%#)',
  async (expression, objects, which) => {
    const { outcome } = await table(policy(expression, rule('pods', 'CREATE')), objects);
    expect(describeRulesRejectingAll(outcome)).toBe(which && `p rejects ${which} that it matches.`);
  },
);

test('a warning is attributed to the policy or plugin that issued it', async () => {
  const { rows, outcome } = await table(
    [policy("object.metadata.name != 'a'", rule('pods', 'CREATE')), binding({ validationActions: ['Warn'] })],
    [pod('a'), pod('b', { hostNetwork: true })],
    { before: ['label namespace default pod-security.kubernetes.io/warn=baseline'] },
  );
  expect(rows.map(({ answers }) => answers.map(({ result, by }) => `${result} by ${by}`))).toEqual([
    ['warned by p'],
    ['warned by PodSecurity'],
  ]);
  expect(describeTrialOutcome(outcome)).toBe('Admission warns about 2 of 2 objects.');
});

test('a row’s details distinguish what a hook added, changed and removed', async () => {
  const patch = [
    { op: 'add', path: '/spec/dnsConfig', value: { searches: ['new.test'] } },
    { op: 'replace', path: '/spec/hostAliases/0/ip', value: '192.0.2.2' },
    { op: 'add', path: '/metadata/labels/team', value: 'web' },
    { op: 'replace', path: '/metadata/labels/app', value: 'new' },
    { op: 'remove', path: '/metadata/labels/gone' },
  ];
  const hook: MutatingHook = {
    name: 'own.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    review: () => ({ allowed: true, patch }),
  };
  const hostAliases = [{ ip: '192.0.2.1', hostnames: ['a'] }];
  const { admissions } = await runTrial(
    [],
    [pod('a', { hostAliases }, { labels: { app: 'old', gone: 'x' } })],
    {
      cluster: { admission: { mutating: [hook] } },
    },
  );
  const own = admissions.flatMap(({ events }) => events).filter(({ data }) => Object(data).hook);
  expect(changesIn(own).map(describeChange).sort()).toEqual([
    'added dnsConfig',
    'added the label team=web',
    'changed hostAliases',
    'removed the label gone',
    'set the label app to new',
  ]);
  const marked = admissions.flatMap(buildMarkedLines).map(({ text, mark }) => `${mark} ${text.trim()}`);
  expect(marked).toEqual(expect.arrayContaining(['removed app: old', 'added app: new', 'added team: web']));
});

test('if a denial depends on an assumption, the headline and the row both state the assumption', async () => {
  const namespaceSelector = { matchExpressions: [{ key: 'trusted', operator: 'DoesNotExist' }] };
  const { rows, outcome } = await table(
    [notBad, binding({ matchResources: { namespaceSelector } })],
    [pod('bad')],
  );
  expect(describeTrialOutcome(outcome)).toBe(
    'Your policy denies 1 of 1 object, unless the namespace has “trusted”.',
  );
  expect(rows[0]?.answers).toMatchObject([{ result: 'denied', unless: ['the namespace has `trusted`'] }]);
});

const onlyCreate = { matchResources: { resourceRules: [rule('*', 'CREATE')] } };
const notPods = { matchResources: { excludeResourceRules: [rule('pods')] } };

test.for<[object, object, SendOptions, string, string?]>([
  [rule('pods', 'CREATE'), {}, {}, 'Tried: create.'],
  [rule('pods', 'CREATE UPDATE'), {}, {}, 'Tried: create. Not tried: update.', 'updates of Pods'],
  [rule('pods', 'UPDATE'), {}, { request: 'update' }, 'Tried: update.', 'updates of Pods'],
  [rule('pods', 'CREATE UPDATE'), onlyCreate, {}, 'Tried: create.'],
  [rule('pods/status', 'UPDATE'), {}, {}, 'Tried: create. Not tried: status.', 'updates of Pods'],
  [rule('pods/exec', 'CONNECT'), {}, {}, 'Tried: create. Not tried: exec.'],
  [rule('deployments deployments/scale', 'UPDATE'), {}, {}, 'Tried: create, update. Not tried: scale.'],
  [rule('*', 'UPDATE', { apiGroups: ['apps'] }), {}, {}, 'Tried: create, update.'],
  [rule('*', 'CREATE'), {}, {}, 'Tried: create.', 'every resource'],
  [rule('pods deployments', 'UPDATE'), notPods, {}, 'Tried: create, update.'],
])(
  'the table lists the operations that a policy matches but that weren’t tried (%#)',
  async ([named, bound, options, expected, warning]) => {
    const objects = [pod('a'), workload('Deployment', 'd'), workload('Deployment', 'd', { replicas: 2 })];
    const { coverage } = await table([policy('true', named), binding(bound)], objects, options);
    expect(coverage && describeCoverage(coverage)).toBe(expected);
    expect(coverage && describeBroadRules(coverage)).toEqual(
      warning ? [expect.stringContaining(`p matches ${warning}`)] : [],
    );
  },
);

test('a row is labeled “Pods of Deployment” if the Pods are denied but the Deployment isn’t', async () => {
  const { rows } = await table(policy('false', rule('pods', 'CREATE')), [workload('Deployment', 'a')]);
  expect(rows).toMatchObject([{ result: 'denied', subject: 'Pods of Deployment', name: 'a' }]);
});

test('a request can count as both warned and changed, but a rejected one never counts as changed', async () => {
  const hook: MutatingHook = {
    name: 'own.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    review: ({ name }) => ({
      allowed: true,
      warnings: name === 'quiet' ? [] : ['careful'],
      patch:
        name === 'same' ? [] : [{ op: 'add', path: '/spec/hostname', value: name === 'bad' ? '!' : 'a' }],
    }),
  };
  const objects = ['quiet', 'both', 'same', 'bad'].map((name) => pod(name, {}, { namespace: 'default' }));
  const { rows, outcome, changes } = await table([], objects, {
    cluster: { admission: { mutating: [hook] } },
  });
  expect(describeTrialOutcome(outcome)).toMatch(/denies 1 of 4 objects, warns about 2,? and changes 2\.$/);
  expect(changes).toMatchObject([{ titles: ['Pod quiet', 'Pod both'] }]);
  expect(formatResultCounts(outcome)).toBe('1 denied, 2 warned, 2 changed');
  expect(rows).toHaveLength(4);
});
