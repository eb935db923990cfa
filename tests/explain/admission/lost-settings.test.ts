import { expect, test } from 'vitest';
import type { Pod } from '#engine';
import { findLostSettings } from '../../../src/explain/admission/lost-settings.ts';

const GPU = { key: 'gpu', operator: 'Exists' };
const inContainer = (fields: object): object => ({ containers: [{ name: 'app', ...fields }] });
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
  ['a DNS policy with the same effect', {}, { hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }],
])('findLostSettings accepts %s', ([, before, after]) => {
  expect(lostBetween(before, after)).toEqual([]);
});
