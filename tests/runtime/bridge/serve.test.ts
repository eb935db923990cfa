/**
 * Tests `one-pod` and `kubectl`, the commands in the WebContainer of the book's Lab page. They're built into
 * a temporary folder with the same layout, and run in real Node.js.
 */
// @module-tag slow
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { buildRuntimeAssets } from '../../../src/generator/bundles/build-engine.ts';
import { REPORTS_STATUS, statusLine } from '../../../src/runtime/bridge/server-status.ts';
import { projectFiles } from '../../../src/runtime/webcontainer/project.ts';
import { SELF_TEST_PRINTS, SELF_TEST_PROGRAM } from '../../../src/runtime/webcontainer/self-test.ts';
import { linkCommands, writePreloads } from '../webcontainer/standin/machine.ts';

/** The Lab's shell needs shebangs and symlinks, and a clean exit needs signals. Windows lacks them. */
const isPosix = process.platform !== 'win32';

let folder: string;
/** The environment variables that make a local process behave as in a WebContainer. */
let standInEnv: NodeJS.ProcessEnv;
const running: ChildProcess[] = [];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'one-pod-lab-'));
  const runtime = join(folder, 'node_modules/runtime');
  await buildRuntimeAssets(runtime);
  const read = (name: string) => readFile(join(runtime, name), 'utf8');
  const firstRun = JSON.parse(await read('first-run.json')) as Record<string, string>;
  const load = async (name: string) => firstRun[name] ?? read(name);
  const project = { ...(await projectFiles('engine', load)), ...(await projectFiles('commands', load)) };
  for (const [path, contents] of Object.entries(project)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), contents, { mode: 0o755 });
  }
  const machine = join(folder, 'node_modules');
  standInEnv = {
    ...(isPosix && { PATH: [join(folder, 'bin'), await linkCommands(machine)].join(delimiter) }),
    NODE_OPTIONS: await writePreloads(machine),
  };
});

afterEach(() => {
  for (const child of running.splice(0)) child.kill();
});
afterAll(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));

function onePod(...words: string[]) {
  const child = spawn(process.execPath, ['bin/one-pod', ...words], { cwd: folder });
  running.push(child);
  return child;
}

/** Waits until a `one-pod` process listens, and returns its URL. */
async function waitForUrl({ stdout }: ChildProcess): Promise<string> {
  let output = '';
  for await (const part of stdout ?? []) {
    output += part;
    const match = /listens on (\S+)/.exec(output);
    if (match?.[1]) return match[1];
  }
  throw new Error(`one-pod ended without listening: ${output}`);
}

const kubectl = (server: string, ...words: string[]) =>
  new Promise<string>((resolve) => {
    const options = { cwd: folder, env: { ...process.env, KUBERNETES_MASTER: server } };
    execFile(process.execPath, ['bin/kubectl', ...words], options, (_error, stdout, stderr) =>
      resolve(stdout + stderr),
    );
  });

const run = promisify(execFile);

/** Starts a cluster, and returns a function that runs a line in a shell with a WebContainer's commands. */
async function startLab(env: NodeJS.ProcessEnv): Promise<(line: string) => Promise<string>> {
  await writeFile(join(folder, 'cluster.ts'), "import { Cluster } from '#engine';\nnew Cluster();\n");
  const child = spawn('one-pod', ['--port', '0'], { cwd: folder, env });
  running.push(child);
  const options = { cwd: folder, env: { ...env, KUBERNETES_MASTER: await waitForUrl(child) } };
  return async (line) => (await run('sh', ['-c', line], options)).stdout;
}

test.runIf(isPosix)('the Lab’s shell has grep, awk and sed, which work on pipes and files', async () => {
  const shell = await startLab(standInEnv);
  await shell('kubectl run nginx --image nginx && sleep 0.1');
  expect(await shell("kubectl get pods | grep nginx | awk '{ print $1 }'")).toBe('nginx\n');
  // grep mustn't wait for the end of its input.
  expect(await shell('(echo one; while echo two; do sleep 0.2; done) | grep -q one; echo $?')).toBe('0\n');
  expect(await shell("KUBE_EDITOR='sed -i s/run:.nginx/run:\\ web/' kubectl edit pod nginx")).toBe(
    'pod/nginx edited\n',
  );
  await shell('mkdir apps && echo "image: nginx" > apps/a.yaml && sed -i s/nginx/redis/ apps/a.yaml');
  expect(await shell('grep -r redis apps; grep -c nginx apps/a.yaml; echo $?')).toBe(
    'apps/a.yaml:image: redis\n0\n1\n',
  );
});

