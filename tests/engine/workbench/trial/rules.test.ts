/**
 * Tests three helpers for admission trials: describing what a policy matches, building the objects that a
 * controller would create, and removing fields that another cluster assigned.
 */

import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import type { ApiStatus } from '@one-pod/simulator/api/status.ts';
import { withoutAssignedField } from '@one-pod/simulator/workbench/trial/assigned-fields.ts';
import { type AdmissionRule, summarizeRule } from '@one-pod/simulator/workbench/trial/rules.ts';
import { buildJob, buildPod, templateOf } from '@one-pod/simulator/workbench/trial/workloads.ts';
import { expect, test } from 'vitest';
import { object, rule, service, workload } from './trial.ts';

const summaryWith = (match: object, more: object = {}) =>
  summarizeRule({
    name: 'p',
    isValidating: true,
    match,
    bindings: [],
    conditions: [],
    source: '',
    ...more,
  } as AdmissionRule);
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
])('summarizeRule describes the requests that a policy matches (%#)', ([match, more, description]) => {
  expect(summaryWith(match, more).waitsFor).toBe(description);
});

test.for<[object[] | undefined, string[]]>([
  [[rule('pods')], ['create', 'update', 'delete']],
  [[rule('*/*', 'UPDATE')], ['update', 'scale', 'resize', 'ephemeralcontainers']],
  [
    [rule('pods', 'DELETE'), rule('pods/eviction', 'CREATE')],
    ['delete', 'eviction'],
  ],
  [undefined, []],
])('the resource rules %j match the request types %j', ([resourceRules, requests]) => {
  expect(summaryWith({ resourceRules }).requests).toEqual(requests);
});

const stored = { namespace: 'shop', uid: '1234567', generation: 2 };
const ownedBy = (apiVersion: string, kind: string) => ({
  namespace: 'shop',
  ownerReferences: [
    { apiVersion, kind, name: 'a', uid: '1234567', controller: true, blockOwnerDeletion: true },
  ],
});

test('buildPod gives a StatefulSet’s Pod its owner, labels and PVCs, which replace same-named volumes', () => {
  const volumes = ['data', 'scratch'].map((name) => ({ name, emptyDir: {} }));
  const volumeClaimTemplates = ['data', 'logs'].map((name) => ({ metadata: { name } }));
  const pod = buildPod(
    workload('StatefulSet', 'a', { volumeClaimTemplates }, { volumes }, stored) as KubeObject,
  );
  expect(pod.metadata).toEqual({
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
  expect(pod).toHaveProperty('spec.volumes', [
    ...['data', 'logs'].map((name) => ({ name, persistentVolumeClaim: { claimName: `${name}-a-0` } })),
    volumes[1],
  ]);
  expect(buildPod(workload('Deployment', 'a') as KubeObject)).not.toHaveProperty('spec.volumes');
});

test('buildJob builds a Job from a CronJob’s template, and templateOf ignores custom kinds', () => {
  const jobTemplate = { metadata: { labels: { a: 'b' } }, spec: { parallelism: 2 } };
  expect(buildJob(object('CronJob batch/v1', 'a', { spec: { jobTemplate } }, stored) as KubeObject)).toEqual(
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

test('withoutAssignedField only removes a field that exists, fits the kind and caused the rejection', () => {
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
