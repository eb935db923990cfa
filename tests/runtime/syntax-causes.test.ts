/** Checks that a syntax error is reported on the line that causes it, with a helpful message. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { CellException } from '../../src/runtime/errors/errors.ts';
import { link } from '../../src/runtime/link/link.ts';
import type { CellError } from '../../src/runtime/protocol.ts';

const engine = { values: ['Cluster', 'display', 'Status', 'host', 'steps'], types: [] };

function errorOf(text: string): CellError | undefined {
  try {
    link({ files: { 'cell.ts': text }, entry: 'cell.ts' }, { engine });
    return undefined;
  } catch (error) {
    if (error instanceof CellException) return error.cellError;
    throw error;
  }
}

/** Returns a program with `addition` inserted into an object literal, starting on line 5. */
const programWith = (addition: string): string => `import { Cluster } from '#engine';

const shop = {
  name: 'shop',
${addition}
  image: 'nginx',
};

const cluster = new Cluster();
await cluster.create({ apiVersion: 'apps/v1', spec: shop });
await cluster.kubectl(\`get pods \${shop.name}\`);
`;

describe.each([
  ['LF', (text: string) => text],
  ['CRLF', (text: string) => text.replaceAll('\n', '\r\n')],
])('with %s', (_name, convert) => {
  test.each([
    ['  probe: { httpGet: { path: /, port: 80 } },', 'A / without quotes'],
    ["  probe: { path: '/, port: 80 },", "no closing '"],
    ['  probe: `/,', 'no closing `'],
    ['  path: ‘/’,', 'a curly quote'],
    ['  path: “/”,', 'a curly quote'],
    ['  port: \u200b80,', 'an invisible character'],
    ['  \u001b[31mport: 80,', 'an invisible character'],
    ['```', 'a code fence'],
    ['  probe: { httpGet: { port: 80 },', 'This { is never closed.'],
    ['  probe: {\n    port: 80,', 'This { is never closed.'],
    ['  ports: [80, 443,', 'This [ is never closed.'],
    ['  port: Number(80,', 'This ( is never closed.'],
    ['  probe: { port: 80 } },', 'This } has no { to match.'],
    ['  }', 'This } has no { to match.'],
    ['  memory: 128Mi,', '128Mi has a unit'],
    ['  cpu() { const limit = 500m; },', '500m has a unit'],
    ['  port: 80', 'A comma is missing'],
    ['  probe: { port: 80 }', 'A comma is missing'],
    ['  probe:\n    httpGet:\n      path: /\n      port: 80', 'looks like YAML'],
    ['  ports:\n  - name: web\n    containerPort: 80', 'looks like YAML'],
  ])('the syntax error in %j is reported on its first line', (addition, message) => {
    const error = errorOf(convert(programWith(addition)));
    expect(error).toMatchObject({ name: 'SyntaxError', line: 5, message: expect.stringContaining(message) });
  });

  test.each([
    'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n',
    'apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: web\n    image: nginx\n',
    'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: my shop\n',
  ])('pasted YAML gets a "looks like YAML" error, unless it is in a string (case %#)', (manifest) => {
    expect(errorOf(convert(`const a = 1;\n${manifest}`))).toMatchObject({
      line: 2,
      message: expect.stringContaining('looks like YAML'),
    });
    expect(errorOf(convert(`const a = \`\n${manifest}\`;`))).toBeUndefined();
  });

  test('a code fence is an error even if the file parses, unless the fence is in a comment', () => {
    const fenced = '```ts\nconst a = 1;\n```';
    expect(errorOf(convert(fenced))).toMatchObject({
      line: 1,
      message: expect.stringContaining('code fence'),
    });
    expect(errorOf(convert(`/*\n${fenced}\n*/`))).toBeUndefined();
  });

  test('the error for a pasted webhook configuration suggests copying its `rules`', () => {
    const manifest =
      'apiVersion: admissionregistration.k8s.io/v1\nkind: MutatingWebhookConfiguration\nwebhooks:\n  - name: a.example.com\n    sideEffects: None\n    clientConfig:\n      service: { name: a, namespace: b }\n    rules:\n      - resources:\n          - pods\n';
    for (const comment of ['', '# From our chart.\n'])
      expect(errorOf(convert(comment + manifest))).toMatchObject({
        hint: expect.stringContaining('copy its `rules`'),
      });
  });
});

test.each([
  ['import { Cluster } from /engine;', 1],
  ['import {\n  Cluster,\n} from /engine;', 3],
])('a slash in place of the path in %j is reported on its line, not at the next slash', (statement, line) => {
  expect(errorOf(`${statement}\n\n// A comment.\nconst path = 'a/b';`)).toMatchObject({
    line,
    hint: expect.stringContaining('put it in quotes'),
  });
});

test('an extra } anywhere in a webhook isn’t blamed on a missing comma', () => {
  const code = readFileSync('content/cells/steps/mutating-admission/webhook.ts', 'utf8');
  for (const { index } of code.matchAll(/(?<=[,;{])\n/g))
    for (const extra of ['}', '\n}', '\n  }', '\n    }']) {
      const text = code.slice(0, index) + extra + code.slice(index);
      expect(errorOf(text)?.message, text).toBe('This } has no { to match.');
    }
});

test('the error for a missing engine import suggests the line to add', () => {
  expect(errorOf("const plugin = {\n  filter: (pod: object) => Status.unschedulable('full'),\n};")).toEqual({
    name: 'ReferenceError',
    message: "Status isn't imported.",
    hint: "Add this line at the top: `import { Status } from '#engine';`",
    file: 'cell.ts',
    line: 2,
    column: 28,
  });
});

test.each([
  "import { Status } from '#engine'; Status.wait();",
  "import { Cluster as Status } from '#engine'; new Status();",
  'const f = (host: string) => host; const g = host => host;',
  'for (const { host } of []) console.log({ host });',
  'const a = { host: 1, steps() {} }; a.host; a?.steps();',
  'function display() {} class Status {} display(new Status());',
  'try {} catch (host) { console.log(host, typeof steps); }',
  'const [steps, ...host] = [1]; let a: Status; console.log(steps, host);',
  'class A { host = 1; steps() { return this.host; } }',
  'const f = async host => host; const g = async (steps) => steps;',
])('no missing engine import is reported for %s', (text) => expect(errorOf(text)).toBeUndefined());
