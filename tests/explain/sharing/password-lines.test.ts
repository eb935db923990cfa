import { readFileSync } from 'node:fs';
import { buildClusterYaml } from '@one-pod/simulator/workbench/comparison/from-export.ts';
import { describe, expect, test } from 'vitest';
import { findPasswordLines, linesIn } from '../../../src/explain/sharing/password-lines.ts';
import { cloudExport } from '../../engine/workbench/comparison/clusters.ts';

/** The test password. It's short and in lowercase, so that it can only be detected by its context. */
const MARK = 'hunter2';

const flagged = (text: string): number[] => findPasswordLines(text).map(({ number }) => number);
const marked = (text: string): number[] =>
  text.split('\n').flatMap((line, index) => (line.includes(MARK) ? index + 1 : []));

/** Test inputs by category. Each @@ stands for a password, and only lines with one may be flagged. */
const withPasswords: Record<string, string[]> = {
  'variables and flags with a sensitive name': [
    'env:\n- name: DB_PASSWORD\n  value: @@\n- name: B\n  valueFrom:\n    secretKeyRef:\n      key: b\n      name: db\n- name: C\n  value: c',
    '  env:\n    - { name: TOKEN, value: @@ }\n    - { name: PASSWORD, valueFrom: { secretKeyRef: { name: a, key: b } } }',
    'env:\n  API_KEY: @@\n\n  B: b',
    'environment:\n  - DB_PASS=@@',
    'env:\n- name: TOKEN\n  value: |\n    name: @@\n    @@\n- name: B',
    'env:\n- name: "TOKEN"\n  value:\n    @@',
    '- value: @@\n  name: PASSWORD',
    '- key: password\n  value: @@',
    'export DB_PASSWORD="@@"',
    'args:\n- --password=@@\n- --port=80',
    'args:\n- --api-token\n- @@\n- --password\n- --port',
    'args: ["--password", "@@"]',
    '"args": [\n"--token",\n"@@",\n"b"\n]',
  ],
  Secrets: [
    'data:\n  a: @@\n  name: @@\nkind: Secret\nmetadata:\n  name: db',
    'kind: Secret\nstringData:\n  a: |\n    @@\ntype: Opaque',
    'kind: SecretList\nitems:\n- data:\n    a: @@',
    'stringData:\na: @@\n---\nkind: Pod',
    'kind: Secret\ndata: { name: @@ }',
    '{ kind: Secret, metadata: { name: a }, data: { a: @@ } }',
    '{ data: { a: @@ }, kind: Secret }',
    'items:\n- data:\n    a: b\n  kind: ConfigMap\n- data:\n    a: @@\n  kind: Secret',
    'kind: ConfigMap\ndata:\n  a: b\n---\ndata:\n  a: @@\nkind: Secret',
    'kind: Secret\ndata:\n  a: @@\nkind: ConfigMap',
    'kind: ConfigMap\nkind: Secret\ndata:\n  a: @@',
    '[{"kind":"ConfigMap","data":{"a":"b"}},{"data":{"a":"@@"},"kind":"Secret"}]',
  ],
  names: [
    ...'password DB_PASSWD apiKey api-key client-key-data example.com/token clientSecret pass db_pass DSN stripe_key Authorization Cookie connectionString tokenForFiles'
      .split(' ')
      .map((name) => `${name}: @@`),
    'password: true@@',
    'password: {{ .Values.a | default "@@" }}',
    `password: \${A:-@@}`,
    'password: "<@@"',
    'password: >\n  name: @@',
    'credentials:\n  key: @@',
    'tokens: [@@]',
    'secrets: { db: @@ }',
    'kind: ConfigMap\ndata:\n  a.ini: |\n    host = db\n    token = @@\n    db.pwd=@@',
  ],
  'headers, URLs and commands': [
    'httpHeaders:\n- name: Authorization\n  value: Bearer @@',
    'url: postgres://mail:@@@db/mail',
    'url: redis://:@@@db',
    'a: root:@@@tcp(db)/shop',
    'path: /ready?key=@@',
    'path: /ready?a=b&access_token=@@',
    'a: Server=db;Password=@@;',
    'kubectl create secret generic a --from-literal a=@@',
    'kubectl run a --env=TOKEN=@@',
    'login --api-token @@',
    'machine db login me password @@',
  ],
  keys: ['-----BEGIN RSA PRIVATE KEY----- @@'],
  JSON: [
    String.raw`a: "{\\\"token\\\":[\\\"@@\\\"]}"`,
    String.raw`a: "tokens:\\r\\n- @@"`,
    String.raw`a: "stringData:\n  b: @@"`,
    '{\n  "env": [\n    {\n      "name": "TOKEN",\n      "value": "@@"\n    }\n  ],\n  "image": "a"\n}',
    '{"tolerations":[{"key":"a","value":"b"}],"env":[{"name":"TOKEN","value":"@@"}]}',
    '"password":"@@"',
    'annotations:\n  copy: "kind: Secret\\ndata:\\n  a: @@\\n"',
    '- op: add\n  path: /data/password\n  value: @@',
  ],
  'comments, templates and diffs': [
    '# stringData:\n#   a: @@\n  image: a',
    '  // tokens:\n  //   - @@',
    '/*\n * tokens:\n *   - @@\n */',
    '  stringData:\n#    b: @@\n# Mine\n    a: @@\n  image: a',
    'image: a # password: @@',
    '# The token is @@',
    '  stringData:\n{{- if .Values.a }}\n    a: @@\n{{- end }}\n  image: a',
    '+  tokens:\n+  - @@\n   image: a',
    '> tokens:\n> - @@',
    'tokens:\n\u00a0\u00a0-\u00a0@@',
    'stringData:\n\ta: @@',
  ],
  'kubectl describe': [
    '    Environment:\n      DB_PASSWORD:  @@\n      TOKEN:  <set to the key b>\n    Mounts: a',
  ],
  TypeScript: [
    'token = @@; let it be',
    "const token = '@@';",
    'const apiKey: string = `@@`;',
    "headers['Authorization'] = '@@';",
    "if (token === '@@') return;",
    "container.env.push({ name: 'TOKEN', value: '@@' });",
    'const yaml = `\nstringData:\n  a: @@\n`;',
  ],
};

