/** Tests the npm package, after packing it and installing it in a folder outside the project. */
// @module-tag slow
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runToEnd } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import * as engine from '#engine';
import { version } from '../../package.json';
import { listen } from '../../src/runtime/bridge/http.ts';
import { HttpTransport } from '../../src/runtime/bridge/http-transport.ts';
import {
  expectedOutcomes,
  installPackage,
  nodes,
  otherPods,
  runWorkbenchCommands,
  type StepName,
  usesExtender,
} from './book-commands.ts';
import { realTimeSimulation, startScheduler } from './components.ts';
import { kubeconfigOf } from './list-watch-server.ts';
import { type Json, objectsIn, ROOT, readCellFile, removeFolder } from './running-service.ts';

let folder: string;
// Packing takes minutes on a busy machine.
beforeAll(async () => {
  folder = await installPackage();
}, 600_000);
afterAll(() => removeFolder(folder));

const write = (file: string, content: string | Uint8Array): void =>
  writeFileSync(join(folder, file), content);
const node = (...args: string[]) =>
  runToEnd(process.execPath, args, { cwd: folder, env: { KUBECONFIG: 'none' } });

function onePod(line: string, program: string | Uint8Array = readCellFile('playground/own.ts')) {
  write('a.ts', program);
  return node('node_modules/one-pod/lib/one-pod.js', ...line.split(' '));
}

test('the package is under 2.9 MB without the book, and has no dependencies', () => {
  expect(statSync(join(folder, `one-pod-${version}.tgz`)).size).toBeLessThan(2_900_000);
  expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual([
    'one-pod',
  ]);
});

test('npm pack works on an installed copy of the package', async () => {
  const pack = 'npm pack --dry-run --json ./node_modules/one-pod';
  const { exitCode, stdout, stderr } = await runToEnd('sh', ['-c', pack], { cwd: folder });
  expect(exitCode, stderr).toBe(0);
  expect(stdout).toContain('"lib/one-pod.js"');
});

