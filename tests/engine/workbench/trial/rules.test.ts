/** What a rule is about, and what stands in for a controller's objects or another cluster's fields. */
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../src/engine/api/object.ts';
import type { ApiStatus } from '../../../../src/engine/api/status.ts';
import { withoutAssignedField } from '../../../../src/engine/workbench/trial/assigned-fields.ts';
import { type Rule, summaryOf } from '../../../../src/engine/workbench/trial/rules.ts';
import { jobOf, podOf, templateOf } from '../../../../src/engine/workbench/trial/workloads.ts';
import { object, rule, service, workload } from './trial.ts';

const summaryWith = (match: object, more: object = {}) =>
  summaryOf({
    name: 'p',
    isValidating: true,
    match,
    bindings: [],
    conditions: [],
    source: '',
    ...more,
  } as Rule);
const pods = { resourceRules: [rule('pods', 'CREATE')] };
const labeled = (a: string) => ({ objectSelector: { matchLabels: { a } } });

test.for<[object, object, string]>([
  [
    { resourceRules: [rule('pods', '*', { apiGroups: [''] })] },
    {},
    'any operation of `pods` in the core API group',
  ],
  [
    { resourceRules: [rule('pods', 'CREATE'), rule('jobs', 'DELETE', { apiGroups: ['', 'batch'] })] },
    {},
    'CREATE of `pods`, or DELETE of `jobs` in the API group `batch`',
  ],
  [
    { ...pods, excludeResourceRules: [rule('pods', 'CREATE', { resourceNames: ['a'] })] },
    {},
    'CREATE of `pods`, but not CREATE of `pods` named `a`',
  ],
  [
    {
      ...pods,
      namespaceSelector: {
        matchExpressions: [
          { key: 'a', operator: 'Exists' },
          { key: 'b', operator: 'In', values: ['c', 'd'] },
        ],
      },
    },
    {},
    'CREATE of `pods`, in namespaces with `a Exists` and `b In c, d`',
  ],
  [
    pods,
    { bindings: [labeled('b'), pods] },
    'CREATE of `pods`, with the labels `a=b`, or only CREATE of `pods`',
  ],
  [pods, { bindings: [labeled('b'), {}] }, 'CREATE of `pods`'],
  [
    { resourceRules: [rule('*', 'CREATE', { apiVersions: ['v1beta1'], scope: 'Cluster' })] },
    {},
    'CREATE of `*` in version `v1beta1` with the scope `Cluster`',
  ],
  [pods, { conditions: [' a\n'] }, 'CREATE of `pods`, if `a`'],
])('a rule says what it waits for (%#)', ([match, more, words]) => {
  expect(summaryWith(match, more).waitsFor).toBe(words);
});

test.for<[object[] | undefined, string[]]>([
  [[rule('pods')], ['create', 'update', 'delete']],
  [[rule('*/*', 'UPDATE')], ['update', 'scale', 'ephemeralcontainers']],
  [
    [rule('pods', 'DELETE'), rule('pods/eviction', 'CREATE')],
    ['delete', 'eviction'],
  ],
  [undefined, []],
])('the rules %j are about %j', ([resourceRules, requests]) => {
  expect(summaryWith({ resourceRules }).requests).toEqual(requests);
});

const stored = { namespace: 'shop', uid: '1234567', generation: 2 };
const ownedBy = (apiVersion: string, kind: string) => ({
  namespace: 'shop',
  ownerReferences: [
    { apiVersion, kind, name: 'a', uid: '1234567', controller: true, blockOwnerDeletion: true },
  ],
});

test('a StatefulSet’s Pod has its owner, its labels, and its claims in place of volumes with their names', () => {
  const volumes = ['data', 'scratch'].map((name) => ({ name, emptyDir: {} }));
  const volumeClaimTemplates = ['data', 'logs'].map((name) => ({ metadata: { name } }));
  const made = podOf(
    workload('StatefulSet', 'a', { volumeClaimTemplates }, { volumes }, stored) as KubeObject,
  );
  expect(made.metadata).toEqual({
    name: 'a-12345',
    generateName: 'a-',
    labels: {
      app: 'a',
      'apps.kubernetes.io/pod-index': '0',
      'controller-revision-hash': '12345',
      'statefulset.kubernetes.io/pod-name': 'a-0',
    },
    ...ownedBy('apps/v1', 'StatefulSet'),
  });
  expect(made).toHaveProperty('spec.volumes', [
    ...['data', 'logs'].map((name) => ({ name, persistentVolumeClaim: { claimName: `${name}-a-0` } })),
    volumes[1],
  ]);
  expect(podOf(workload('Deployment', 'a') as KubeObject)).not.toHaveProperty('spec.volumes');
});

test('a CronJob’s Job has its template, and only a workload has a Pod template', () => {
  const jobTemplate = { metadata: { labels: { a: 'b' } }, spec: { parallelism: 2 } };
  expect(jobOf(object('CronJob batch/v1', 'a', { spec: { jobTemplate } }, stored) as KubeObject)).toEqual(
    object(
      'Job batch/v1',
      'a-2',
      { spec: jobTemplate.spec },
      { labels: { a: 'b' }, ...ownedBy('batch/v1', 'CronJob') },
    ),
  );
  expect(
    templateOf(object('Job example.com/v1', 'a', { spec: { template: {} } }) as KubeObject),
  ).toBeUndefined();
});

test('a field is only left out if it’s there, belongs to the kind, and got the object refused', () => {
  const without = (exported: object, field: string) =>
    withoutAssignedField(
      exported as KubeObject,
      { details: { causes: [{ field }] } } as unknown as ApiStatus,
    );
  const ports = [80, 81].map((port) => ({ port, nodePort: port }));
  expect(without(service('a', { ports, clusterIP: 'x' }), 'spec.ports[10].nodePort')).toEqual({
    object: service('a', { ports: [{ port: 80 }, { port: 81 }], clusterIP: 'x' }),
    field: 'nodePort',
  });
  expect(without(service('a'), 'spec.clusterIP')).toBeUndefined();
  expect(without(service('a', { clusterIP: 'x' }), 'spec.type')).toBeUndefined();
  expect(without(object('Widget', 'a', { spec: { clusterIP: 'x' } }), 'spec.clusterIP')).toBeUndefined();
});
