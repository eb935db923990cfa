// @module-tag slow
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { join, relative, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { prerender } from '../../../src/generator/programs/prerender.ts';

const root = resolve(import.meta.dirname, '../../..');
let folder: string;

beforeAll(async () => {
  // The folder must be inside the project, because '#engine' is resolved through its package.json.
  await mkdir(join(root, '.cache'), { recursive: true });
  folder = await mkdtemp(join(root, '.cache/cells-'));
});
afterAll(async () => {
  await rm(folder, { recursive: true, force: true });
});

async function writeCell(name: string, ...lines: string[]): Promise<string> {
  await writeFile(join(folder, name), lines.join('\n'));
  return relative(root, join(folder, name));
}

test('prerender returns a cell’s outputs, and the same result from the cache', async () => {
  const file = await writeCell(
    'shown.ts',
    "import { display } from '#engine';",
    "import { phase } from './sibling.ts';",
    'console.log("phase", phase);',
    'display({ phase });',
  );
  await writeCell('sibling.ts', 'export const phase: string = "Running";');
  const shown = await prerender(file, { root });
  expect(shown.outputs).toEqual([
    { kind: 'log', level: 'log', text: 'phase Running' },
    {
      kind: 'view',
      view: { kind: 'object', value: { phase: 'Running' } },
      text: '{\n  "phase": "Running"\n}',
    },
  ]);
  expect(await prerender(file, { root })).toEqual(shown);
});

test('listsModules reports what a program loads, even if earlier programs have loaded the same modules', async () => {
  const lines = ["import { Cluster } from '#engine';", "await new Cluster().kubectl('delete pod nginx');"];
  await prerender(await writeCell('delete.ts', ...lines), { root });
  const { modules } = await prerender(await writeCell('again.ts', ...lines), { root, listsModules: true });
  expect(modules).toContain('packages/simulator/src/kubectl/cmd/delete.ts');
});

test('a program can give kubectl a kubeconfig to read', async () => {
  const file = await writeCell(
    'kubeconfig.ts',
    "import { Cluster } from '#engine';",
    "const files = { mine: 'contexts: [{ name: dev, context: { cluster: attic } }]' };",
    "const around = { files, env: { KUBECONFIG: 'mine' } };",
    "const { stdout, stderr } = await new Cluster().kubectl('config get-contexts -o name', around);",
    'console.log(stdout + stderr);',
  );
  const { outputs } = await prerender(file, { root });
  expect(outputs).toEqual([{ kind: 'log', level: 'log', text: 'dev\n' }]);
});

test('concurrent prerender calls for one cell share a single run', async () => {
  const file = await writeCell('at-once.ts', "import { display } from '#engine';", 'display("once");');
  const [first, ...others] = await Promise.all([1, 2, 3, 4].map(() => prerender(file, { root })));
  expect(first?.outputs).toHaveLength(1);
  for (const other of others) expect(other).toBe(first);
});

/** Programs that fail the build, each with the full message that an author sees in the terminal. */
const brokenPrograms: Record<string, [lines: string[], message: string]> = {
  'a thrown error': [['const a: number = 1;', '  throw new Error("no " + a);'], 'FILE:2:9 Error: no 1'],
  'a syntax error': [['const a = 1;', 'const b: = 2;'], 'FILE:2:10 SyntaxError: Unexpected token.'],
  'a name that is declared twice': [
    ['const a: number = 1;', "const a: string = '';"],
    "FILE:2:7 SyntaxError: Identifier 'a' has already been declared",
  ],
  'a type imported as a value': [
    ['import {', '  display,', "  View } from '#engine';"],
    "FILE:3:3 ImportError: View is a type, and types don't exist when the program runs.\n  Write `import { type View } from '#engine'`.",
  ],
  'an unknown import': [
    ["import lodash from 'lodash';"],
    "FILE:1:21 ImportError: 'lodash' isn't available here. You can import '#engine' and the files next to this one.",
  ],
  'an error in a program that needs Node': [
    ["import 'node:http';", "throw new Error('no');"],
    'FILE:2:7 Error: no',
  ],
  'a syntax error in a program that needs Node': [
    ["import 'node:http';", 'const a: number = 1;', "const a: string = '';"],
    "FILE:3:7 SyntaxError: Identifier 'a' has already been declared",
  ],
  'a program that exits': [
    ["import 'node:http';", 'process.exit(3);'],
    'FILE exits with code 3 before its end',
  ],
  'a wait for nothing in Node': [
    ["import 'node:http';", 'await new Promise(() => {});'],
    'FILE waits for something that never happens',
  ],
  'an endless loop': [['for (;;);'], 'FILE does not end within 4 s'],
  'a wait for nothing': [['await new Promise(() => {});'], 'FILE waits for something that never happens'],
};

test('a program can use Node’s modules, and listen on a port that’s taken on the host', async () => {
  const file = await writeCell(
    'server.ts',
    "import { createServer, get } from 'node:http';",
    "import { text } from 'node:stream/consumers';",
    "import { Cluster, display } from '#engine';",
    "const server = createServer((_, response) => response.end('here'));",
    'await new Promise<void>((ready) => server.listen(PORT, ready));',
    'const answer = await new Promise<string>((done) =>',
    "  get('http://localhost:PORT', (response) => text(response).then(done)));",
    'display({ answer, address: server.address() });',
    "await new Cluster().kubectl('run nginx --image nginx');",
  );
  const taken = createServer();
  await new Promise<void>((ready) => taken.listen(0, ready));
  const { port } = taken.address() as AddressInfo;
  const source = await readFile(join(root, file), 'utf8');
  await writeFile(join(root, file), source.replaceAll('PORT', String(port)));
  try {
    const { outputs, trace } = await prerender(file, { root });
    expect(outputs).toMatchObject([{ view: { value: { answer: 'here', address: { port } } } }]);
    expect(trace.at(-1)?.kind).toBe('command.finished');
  } finally {
    taken.close();
  }
});

test('a program that the build runs can’t reach other servers', async () => {
  const other = createServer((socket) => socket.end('another'));
  await new Promise<void>((ready) => other.listen(0, '127.0.0.1', ready));
  const { port } = other.address() as AddressInfo;
  const file = await writeCell(
    'alone.ts',
    "import { connect } from 'node:net';",
    `connect(${port}, '127.0.0.1').on('error', ({ message }) => console.log(message));`,
    'await new Promise((resolve) => setTimeout(resolve, 50));',
  );
  try {
    const { outputs } = await prerender(file, { root });
    expect(outputs).toMatchObject([{ text: `connect ECONNREFUSED 127.0.0.1:${port}` }]);
  } finally {
    other.close();
  }
});

test('an error in a server breaks the build with its line', async () => {
  const file = await writeCell(
    'broken-server.ts',
    "import { createServer } from 'node:http';",
    "import { Cluster } from '#engine';",
    "const server = createServer(() => { throw new Error('no database'); });",
    'await new Promise<void>((ready) => server.listen(9443, ready));',
    "const rules = [{ operations: ['CREATE'], resources: ['pods'] }] as const;",
    "const clientConfig = { url: 'http://localhost:9443' };",
    "const hook = { name: 'a.example.com', rules, clientConfig, timeoutSeconds: 1 };",
    "await new Cluster({ admission: { mutating: [hook] } }).kubectl('run nginx --image nginx');",
  );
  await expect(prerender(file, { root })).rejects.toThrow(`${file}:3:43 Error: no database`);
});

for (const [name, [lines, message]] of Object.entries(brokenPrograms)) {
  test(`${name} breaks the build with file and line`, async () => {
    const file = await writeCell('broken.ts', ...lines);
    const limit = name === 'an endless loop' ? { timeoutMs: 4_000 } : {};
    await expect(prerender(file, { root, ...limit })).rejects.toThrow(message.replace('FILE', file));
  });
}

test('an error in a cell’s output fails the build, unless the `breaks` option expects it', async () => {
  const file = await writeCell(
    'unwell.ts',
    "import { Cluster } from '#engine';",
    'const rules = [{ operations: ["CREATE"], resources: ["pods"] }] as const;',
    'const hook = { name: "unwell", rules, review() { throw new Error("no database"); } };',
    'await new Cluster({ admission: { mutating: [hook] } }).kubectl("run nginx --image nginx");',
  );
  await expect(prerender(file, { root })).rejects.toThrow(`${file}:3:56 Error: unwell: no database`);
  await expect(prerender(file, { root, breaks: 'another' })).rejects.toThrow('no database');
  expect((await prerender(file, { root, breaks: 'no database' })).outputs).toHaveLength(1);

  const well = await writeCell('well.ts', 'console.log(1);');
  await expect(prerender(well, { root, breaks: 'no database' })).rejects.toThrow(
    `${well} was to show an error with the words "no database", and shows none`,
  );
});