describe.each(Object.entries(withPasswords))('%s', (_, cases) => {
  test.each(cases)('only the lines with a password are flagged in %j', (pattern) => {
    const text = pattern.replaceAll('@@', MARK);
    expect(flagged(text)).toEqual(marked(text));
  });
});

test.each([
  'env:\n- name: MODE\n  value: fast\n- { name: A, value: b }\n- name: TOKEN_FILE\n  value: /a',
  'args:\n- --port=80\n- serve\ncommand: [sh, -c, sleep 5]',
  "container.env.push({ name: 'A', value: 'b' });\ncontainer.args = ['a'];\nuse({ data: { a: 1 } });",
  'kubectl run a --env=MODE=fast\nkubectl create configmap a --from-literal=b=c',
  'tolerations:\n- key: dedicated\n  value: db\n- operator: Equal\n  value: db\n- value: db\n  effect: NoSchedule',
  'tolerations: [{ key: token, operator: Equal, value: db }, { value: a, key: b }]',
  'taints:\n- { key: secret, value: db, effect: NoSchedule }',
  'kind: PriorityClass\nmetadata:\n  name: a\nvalue: 1000',
  'labels:\n  env: prod\n  app: token-service\n  secrets-store.csi.k8s.io/used: yes\n  bypass: a\n  author: me\n  passenger: a\n  a_keyboard: b',
  'labels: { env: prod }',
  'topologyKey: zone\nenvoy:\n  a: b\nopenv:\n  a: b\ncommander: a\nkwargs: a',
  'kind: ConfigMap\ndata:\n  color: blue',
  'data: { color: blue }\nkind: ConfigMap',
  '{ data: { color: blue }, metadata: { name: a }, kind: ConfigMap }',
  'volumes:\n- secret:\n    secretName: db\n    defaultMode: 420\n    items:\n    - key: a\n      path: b',
  'secret: { secretName: db }\nimagePullSecrets: [{ name: a }]\nimage: a',
  'automountServiceAccountToken: false\ntokenFile: a\nsecretKeyRef: { name: a, key: b }',
  'env: []\nargs: [ ]\nsecret: {}\nimage: a',
  '{ args: [], env: [ ], secret: { }, image: a }',
  `password: ""\ntoken: {{ .Values.token }}\nsecret: "\${A}"\npwd: $(A) # Later\napiKey: <yours>`,
  '- name: NodeResourcesFit\n  args:\n    scoringStrategy:\n      resources:\n      - name: cpu\n      type: MostAllocated',
  'args: { scoringStrategy: { type: MostAllocated } }',
  '- op: add\n  path: /metadata/labels/team\n  value: shop',
  "patch.push({ op: 'add', path: '/metadata/labels/team', value: 'shop' });",
  'url: https://db:5432/a',
  "const token = stdout.trim();\nlet secret = find(a)\ntoken = other;\nif (token === other) f((secret) => 'a');\nconst app = 'a';",
  'function check(token: string, password: string) {',
  'requiredDuringSchedulingIgnoredDuringExecution: a',
  `image: a@sha256:${'0a'.repeat(32)}`,
  'note: a --b=c D_E=f',
  'args: {"scoringStrategy": 1}\n---\nargs: {scoringStrategy: 1}',
  'imagePullSecrets: [{name:a}], image: a, other: b',
  '[{key:a,value:b},{name:c,image:d}]',
  '{ name: a, tolerations: [{ value: b, key: c }], more: d, name: e }',
  'labels:\n  env: a[1]\n  secrets.example.com/used: b\nsecret: {}, a: b',
  'token: {}, a: b',
  '- - key: a\n    value: b',
])('no password is found in %j', (text) => {
  expect(findPasswordLines(text)).toEqual([]);
});

