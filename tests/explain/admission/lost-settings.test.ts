import { expect, test } from 'vitest';
import { type MutatingHook, type Pod, patched } from '#engine';
import { findLostMetadata, findLostSettings } from '../../../src/explain/admission/lost-settings.ts';
import { pod, runTrial } from '../../engine/workbench/trial/trial.ts';

const GPU = { key: 'gpu', operator: 'Exists' };
const NON_ROOT = { securityContext: { runAsNonRoot: true } };
const inContainer = (fields: object): object => ({ containers: [{ name: 'app', ...fields }] });
const withAmounts = (field: string, resource: string): object =>
  inContainer({ resources: { [field]: { [resource]: '1' } } });
const podWith = (spec: object): Pod => ({ spec: { ...inContainer({}), ...spec } }) as Pod;
const lostBetween = (before: object, after: object): string[] =>
  findLostSettings({ before: podWith(before), after: podWith(after) });

test.for<[string, object, object]>([
  ['the toleration for `gpu`', { tolerations: [GPU] }, { tolerations: [{ key: 'spot' }] }],
  ['the toleration for any taint', { tolerations: [{ operator: 'Exists' }] }, { tolerations: [GPU] }],
  ['the variable `A`', inContainer({ env: [{ name: 'A' }] }), inContainer({ env: [{ name: 'B' }] })],
  ['an entry in `envFrom`', inContainer({ envFrom: [{ secretRef: { name: 'a' } }] }), {}],
  ['`--tls` in the command', inContainer({ args: ['--tls'] }), inContainer({ args: ['-v'] })],
  ['the container `setup`', { initContainers: [{ name: 'setup' }] }, { initContainers: [{ name: 'mesh' }] }],
  ['the pull secret `a`', { imagePullSecrets: [{ name: 'a' }] }, { imagePullSecrets: [{ name: 'b' }] }],
  ['the node selector `disk`', { nodeSelector: { disk: 'ssd' } }, { nodeSelector: { pool: 'a' } }],
  ['the readiness probe', inContainer({ readinessProbe: { exec: { command: ['cat', 'a'] } } }), {}],
  ['the preStop hook', inContainer({ lifecycle: { preStop: { sleep: { seconds: 5 } } } }), {}],
  ['the limit for `memory`', withAmounts('limits', 'memory'), withAmounts('requests', 'memory')],
  ['the request for `cpu`', withAmounts('requests', 'cpu'), withAmounts('limits', 'memory')],
  ['`runAsNonRoot`', NON_ROOT, { securityContext: { fsGroup: 1 } }],
  ['`drop: [ALL]`', inContainer({ securityContext: { capabilities: { drop: ['ALL'] } } }), {}],
  ['the cluster’s DNS', {}, { dnsPolicy: 'Default' }],
  ['the cluster’s DNS', {}, { hostNetwork: true }],
])('findLostSettings reports %s', ([setting, before, after]) => {
  expect(lostBetween(before, after)).toEqual([expect.stringContaining(setting)]);
});

test.for<[string, object, object]>([
  ['a wider toleration', { tolerations: [GPU] }, { tolerations: [{ operator: 'Exists' }] }],
  [
    'a new value',
    inContainer({ env: [{ name: 'A', value: '1' }] }),
    inContainer({ env: [{ name: 'B' }, { name: 'A', value: '2' }] }),
  ],
  [
    'a wrapped command',
    inContainer({ command: ['app', '--v=1'] }),
    inContainer({ command: ['tini'], args: ['app', '--v=2'] }),
  ],
  ['a flag’s new value', inContainer({ args: ['--port', '80'] }), inContainer({ args: ['--port', '90'] })],
  ['a removed CPU limit', withAmounts('limits', 'cpu'), withAmounts('requests', 'cpu')],
  ['a request that the limit implies', withAmounts('requests', 'cpu'), withAmounts('limits', 'cpu')],
  ['a setting that moves to the Pod', inContainer(NON_ROOT), NON_ROOT],
  ['removed privileges', inContainer({ securityContext: { privileged: true, runAsUser: 0 } }), {}],
  ['a DNS policy with the same effect', {}, { hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }],
])('findLostSettings accepts %s', ([, before, after]) => {
  expect(lostBetween(before, after)).toEqual([]);
});

test.for<[object, string[]]>([
  [{ annotations: { team: 'web' } }, ['the annotation `scrape`']],
  [{ finalizers: ['b.io/audit'] }, ['the finalizer `a.io/backup`']],
  [{ annotations: { scrape: 'no', team: 'web' } }, []],
])('after a hook sets %j, findLostMetadata returns %j', async ([fields, lost]) => {
  const hook: MutatingHook = {
    name: 'own.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    review: ({ object }) => ({
      allowed: true,
      patch: patched(object, ({ metadata }) => Object.assign(metadata, fields)),
    }),
  };
  const web = pod('web', {}, { annotations: { scrape: 'yes' }, finalizers: ['a.io/backup'] });
  const { admissions } = await runTrial([], [web], { cluster: { admission: { mutating: [hook] } } });
  expect(admissions.flatMap(findLostMetadata)).toEqual(lost);
});
