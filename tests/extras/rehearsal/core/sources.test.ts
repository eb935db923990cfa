import { expect, test } from 'vitest';
import {
  filesOfFolder,
  readSources,
  type Sources,
} from '../../../../src/extras/rehearsal/core/sources/sources.ts';
import { overlays } from './manifests.ts';

function read(folder: string, files = overlays): Promise<Sources> {
  const nameOf = (path: string): string => path.replace("/team's shop/", '');
  const paths = Object.keys(files).map((name) => `/team's shop/${name}`);
  return readSources(
    { nameOf, read: async (path) => files[nameOf(path)] },
    filesOfFolder(`/team's shop${folder}`, paths),
  );
}

test('readSources builds a Kustomize overlay, and maps its lines back to the patch and the base', async () => {
  const { text, locate } = await read('/prod');
  for (const [wanted, source] of [
    ['  replicas: 1', 'prod/patch.yaml'],
    ['  minAvailable: 1', 'base/app.yaml'],
  ] as const) {
    const { file, line } = locate(text.split('\n').indexOf(wanted) + 1);
    expect([file, overlays[file]?.split('\n')[line - 1]]).toEqual([source, wanted]);
  }
});

test('a parent folder resolves to its only overlay, and is rejected if it has two', async () => {
  const { 'staging/kustomization.yml': _, ...files } = overlays;
  expect((await read('', files)).text).toBe((await read('/prod')).text);
  await expect(read('')).rejects.toMatchObject({ folders: ['prod', 'staging'] });
});

test('a configMapGenerator can read its files and envs', async () => {
  const { text } = await read('', {
    'kustomization.yaml': '\ufeffconfigMapGenerator:\r\n- {name: a, files: [key=a.conf], envs: [.env]}',
    'a.conf': 'a: [',
    '.env': 'MODE=prod',
  });
  expect(text).toMatch(/MODE: prod.*key: /s);
});

test.for([
  'resources: [../missing]',
  'resources: [.]',
  'helmCharts: [{name: a}]',
  'resources: [https://example.com/base]',
])('a kustomization that can’t be built is rejected: %s', (text) =>
  expect(read('/prod', { ...overlays, 'prod/kustomization.yaml': text })).rejects.toThrow(
    'kubectl kustomize',
  ),
);
