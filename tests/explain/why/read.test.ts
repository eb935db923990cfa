import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { exportKinds } from '@one-pod/simulator/workbench/export/fields.ts';
import { isDash, readKubectlYaml } from '@one-pod/simulator/workbench/export/kubectl-yaml.ts';
import { pickFields } from '@one-pod/simulator/workbench/export/shape.ts';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import type { ClusterExport } from '../../../src/explain/why/cluster-export.ts';
import { EXPORTED_RESOURCES } from '../../../src/explain/why/format.ts';
import { readCluster } from '../../../src/explain/why/read-file.ts';
import { largeExport, SECRET } from './large-export.ts';
import { explain, listOf, node, pod, readExport, withSchedulerMessage, yamlOf } from './objects.ts';
import { loadUnfitCases } from './recorded-cases.ts';

const contents = (cluster: ClusterExport) =>
  [...exportKinds.values()].flatMap(({ resource }) => cluster.list(resource));
const objects = [node('a'), withSchedulerMessage(pod('web'), 'größer: "]}\\')];
const random = { seed: 21, numRuns: scaleForSoak(300) };
/** Enough text for a file to count as large. */
const padding = `${' '.repeat(100_001)}\n`;

describe.each([
  ['small', ''],
  ['large', padding],
])('a %s file', (_size, end) => {
  const yaml = yamlOf(objects) + end;
  test.each(
    Object.entries({
      'with a byte order mark and CRLF': `\ufeff${yaml.replaceAll('\n', '\r\n')}`,
      'in UTF-16': Buffer.from(`\ufeff${yaml}`, 'utf16le'),
      'in big-endian UTF-16': Buffer.from(`\ufeff${yaml}`, 'utf16le').swap16(),
      'with empty documents': `---\n# none\n---\n${objects.map(toYaml).join('---\n')}---\n${end}`,
      'that was appended to': objects.map((object) => yamlOf([object])).join('') + end,
      'with indented items': yaml.replace(/^[- ]/gm, '  $&'),
      'with each dash on a line of its own': yaml.replace(/^- /gm, '-\n  '),
      'with items in flow style': `kind: List\nitems:\n${objects.map((object) => `- ${JSON.stringify(object)}\n`).join('')}${end}`,
      'copied from a terminal': `me@box:~$ kubectl get nodes,pods -o yaml\n${yaml}Error from server (Forbidden): pv: no\nme@box:~$ `,
      'with a JSON array': JSON.stringify(objects) + end,
      'with JSON lines': objects.map((object) => JSON.stringify(object)).join('\n') + end,
      'from the API server':
        objects.map(({ kind, ...item }) => JSON.stringify({ kind: `${kind}List`, items: [item] })).join('') +
        end,
    }),
  )('%s has the same objects', async (_name, text) => {
    expect(contents(await readExport(text))).toMatchObject(objects.toReversed());
  });

  test('is marked as cut off if its end is missing', async () => {
    expect((await readExport(yaml)).isCutOff).toBe(false);
    expect((await readExport(yaml.replace('kind: List', ''))).isCutOff).toBe(true);
  });
});

test('a file that arrives one byte at a time gives the same objects', async () => {
  for (const [head, text] of [
    ['{"a":1}', JSON.stringify(listOf(objects))],
    ['kind: List\n---', yamlOf(objects).replaceAll('\n', '\r\n')],
  ]) {
    const bytes = [...Buffer.from(text ?? '')].map((byte) => Uint8Array.of(byte));
    expect(contents(await readCluster([Buffer.from(head + padding), ...bytes]))).toMatchObject(
      objects.toReversed(),
    );
  }
});

