import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { cases } from './kustomize-cases.ts';
import expected from './kustomize-expected.json' with { type: 'json' };

const cluster = new Cluster();

test.each(cases)('kustomize matches the real output for $name', async ({ name, files, paths }) => {
  const line = `kustomize . | kubectl label --local -f - x- -o jsonpath='${paths}{"\\n"}'`;
  const { stdout } = await cluster.kubectl(line, { files });
  expect(stdout.split('\n')).toEqual(expected[name as keyof typeof expected]);
});

const MAP = '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}';

test.each([
  [
    'resources: [a.yaml, a.yaml]',
    'may not add resource with an already registered id: ConfigMap.v1.[noGrp]/a.[noNs]',
  ],
  ['resources: [../b.yaml]', 'is not in or below'],
  ['resources: [https://example.com/base]', "can't reach the internet"],
  ['replicas: [{name: web, count: 1}]', 'resource with name web does not match a config'],
  ['patches: [{path: a.yaml}]', 'no resource matches strategic merge patch'],
  ['replacements: []', "Kustomization.replacements isn't simulated"],
  ['commonLabels: {a: b}', "# Warning: 'commonLabels' is deprecated. Please use 'labels' instead."],
])('kustomize prints an error or warning for %s', async (text, message) => {
  const files = { 'k/kustomization.yaml': text, 'k/a.yaml': MAP, 'b.yaml': MAP };
  expect((await cluster.kubectl('kustomize k', { files })).stderr).toContain(message);
});