test.each([
  ['CRLF', (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ['CR', (text: string) => text.replaceAll('\n', '\r')],
  [
    'UTF-16 that was read as UTF-8',
    (text: string) => Buffer.from(text.replaceAll('\n', '\r\n'), 'utf16le').toString(),
  ],
])('findPasswordLines finds the same lines in a file with %s', (_, save) => {
  const text = readFileSync('tests/explain/sharing/deployment-with-env.yaml', 'utf8');
  expect(findPasswordLines(text).map((line) => line.text)).toContain('value: CANARY_ENV');
  expect(findPasswordLines(save(text))).toEqual(findPasswordLines(text));
});

test('lines of the original text aren’t flagged, even if the reader moved them', () => {
  const known = linesIn(['env:\n- name: TOKEN\n  value: fast']);
  expect(findPasswordLines(`  env:\n  - value: fast\n  - name: TOKEN\n    value: ${MARK}  `, known)).toEqual([
    { number: 4, text: `value: ${MARK}` },
  ]);
});

test('a long line is shortened to an excerpt around each possible password', () => {
  const filler = '"a":"b",'.repeat(200);
  const shown = (text: string): string | undefined => findPasswordLines(text)[0]?.text;
  expect(shown(`{${filler}"url":"db://a:b@c",${filler}"token":"${MARK}",${filler}}`)).toMatch(
    /^….{30}:\/\/a:b@c.{52}….{30}token":"hunter2.{45}…$/,
  );
  expect(shown(`  - {${filler}"token":"a","pwd":"b"}`)).toMatch(/^….{30}token":"a","pwd":"b"\}$/);
  expect(shown(`  token: ${'a '.repeat(200)}`)).toMatch(/^token: .{53}…$/);
  expect(shown(`a: "${'b: c\\n'.repeat(50)}tokens:\\r\\n- ${MARK}\\n"`)).toMatch(/^….{30}hunter2\\n"$/);
  expect(shown(`"pwd":"a",${filler}`.repeat(100))?.split('…')).toHaveLength(21);
});

test('a line of up to 200 characters is shown whole', () => {
  const line = `token: ${'a'.repeat(193)}`;
  expect(findPasswordLines(`      ${line}`)).toEqual([{ number: 1, text: line }]);
});

test('an escaped line break in a string doesn’t end the surrounding YAML block', () => {
  expect(flagged(`  tokens:\n  - "a\\nb: c"\n  - ${MARK}`)).toEqual([2, 3]);
});

test('a toleration’s key and value aren’t flagged in a long line', () => {
  expect(flagged(`{${'"a":"b",'.repeat(200)}"tolerations":[{"key":"a","value":"b"}]}`)).toEqual([]);
});

test('a Secret’s data is flagged in a long line, even far from its kind', () => {
  const filler = '"a":"b",'.repeat(200);
  expect(flagged(`kind: ConfigMap\nb: {"kind":"Secret",${filler}"data":{"a":"${MARK}"}}`)).toEqual([2]);
});

test('no passwords are found in a cluster export after buildClusterYaml has cleaned it', async () => {
  expect(flagged((await buildClusterYaml([cloudExport(12, 60)])).yaml)).toEqual([]);
});