test.each(['the order of tasks', 'a quick then'])(
  'a step’s program and the Lab’s commands work despite the simulated WebContainer fault "%s"',
  async (lack) => {
    const env = { ...standInEnv, STAND_IN_LACKS: lack };
    const step = `const { host } = await import('#engine');
host.clusterCreated = (cluster) => process.once('beforeExit', () => console.log(JSON.stringify(cluster.trace.events)));
process.argv[1] = (await import('node:path')).resolve('content/cells/steps/mutating-admission.ts');
await import('./content/cells/steps/mutating-admission.ts');`;
    const printedWith = async (env: NodeJS.ProcessEnv): Promise<string> =>
      (await run(process.execPath, ['--input-type=module', '--eval', step], { env, maxBuffer: 2 ** 26 }))
        .stdout;
    const [odd, usual] = await Promise.all([printedWith(env), printedWith({})]);
    expect(usual).toContain('"kind":"command.finished"');
    expect(odd).toBe(usual);
    if (!isPosix) return;
    const shell = await startLab(env);
    expect(
      await shell('kubectl run nginx --image nginx && kubectl wait --for=condition=Ready pod/nginx'),
    ).toBe('pod/nginx created\npod/nginx condition met\n');
  },
);

describe('one-pod', () => {
  test('the program, manifests and patches may be in UTF-16', async () => {
    const inUtf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
    const program = `import { Cluster } from '#engine';
await new Cluster({ nodes: 1 }).kubectl('create configmap menu --from-literal a=café');`;
    const manifest = 'apiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: menu}\r\ndata: {b: crème}\r\n';
    await writeFile(join(folder, 'menu.ts'), inUtf16(program));
    await writeFile(join(folder, 'menu.yaml'), inUtf16(manifest).swap16());
    await writeFile(join(folder, 'patch.json'), inUtf16('{"data":{"c":"thé"}}'));
    const server = await waitForUrl(onePod('menu.ts', '--port', '0'));
    await kubectl(server, 'apply', '-f', 'menu.yaml');
    expect(
      await kubectl(server, ...'patch cm menu --patch-file patch.json -o jsonpath={.data}'.split(' ')),
    ).toBe('{"a":"café","b":"crème","c":"thé"}');
  });

  test('a program finds the YAML files next to it', async () => {
    const program = `import { Cluster } from '#engine';
await new Cluster({ nodes: 1 }).kubectl('apply -f soup.yaml');`;
    await writeFile(join(folder, 'soup.ts'), program);
    await writeFile(join(folder, 'soup.yaml'), 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: soup}\n');
    const server = await waitForUrl(onePod('soup.ts', '--port', '0'));
    expect(await kubectl(server, 'get', 'cm', 'soup', '-o', 'name')).toBe('configmap/soup\n');
  });

  test('runs a program, and then serves its cluster with its admission hooks', async () => {
    await writeFile(
      join(folder, 'team.ts'),
      `import { Cluster, type MutatingHook, patched } from '#engine';
import { team } from './names.ts';
const AddTeam: MutatingHook = {
  name: 'add-team.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review: ({ object }) => ({ allowed: true, patch: patched(object, (pod) => { (pod.metadata.labels ??= {}).team = team; }) }),
};
const cluster = new Cluster({ nodes: 1, admission: { mutating: [AddTeam] } });
await cluster.kubectl('run first --image nginx');
`,
    );
    await writeFile(join(folder, 'names.ts'), "export const team: string = 'blue';\n");
    const server = await waitForUrl(onePod('team.ts', '--port', '0'));
    expect(await kubectl(server, 'run', 'second', '--image', 'nginx')).toBe('pod/second created\n');
    const shown = await kubectl(server, 'get', 'pods', '-L', 'team', '--no-headers');
    expect(shown).toMatch(/^first .* blue\nsecond .* blue\n$/);
  });

  test.runIf(isPosix)('closes its watches and exits with 0 on SIGINT', async () => {
    await writeFile(join(folder, 'cluster.ts'), "import { Cluster } from '#engine';\nnew Cluster();\n");
    const child = onePod('--port', '0');
    const server = await waitForUrl(child);
    const watch = await fetch(`${server}/api/v1/pods?watch=true`);
    child.kill('SIGINT');
    const exit = new Promise((resolve) => child.on('exit', resolve));
    expect(await watch.text()).toBe('');
    expect(await exit).toBe(0);
  });

  test('a program can import the engine as one-pod, also with a plain `node`', async () => {
    await writeFile(join(folder, 'pasted.ts'), "import { Cluster } from 'one-pod';\nnew Cluster();\n");
    expect(await kubectl(await waitForUrl(onePod('pasted.ts', '--port', '0')), 'get', 'nodes')).toContain(
      'node-1',
    );
    await run(process.execPath, ['pasted.ts'], { cwd: folder });
  });

  test.each([
    [
      'absent.ts',
      undefined,
      "There's no absent.ts in this folder. Name the program that creates your cluster.\n",
    ],
    [
      'misspelled.ts',
      "import { Clutser } from '#engine';\n",
      "misspelled.ts:1:10: ImportError: '#engine' doesn't export `Clutser`.\nDid you mean `Cluster`?\n",
    ],
    ['throws.ts', "const why: string = 'no';\nthrow new Error(why);\n", 'throws.ts:2:7: Error: no\n'],
    [
      'empty.ts',
      'export {};\n',
      "empty.ts doesn't create a cluster. Add a line such as `const cluster = new Cluster();`.\n",
    ],
  ])('prints the error for %s, and exits with 1', async (file, program, message) => {
    if (program !== undefined) await writeFile(join(folder, file), program);
    const child = onePod(file, '--port', '0');
    const exit = new Promise((resolve) => child.on('exit', resolve));
    expect(await text(child.stderr)).toBe(message);
    expect(await exit).toBe(1);
  });
});