test('the links in the package’s README and docs work', () => {
  const installed = join(folder, 'node_modules/one-pod');
  const withoutExamples = (page: string): string =>
    readFileSync(join(installed, page), 'utf8').replace(/^```.*?^```|`[^`\n]+`/gms, '');
  const linksIn = (page: string): string[] =>
    [...withoutExamples(page).matchAll(/\]\((?!https?:)([^)]+)\)/g)].map(([, link = '']) =>
      link.startsWith('#') ? page + link : join(dirname(page), link),
    );
  const works = (link: string): boolean => {
    const [file = '', anchor] = link.split('#');
    if (!existsSync(join(installed, file))) return false;
    const headings = anchor ? readFileSync(join(installed, file), 'utf8').match(/(?<=^#+ ).*/gm) : undefined;
    const anchorOf = (heading: string) =>
      heading
        .toLowerCase()
        .replace(/[^\w -]/g, '')
        .replaceAll(' ', '-');
    return !anchor || (headings ?? []).map(anchorOf).includes(anchor);
  };
  const commands = ['class.md', 'mysteries.md', 'serve.md', 'why.md'].map((page) => join('docs', page));
  expect(linksIn('docs/cli.md')).toEqual(expect.arrayContaining(commands));
  const pages = readdirSync(installed, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.md'),
  );
  expect(pages).toEqual(expect.arrayContaining(['README.md', 'CONTRIBUTING.md']));
  expect(pages.flatMap(linksIn).filter((link) => !works(link))).toEqual([]);
});

test('the package exports the engine, with types', async () => {
  write(
    'own.mts',
    `import * as engine from 'one-pod';
    const cluster = new engine.Cluster();
    await cluster.kubectl('run nginx --image nginx');
    const [event] = cluster.trace.ofKind('pod.bound');
    // @ts-expect-error
    const node: number | undefined = event?.data.node;
    console.log(JSON.stringify([node, ...Object.keys(engine)]));`,
  );
  expect(JSON.parse((await node('own.mts')).stdout)).toEqual(['node-1', ...Object.keys(engine).sort()]);
  const tsc = join(ROOT, 'node_modules/@typescript/native/bin/tsc');
  expect(await node(tsc, '--noEmit', '--strict', '--module', 'nodenext', 'own.mts')).toMatchObject({
    stdout: '',
    exitCode: 0,
  });
});

test.each(Object.keys(expectedOutcomes) as StepName[])(
  'the workbench’s commands for %s work with the installed package',
  async (step) => {
    const cluster = new engine.Cluster({ nodes });
    for (const line of otherPods) await cluster.kubectl(line);
    // Only an extender connects to the cluster. A webhook doesn't need the cluster to be served in real time.
    const server = usesExtender(step) ? await listen(cluster, { port: 0 }) : undefined;
    onTestFinished(() => server?.close());
    write('kubeconfig', server ? kubeconfigOf(server.url) : '');
    await runWorkbenchCommands(step, folder, {
      kubeconfig: 'kubeconfig',
      async kubectl(line) {
        const [, file] = /-f (\S+)/.exec(line) ?? [];
        if (!file) return cluster.kubectl(line);
        const manifests = readFileSync(join(folder, file), 'utf8');
        if (server && line.includes('apply')) {
          // Our scheduler stands in for the Pod with kube-scheduler.
          const { data } = objectsIn(manifests).find(({ kind }) => kind === 'ConfigMap');
          const sim = await realTimeSimulation();
          await startScheduler(sim, new HttpTransport(sim, server.url), data['config.yaml']);
        }
        return cluster.kubectl(line, { files: { [file]: manifests } });
      },
    });
  },
);

describe('trace', async () => {
  const cluster = new engine.Cluster();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  const program = `import { Cluster } from '#engine';
    const cluster: Cluster = new Cluster();
    await cluster.kubectl('run nginx --image nginx');
    await cluster.until({ pod: 'nginx', phase: 'Running' });
    console.log('done');`;

  test('prints the same trace as the engine, even for a UTF-16 file with CRLF line endings', async () => {
    const bytes = Buffer.from(`\uFEFF${program.replaceAll('\n', '\r\n')}`, 'utf16le');
    expect(await onePod('trace a.ts', bytes)).toEqual({
      stdout: `${cluster.trace}\n`,
      stderr: 'done\n',
      exitCode: 0,
    });
  });

  test('prints JSON, also if the program fails', async () => {
    const { stdout, stderr, exitCode } = await onePod(
      'trace a.ts --format json',
      `${program}\nthrow new Error('oops');`,
    );
    expect(JSON.parse(stdout)).toEqual(JSON.parse(JSON.stringify(cluster.trace.events)));
    expect([exitCode, stderr]).toEqual([1, 'done\none-pod trace: a.ts:6:7: Error: oops\n']);
  });

  test('writes a Perfetto trace with a track per component, and matching starts and ends of flows', async () => {
    await onePod('trace a.ts --format perfetto --output trace.json', program);
    const { traceEvents, ...settings } = JSON.parse(readFileSync(join(folder, 'trace.json'), 'utf8'));
    expect(settings).not.toHaveProperty('displayTimeUnit');
    const ofPhase = (phase: string): Json[] => traceEvents.filter(({ ph }: Json) => ph === phase);
    const tracks = new Map(ofPhase('M').map(({ tid, args }) => [tid, args.name]));
    expect(ofPhase('X').map(({ ts, tid, name }) => [ts, tracks.get(tid), name])).toEqual(
      cluster.trace.events.map(({ at, actor, kind }) => [at, actor, kind]),
    );
    const ids = (phase: string) => new Set(ofPhase(phase).map(({ id }) => id));
    expect(ids('s')).toEqual(ids('f'));
    expect(ids('s')).toContain(cluster.trace.ofActor('kube-apiserver')[0]?.id);
  });
});

const hook = "export default { name: 'a.example.com', rules: [], review() {} };";

test.each([
  ['launch', 'There\'s no command "launch"', 2, ''],
  ['book', 'built without the book', 1, ''],
  ['book --port 70000', '--port must be a whole number', 2, ''],
  ['book --host=', '--host needs an address', 2, ''],
  ['trace b.ts', "There's no file b.ts", 1, ''],
  ['trace a.ts', 'a.ts:1:7: SyntaxError', 1, 'const = 1;'],
  ['webhook a.ts', 'a promise that never settles', 1, 'await new Promise(() => {});'],
  ['webhook a.ts', 'a.ts has no hook', 1, 'export {};'],
  ['webhook a.ts', 'a lowercase name with three parts', 1, hook.replace('a.example.com', 'Mine')],
  ['webhook a.ts --host 0.0.0.0', 'Add it with --url', 2, hook],
  [
    'extender a.ts',
    'Mine uses Reserve and Permit.',
    1,
    "export default { name: 'Mine', score() {}, reserve() {}, permit() {} };",
  ],
])('one-pod %s fails with: %s', async (line, message, exitCode, program) => {
  expect(await onePod(line, program)).toEqual({
    stdout: '',
    stderr: expect.stringContaining(message),
    exitCode,
  });
});
