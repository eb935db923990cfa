/**
 * Tests `findSelectorLosses`, which finds selectors that stop matching a Pod when a hook edits its labels.
 */
import { expect, test } from 'vitest';
import { type MutatingHook, patched } from '#engine';
import { findSelectorLosses, servicesIn } from '../../../src/explain/admission/selector-losses.ts';
import {
  cronJob,
  object,
  pod,
  runTrial,
  service,
  template,
  workload,
} from '../../engine/workbench/trial/trial.ts';

type Labels = Record<string, string>;

const hookFor = (
  resources: string[],
  edit: (draft: ReturnType<typeof JSON.parse>) => unknown,
): MutatingHook => ({
  name: 'own.example.com',
  rules: [{ operations: ['CREATE'], resources }],
  review: ({ object }) => ({ allowed: true, patch: patched(object, edit) }),
});

const relabeling = (change: (labels: Labels) => Labels): MutatingHook =>
  hookFor(['pods'], ({ metadata }) => (metadata.labels = change(metadata.labels ?? {})));

/**
 * Creates the objects with the hook, and lists the broken selectors. `Deployment: ReplicaSet app` means that
 * a Deployment's Pod no longer matches its ReplicaSet, because of the label `app`.
 */
async function losses(hook: MutatingHook, ...objects: object[]): Promise<string[]> {
  const { admissions } = await runTrial([], objects, { cluster: { admission: { mutating: [hook] } } });
  return admissions.flatMap((each) =>
    (findSelectorLosses(each, servicesIn(admissions)) ?? []).map(
      ({ kind, name, labels }) => `${each.kind}: ${name ?? kind} ${labels}`,
    ),
  );
}

const workloads = [
  ...['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet'].map((kind) =>
    workload(kind, kind.toLowerCase()),
  ),
  object('ReplicationController', 'old', { spec: { template: template('old') } }),
  object('Job batch/v1', 'job', { spec: { template: template('job', { restartPolicy: 'Never' }) } }),
  cronJob('cron'),
];
const renaming = relabeling((labels) => ({ ...labels, app: `corp-${labels['app']}` }));

test('adding a label breaks no equality selector', async () => {
  const web = service('web', { selector: { app: 'deployment' } });
  expect(
    await losses(
      relabeling((labels) => ({ ...labels, team: 'web' })),
      ...workloads,
      web,
    ),
  ).toEqual([]);
});

test('changing a label’s value breaks the selectors of the controllers that use it', async () => {
  expect(await losses(renaming, ...workloads)).toEqual([
    'Deployment: ReplicaSet app',
    'ReplicaSet: ReplicaSet app',
    'StatefulSet: StatefulSet app',
    'DaemonSet: DaemonSet app',
    'ReplicationController: ReplicationController app',
  ]);
});

test('removing the labels that Kubernetes adds is reported too', async () => {
  expect(
    await losses(
      relabeling(({ app = '' }) => ({ app })),
      ...workloads,
    ),
  ).toEqual([
    'Deployment: ReplicaSet pod-template-hash',
    'StatefulSet: StatefulSet controller-revision-hash',
    'DaemonSet: DaemonSet controller-revision-hash,pod-template-generation',
    'Job: Job batch.kubernetes.io/controller-uid',
    'CronJob: Job batch.kubernetes.io/controller-uid',
  ]);
});

test('a new label can break a selector’s expression', async () => {
  const selector = { matchExpressions: [{ key: 'team', operator: 'DoesNotExist' }] };
  const hook = relabeling((labels) => ({ ...labels, team: 'web' }));
  expect(await losses(hook, workload('Deployment', 'd', { selector }))).toEqual([
    'Deployment: ReplicaSet team',
  ]);
});

test('a Service is reported if a Pod in its namespace stops matching its selector', async () => {
  const pods = ['default', 'other'].map((namespace) => pod('a', {}, { namespace, labels: { app: 'web' } }));
  const services = [service('web', { selector: { app: 'web' } }), service('db', { selector: { app: 'db' } })];
  expect(await losses(renaming, ...pods, ...services, service('manual'))).toEqual(['Pod: web app']);
});

test('changing a template’s label is reported unless the hook also updates the Service’s selector', async () => {
  const objects = [workload('Deployment', 'web'), service('web', { selector: { app: 'web' } })];
  const rename: Parameters<typeof hookFor>[1] = ({ spec }) => {
    (spec.selector.matchLabels ?? spec.selector).app = 'new';
    if (spec.template) spec.template.metadata.labels.app = 'new';
  };
  expect(await losses(hookFor(['deployments'], rename), ...objects)).toEqual(['Deployment: web app']);
  expect(await losses(hookFor(['deployments', 'services'], rename), ...objects)).toEqual([]);
});