test('one-pod prints a port-taken status for the page if its port is in use', async () => {
  await writeFile(join(folder, 'twice.ts'), "import { Cluster } from '#engine';\nnew Cluster();\n");
  const { port } = new URL(await waitForUrl(onePod('twice.ts', '--port', '0')));
  const options = { cwd: folder, env: { ...process.env, [REPORTS_STATUS]: '1' } };
  const { stdout } = spawn(process.execPath, ['bin/one-pod', 'twice.ts', '--port', port], options);
  expect(await text(stdout)).toBe(`${statusLine({ type: 'port-taken' })}\n`);
});

test('a package can be imported where import.meta.resolve is missing', async () => {
  const script = await readFile(join(folder, 'engine/one-pod.js'), 'utf8');
  expect(script).toContain('import.meta.resolve');
  await writeFile(
    join(folder, 'engine/no-resolve.js'),
    script.replaceAll('import.meta.resolve', '({}).resolve'),
  );
  await mkdir(join(folder, 'node_modules/greeting'));
  await writeFile(join(folder, 'node_modules/greeting/index.js'), "console.log('hello');");
  await writeFile(join(folder, 'greet.ts'), "import 'greeting';");
  const { stdout } = spawn(process.execPath, ['engine/no-resolve.js', 'greet.ts'], { cwd: folder });
  expect(await text(stdout)).toBe('hello\n');
});

test('the WebContainer self-test passes only if the engine can load its on-demand chunks', async () => {
  const printedIn = (cwd: string): Promise<string> =>
    text(spawn(process.execPath, ['--input-type=module', '--eval', SELF_TEST_PROGRAM], { cwd }).stdout);
  expect(await printedIn(folder)).toBe(`${SELF_TEST_PRINTS}\n`);

  const bare = join(folder, '.without-parts');
  await mkdir(bare);
  const files: Record<string, string> = {
    ...JSON.parse(await readFile(join(folder, 'node_modules/runtime/first-run.json'), 'utf8')),
    'package.json': JSON.stringify({ type: 'module', imports: { '#engine': './engine.js' } }),
  };
  for (const [name, contents] of Object.entries(files)) await writeFile(join(bare, name), contents);
  expect(await printedIn(bare)).toBe('');
});