describe("the fast parser for kubectl's YAML", () => {
  const expectSame = (object: { kind: string }) => {
    const fields = exportKinds.get(object.kind)?.fields ?? {};
    expect(pickFields(readKubectlYaml(toYaml(object).split('\n').slice(0, -1)), fields)).toEqual(
      pickFields(object, fields),
    );
  };

  test('treats a dash as a list item only before a space or at the end of a line', () => {
    expect(['-', '- a', '-a', '--', '-1.5'].filter((line) => isDash(line, 0))).toEqual(['-', '- a']);
  });

  test('reads all recorded objects', () => {
    for (const recorded of loadUnfitCases())
      for (const object of [recorded.pod, ...recorded.objects]) expectSame(object);
  });

  test('round-trips random strings', async () => {
    const unit = fc.constantFrom(
      ...' \n\t#:-\'"\\é{1|',
      'yes',
      'kind: Node',
      'several words that fill up the line ',
    );
    const check = (text: string) =>
      expectSame(
        withSchedulerMessage(pod('web', {}, '1', { labels: { text }, annotations: { text } }), text),
      );
    await fc.assert(fc.property(fc.string({ unit, maxLength: 14 }), check), random);
  });
});

test('secret values are dropped when a file is read', async () => {
  const container = {
    name: 'app',
    image: 'nginx',
    command: [SECRET],
    args: [SECRET],
    env: [{ name: 'A', value: SECRET }],
  };
  const leaky = pod('web', { containers: [container] }, '1', { annotations: { applied: SECRET } });
  const secret = { kind: 'Secret', metadata: { name: SECRET }, stringData: { a: SECRET } };
  const described = `Name: web\nAnnotations: a: ${SECRET}\nContainers:\n  app:\n    Environment:\n      A: ${SECRET}\n`;
  const large = (['yaml', 'json'] as const).map((format) => [...largeExport(format, 20, 2)].join(''));
  for (const text of [yamlOf([leaky, secret]), described, ...large])
    expect(JSON.stringify(contents(await readExport(text)))).not.toContain(SECRET);
});

test.each([
  ['', "doesn't contain any Pods or nodes"],
  ['NAME  READY  STATUS\nweb   0/1    Pending\n', '`-o yaml`'],
  ['\u001f\u008b\b\0', 'unpack it first'],
  [`---\nkind: Pod\na: b: ${SECRET}\n`, "isn't valid near line 3"],
  [`{"a": ${SECRET}}`, "The JSON isn't valid"],
  [`{\n  // ${SECRET}\n  "kind": "Pod"\n}`, "Line 2 has a comment, which JSON doesn't allow"],
  ['// mine\n{"items": [\n{"kind": "Pod" /* a " or } */}]}', 'Line 3 has a comment'],
  ['{"kind": "Pod", # mine\n"spec": {}}', 'Line 1 has a comment'],
  ['{"items": [{"kind": "Pod"', 'ends too early'],
  [
    yamlOf([pod('web', {}, SECRET)]),
    'In the Pod web, `spec.containers.resources.requests.cpu` should be a quantity',
  ],
  ['kind: node', 'should be "Node"'],
  ['kind: KubeSchedulerConfiguration\nprofile: []', 'unknown field "profile"'],
])("bad input %# gets a message that doesn't quote its values", async (text, expected) => {
  const message = await readExport(text).catch((error: Error) => error.message);
  expect(message).toContain(expected);
  expect(message).not.toContain(SECRET);
});

test('a comment in front of JSON is skipped', async () => {
  const json = JSON.stringify(pod('web', {}));
  expect(contents(await readExport(`/* my\nPod */\n${json}`))).toEqual(contents(await readExport(json)));
});

test('kubectl describe output gives the same scheduling reasons as a YAML export', async () => {
  const cluster = new Cluster();
  await cluster.create(pod('db', { nodeName: 'node-1' }));
  await cluster.create(pod('web', { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } }, '1500m'));
  await cluster.sleep('5s');
  const output = async (command: string) => (await cluster.kubectl(command)).stdout;
  const whole = await explain(await output(`get ${EXPORTED_RESOURCES} -A -o yaml`));
  const described = await output('describe pod web');
  expect(whole.rows?.at(-1)?.nodes).toEqual([{ name: 'node-1', detail: '1 free, 1.5 needed' }]);
  expect((await explain(described + (await output('describe nodes')))).rows).toEqual(whole.rows);
  expect((await explain(described)).rows).toMatchObject(
    whole.rows?.map(({ count, reasons }) => ({ count, reasons })) ?? [],
  );
});
