/** Tests encoding and decoding links to a story, and reading the manifest files that a reader picks. */
import { expect, test } from 'vitest';
import {
  decodeStoryLink,
  encodeStoryLink,
  type StoryLink,
} from '../../../../src/browser/pages/story/link.ts';
import { readManifestFiles } from '../../../../src/explain/manifest/file-text.ts';
import { readManifest } from '../../../../src/explain/manifest/read.ts';
import type { StoryInput } from '../../../../src/explain/story/input.ts';
import { deflated } from '../../widgets/permalink/deflated.ts';

const originals = { webhook: 'the webhook', plugin: 'the plugin' };
const roundTrip = async (link: StoryLink): Promise<StoryLink> =>
  decodeStoryLink((await encodeStoryLink(link, originals)).fragment, originals);
const roundTripInput = async (input: StoryInput): Promise<StoryInput> =>
  (await roundTrip({ input, programs: {}, scene: 'send' })).input;

test('a story link preserves the input, the programs and the scene', async () => {
  const link = {
    input: { command: 'run a --image b' },
    programs: { webhook: 'edited', plugin: 'the plugin' },
    scene: 'bind',
  };
  expect(await roundTrip(link)).toEqual(link);
});

test('a story link preserves interventions such as a cordon, and rejects shell syntax in them', async () => {
  const plain = { input: { command: 'run a --image b' }, programs: {}, scene: 'watch' };
  const touched: StoryLink = { ...plain, interventions: ['cordon node-1', 'stop kube-scheduler'] };
  expect((await encodeStoryLink(touched, originals)).fragment).toMatch(/^#story2\./);
  expect(await roundTrip(touched)).toEqual(touched);
  await expect(roundTrip({ ...plain, interventions: ['as jane; ls'] })).rejects.toThrow();
});

test('a version 1 link decodes, and a newer or truncated link is rejected', async () => {
  const fragment = `#story1.${deflated('{"command":"","manifest":"kind: Pod","follow":0,"plugin":true,"scene":"check"}')}`;
  expect(await decodeStoryLink(fragment, originals)).toEqual({
    input: { command: '', manifest: 'kind: Pod', follow: 0 },
    programs: { plugin: 'the plugin' },
    scene: 'check',
  });
  await expect(decodeStoryLink(fragment.replace('story1', 'story3'), originals)).rejects.toThrow(
    'newer version',
  );
  await expect(decodeStoryLink(fragment.slice(0, -9), originals)).rejects.toThrow('missing');
});

test('a version 2 link decodes with its interventions', async () => {
  const json = '{"command":"run a --image b","scene":"watch","interventions":["cordon node-1"]}';
  expect((await decodeStoryLink(`#story2.${deflated(json)}`, originals)).interventions).toEqual([
    'cordon node-1',
  ]);
});

test('a link has the keys of Secrets, but not their values', async () => {
  const manifest = `# password: hunter0
apiVersion: v1
kind: Secret
metadata:
  name: a
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: '{"data":{"key":"hunter1"}}'
    kapp.k14s.io/original: '{"stringData":{"key":"hunter2"}}'
data: {key: hunter3}
stringData:
  other: |
    hunter4
---
{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: Secret, metadata: {name: b}, data: {key: hunter5}}]}
---
{apiVersion: v1, kind: SecretList, items: [{metadata: {name: c}, stringdata: {key: hunter6}}]}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: d}, data: {key: plain}}
`;
  const { manifest: sent = '' } = await roundTripInput({ command: '', manifest });
  expect(sent).not.toContain('hunter');
  expect(readManifest(sent).objects).toMatchObject([
    { data: { key: 'e30=' }, stringData: { other: '{}' } },
    { metadata: { name: 'b' } },
    { metadata: { name: 'c' } },
    { data: { key: 'plain' } },
  ]);
});

test.for([
  [
    "create secret generic a --from-literal='k=hunter 1' --from-literal j=hunter2",
    'create secret generic a --from-literal=k=removed --from-literal j=removed',
  ],
  [
    'create secret docker-registry a --docker-password hunter3',
    'create secret docker-registry a --docker-password removed',
  ],
])('a link removes the secret values from %s', async ([command = '', sent]) => {
  expect((await roundTripInput({ command })).command).toBe(sent);
});

test('a manifest file decodes to the same text from UTF-8 and UTF-16, and Latin-1 is rejected', async () => {
  const text = 'kind: Pod\r\n# Zoë\r\n';
  const littleEndian = Buffer.from(`\ufeff${text}`, 'utf16le');
  const files = [Buffer.from(`\ufeff${text}`), littleEndian, Buffer.from(littleEndian).swap16()];
  for (const bytes of files)
    expect(await readManifestFiles([new Blob([new Uint8Array(bytes)])])).toBe('kind: Pod\n# Zoë\n');
  await expect(readManifestFiles([new File([Buffer.from(text, 'latin1')], 'a.yaml')])).rejects.toThrow(
    'Line 2 of a.yaml isn’t UTF-8 text. Save the file as UTF-8.',
  );
});

test('a link preserves which assumptions about the cluster the reader turned off', async () => {
  const input = { command: '', manifest: 'kind: Pod\n', without: ['size', 'Secret'] };
  expect(await roundTripInput(input)).toEqual(input);
});
