/** Tests how `kubectl -f` parses manifest files, and the errors from kubectl and the server. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const map = (name: string, data = 'a: b'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  ${data}\n`;

async function runWithFile(file: string, line = 'apply -f a.yaml'): Promise<string> {
  const { stdout, stderr } = await new Cluster().kubectl(line, { files: { 'a.yaml': file } });
  return stdout + stderr;
}

const both = 'configmap/one created\nconfigmap/two created\n';

test.each([
  ['documents', `${map('one')}---\n${map('two')}`],
  ['empty documents and comments', `---\n# one\n---\n${map('one')}--- # two\n${map('two')}---\n---\n`],
  [
    'line endings and a byte order mark of Windows',
    `\ufeff${`${map('one')}---\n${map('two')}`.replaceAll('\n', '\r\n')}`,
  ],
  [
    'objects in JSON, with tabs',
    ['one', 'two']
      .map((name) => JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }, null, '\t'))
      .join('\n'),
  ],
  [
    'tags, anchors and aliases',
    `${map('one', 'a: !!str 80')}  <<: &more {c: d}\n---\n${map('two', 'a: &b c')}  d: *b\n`,
  ],
  [
    'JSON, then YAML',
    `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "one"}}\n---\n${map('two')}`,
  ],
  [
    'a list',
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'ConfigMapList',
      items: [{ metadata: { name: 'one' } }, { metadata: { name: 'two' } }],
    }),
  ],
])('apply creates both objects from a file with %s', async (_, file) => {
  expect(await runWithFile(file)).toBe(both);
});

test('a JSONPath file and variables on stdin may have a byte order mark and CRLF', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create deployment web --image nginx');
  const { stdout } = await cluster.kubectl('set env deployment/web -e - -o jsonpath-file=values', {
    stdin: '\ufeffA=café\r\nB=thé\r\n',
    files: { values: '\ufeff{..env[*].value}' },
  });
  expect(stdout).toBe('café thé');
});

test('describe prints a line with 100,000 tabs', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create -f -', { stdin: map('one', `a: x${'\t'.repeat(100_000)}y`) });
  expect((await cluster.kubectl('describe configmap one')).stdout).toContain(`x${' '.repeat(200_000)}y`);
});

test.each<[file: string, expected: string]>([
  ['', 'error: no objects passed to apply\n'],
  [
    map('c', 'greeting: hello: world'),
    'error: error parsing a.yaml: error converting YAML to JSON: yaml: line 6: mapping values are not allowed in this context\n',
  ],
  [
    `${map('one')}---\n${map('two').replace('  name', '\tname')}`,
    'configmap/one created\nerror: error parsing a.yaml: error converting YAML to JSON: yaml: line 4: found character that cannot start any token\n',
  ],
  [`${map('one')}--- two\n`, 'error: error parsing a.yaml: invalid Yaml document separator: two\n'],
  [
    '{"kind": "Pod" "apiVersion": "v1"}',
    "error: error parsing a.yaml: json: offset 16: invalid character '\"' after object key:value pair\n",
  ],
  [
    'kind: Pod',
    'error: error validating "a.yaml": error validating data: apiVersion not set; if you choose to ignore these errors, turn validation off with --validate=false\n',
  ],
  [
    'some words',
    'error: error validating "a.yaml": error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false\n',
  ],
  [
    map('web').replace('\ndata:', '\n  annotations:\n    prometheus.io/port: 9102\ndata:'),
    'error: unable to decode "a.yaml": json: cannot unmarshal number into Go struct field ObjectMeta.metadata.annotations of type string\n',
  ],
  [
    map('c', 'on: 8080'),
    'Error from server (BadRequest): error when creating "a.yaml": ConfigMap in version "v1" cannot be handled as a ConfigMap: json: cannot unmarshal number into Go struct field ConfigMap.data of type string\n',
  ],
  [
    `${map('c')}dta: {}\n`,
    'Error from server (BadRequest): error when creating "a.yaml": ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "dta"\n',
  ],
])('apply reports the error in %j', async (file, expected) => {
  expect(await runWithFile(file)).toBe(expected);
});

test('excessively nested JSON or YAML is rejected', async () => {
  expect(await runWithFile('{"a":'.repeat(100_000))).toContain('exceeded max depth');
  expect(await runWithFile('[\n'.repeat(100_000))).toContain('exceeded max depth');
});

test.each([
  ['null', "Object 'Kind' is missing in '"],
  ['5', 'json: cannot unmarshal number into Go value of type resource.metadataOnlyObject'],
])('the List item %s is rejected, and --validate=false still applies the other items', async (item, why) => {
  const file = `{"apiVersion": "v1", "kind": "List", "items": [${item}, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "one"}}]}`;
  expect(await runWithFile(file)).toContain('error validating data: invalid object to validate');
  const text = await runWithFile(file, 'apply -f a.yaml --validate=false');
  expect(text).toContain('configmap/one created\n');
  expect(text).toContain(`error: unable to decode "a.yaml": ${why}`);
});

test('the server rejects a name that isn’t indented under metadata', async () => {
  const file = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\nname: settings\n';
  expect(await runWithFile(file, 'create -f a.yaml')).toBe(
    'Error from server (BadRequest): error when creating "a.yaml": ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "name"\n',
  );
});

test('--validate=false still requires a kind', async () => {
  expect(await runWithFile('a: 1', 'apply -f a.yaml --validate=false')).toBe(
    `error: unable to decode "a.yaml": Object 'Kind' is missing in '{"a":1}'\n`,
  );
});

test('the last-applied annotation escapes & and > as Go does', async () => {
  const cluster = new Cluster();
  const files = { 'a.yaml': map('s', 'run: x && y > z') };
  await cluster.kubectl('apply -f a.yaml', { files });
  const { stdout } = await cluster.kubectl('get cm s -o yaml');
  expect(stdout).toContain(String.raw`"run":"x \u0026\u0026 y \u003e z"`);
});

test('apply -f and get -f read a folder’s manifests, but not its subfolders', async () => {
  const cluster = new Cluster();
  const files = { 'k8s/a.yaml': map('one'), 'k8s/b.yaml': map('two'), 'k8s/more/c.yaml': map('three') };
  expect((await cluster.kubectl('apply -f k8s/', { files })).stdout).toBe(both);
  expect((await cluster.kubectl('get -f k8s -o name', { files })).stdout).toBe(
    'configmap/one\nconfigmap/two\n',
  );
});

test('view-last-applied shows the manifest, and not what the server has added', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('apply -f a.yaml', { files: { 'a.yaml': map('one') } });
  const { stdout } = await cluster.kubectl('apply view-last-applied cm/one');
  expect(stdout).toBe(
    'apiVersion: v1\ndata:\n  a: b\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: one\n  namespace: default\n',
  );
  expect(await cluster.kubectl('apply view-last-applied ns/default')).toEqual({
    stdout: '',
    stderr: '',
    exitCode: 0,
  });
});

test.each([
  ['only a byte order mark', '\ufeff', 'no objects passed to apply'],
  ['a List without items', 'apiVersion: v1\nkind: List\nitems:\n', 'invalid object to validate'],
  [
    'a List with an item of no kind',
    '{apiVersion: v1, kind: List, items: [{}]}',
    '[apiVersion not set, kind not set]',
  ],
  ['another kind with items', `${map('one')}items: [{metadata: {name: two}}]`, 'configmap/two created'],
  ['two slashes in apiVersion', map('one').replace('v1', 'a/b/c'), 'unexpected GroupVersion string: a/b/c'],
  [
    'indentation with no-break spaces',
    `${map('one')}\u00a0\u00a0c: d`,
    String.raw`unknown field "\u00a0\u00a0c"`,
  ],
  ['a key that every JavaScript object has', map('one', 'constructor: a'), 'configmap/one created'],
])('apply handles %s', async (_, file, expected) => {
  expect(await runWithFile(file)).toContain(expected);
});

test('an annotation without a value is applied as an empty string', async () => {
  const file = '{apiVersion: v1, kind: ConfigMap, metadata: {name: one, annotations: {a: null}}}';
  expect(await runWithFile(file, 'apply -f a.yaml -o jsonpath={.metadata.annotations}')).toContain('"a":""');
});
