/** Runs our kubectl as a separate process, against the simulated API server over HTTP. */
// @module-tag slow
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { findFreePort } from '@one-pod/simulator/internal/tests/free-port.ts';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import { type ListeningServer, listen } from '../../../src/runtime/bridge/http.ts';
import { serveListener } from '../webcontainer/standin/servers.ts';

const command = resolve(import.meta.dirname, '../../../src/runtime/bridge/kubectl.ts');
let server: ListeningServer;

beforeAll(async () => {
  server = await listen(new Cluster({ nodes: 2 }), { port: 0 });
});
afterAll(() => server.close());

interface Result {
  exitCode: number;
  stdout: string;
  stderr: string;
}

function kubectl(words: readonly string[], environment: Record<string, string> = {}): Promise<Result> {
  return new Promise((resolve) => {
    execFile(
      process.execPath,
      [command, ...words],
      { env: { ...process.env, KUBERNETES_MASTER: server.url, ...environment }, encoding: 'utf8' },
      (error, stdout, stderr) => resolve({ exitCode: Number(error?.code ?? 0), stdout, stderr }),
    );
  });
}

const kubectlLine = (text: string, environment?: Record<string, string>) =>
  kubectl(text.split(' '), environment);

describe('kubectl over HTTP', () => {
  test("run, wait, get, edit and delete work through a Pod's whole life", async () => {
    expect(await kubectlLine('run nginx --image nginx')).toEqual({
      exitCode: 0,
      stdout: 'pod/nginx created\n',
      stderr: '',
    });
    expect(await kubectlLine('wait --for=condition=Ready pod/nginx')).toMatchObject({
      stdout: 'pod/nginx condition met\n',
    });
    const { stdout } = await kubectlLine('get pods');
    expect(stdout).toMatch(/^NAME +READY +STATUS +RESTARTS +AGE\nnginx +1\/1 +Running +0 +\d+s\n$/);
    expect((await kubectlLine('get pod nginx -o jsonpath={.spec.nodeName}')).stdout).toMatch(/^node-\d$/);
    const edited = await kubectlLine('edit pod nginx --output-patch', {
      KUBE_EDITOR: 'sed -i s/run:.nginx/run:\\ web/',
    });
    expect(edited).toEqual({
      exitCode: 0,
      stdout: 'Patch: {"metadata":{"labels":{"run":"web"}}}\npod/nginx edited\n',
      stderr: '',
    });
    expect(await kubectlLine('delete pod nginx --now')).toMatchObject({
      exitCode: 0,
      stdout: 'pod "nginx" deleted from default namespace\n',
    });
    expect(await kubectlLine('get pods')).toEqual({
      exitCode: 0,
      stdout: '',
      stderr: 'No resources found in default namespace.\n',
    });
  });

  test.each([
    ['get pod absent', 'Error from server (NotFound): pods "absent" not found\n'],
    ['run Nginx --image nginx', 'The Pod "Nginx" is invalid: \n'],
    ['run nginx', 'error: required flag(s) "image" not set\n'],
    ['fly', 'error: unknown command "fly" for "kubectl"\n'],
  ])('kubectl %s prints an error on stderr, and exits with 1', async (words, why) => {
    const { exitCode, stdout, stderr } = await kubectlLine(words);
    expect({ exitCode, stdout }).toEqual({ exitCode: 1, stdout: '' });
    expect(stderr.startsWith(why), stderr).toBe(true);
  });

  test('get -w prints each change as it comes, until the process is interrupted', async () => {
    const environment = { ...process.env, KUBERNETES_MASTER: server.url };
    await kubectlLine('run before --image nginx');
    const watching = spawn(process.execPath, [command, 'get', 'pods', '-w', '--no-headers'], {
      env: environment,
    });
    let seen = '';
    watching.stdout.on('data', (part: Buffer) => {
      seen += part;
    });
    const exit = once(watching, 'exit');
    await expect.poll(() => seen).toContain('before'); // The watch has started.
    await kubectlLine('run watched --image nginx');
    await expect.poll(() => seen).toMatch(/watched +0\/1 +Pending(?:.|\n)*watched +1\/1 +Running/);
    expect(watching.exitCode).toBeNull();
    watching.kill('SIGINT');
    expect(await exit).toEqual([null, 'SIGINT']);
    await kubectlLine('delete pod before watched --now');
  });

  describe('with a running Pod', () => {
    const started: ChildProcess[] = [];
    /** Starts kubectl in the background. `isTerminal` makes its stdin look like a terminal. */
    function start(words: string, isTerminal = false) {
      const asTerminal = 'data:text/javascript,Object.assign(process.stdin,{isTTY:true,setRawMode(){}})';
      const child = spawn(
        process.execPath,
        [...(isTerminal ? ['--import', asTerminal] : []), command, ...words.split(' ')],
        { env: { ...process.env, KUBERNETES_MASTER: server.url } },
      );
      started.push(child);
      let screen = '';
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (part) => (screen += part));
      const waitForOutput = async (pattern: RegExp) => {
        await expect.poll(() => screen).toMatch(pattern);
      };
      return { stdin: child.stdin, waitForOutput, exitCode: once(child, 'close').then(([code]) => code) };
    }
    beforeAll(async () => {
      await kubectlLine('run web --image nginx');
      await kubectlLine('wait --for=condition=Ready pod/web');
    });
    afterAll(() => {
      for (const child of started) child.kill();
    });

    test("exec separates stdout from stderr, and exits with the command's code", async () => {
      expect(await kubectl(['exec', 'web', '--', 'sh', '-c', 'hostname; echo no >&2; exit 3'])).toEqual({
        stdout: 'web\n',
        stderr: 'no\ncommand terminated with exit code 3\n',
        exitCode: 3,
      });
    });

    test.each(['exec -it web -- sh', 'run shell -it --image busybox'])(
      '%s echoes typed input and prints its output',
      async (words) => {
        const { stdin, waitForOutput, exitCode } = start(words, true);
        await waitForOutput(/# $/);
        stdin.write('echo $((6 * 7))\r');
        await waitForOutput(/# echo \$\(\(6 \* 7\)\)\r\n42\r\n/);
        stdin.write('exit\r');
        expect(await exitCode).toBe(0);
      },
    );

    test('run -i --rm attaches, forwards piped input, and deletes the Pod', async () => {
      const { stdin, waitForOutput, exitCode } = start(
        'run once -i --rm --restart=Never --image busybox -- rev',
      );
      stdin.end('abc\n');
      await waitForOutput(/cba\npod "once" deleted/);
      expect(await exitCode).toBe(0);
    });

    test('cp copies a folder into a Pod and back', async () => {
      const folder = mkdtempSync(join(tmpdir(), 'one-pod-kubectl-'));
      mkdirSync(join(folder, 'site/de'), { recursive: true });
      writeFileSync(join(folder, 'site/de/index.html'), 'Grüße\n');
      expect(await kubectlLine(`cp ${folder}/site web:/tmp/site`)).toMatchObject({ exitCode: 0 });
      expect(await kubectlLine(`cp web:/tmp/site ${folder}/back`)).toMatchObject({ exitCode: 0 });
      expect(readFileSync(join(folder, 'back/de/index.html'), 'utf8')).toBe('Grüße\n');
      rmSync(folder, { recursive: true });
    });

    test('port-forward forwards a request to nginx, and logs -f shows the request', async () => {
      const log = start('logs -f web');
      const port = await findFreePort('127.0.0.1');
      await start(`port-forward web ${port}:80`).waitForOutput(/Forwarding from 127.0.0.1/);
      const page = () => fetch(`http://127.0.0.1:${port}/`).then((response) => response.text());
      expect(await page()).toContain('Welcome to nginx!');
      await log.waitForOutput(/"GET \/ HTTP\/1.1" 200/);
    });

    test('logs -f ends when the container does', async () => {
      await kubectlLine('run brief --image nginx');
      await kubectlLine('wait --for=condition=Ready pod/brief');
      const { waitForOutput, exitCode } = start('logs -f brief');
      await waitForOutput(/start worker process/);
      await kubectlLine('delete pod brief');
      expect(await exitCode).toBe(0);
    });

    test('port-forward exits with 1 if nothing listens on the Pod’s port', async () => {
      const port = await findFreePort('127.0.0.1');
      const { waitForOutput, exitCode } = start(`port-forward web ${port}:81`);
      await waitForOutput(/Forwarding from/);
      await expect(fetch(`http://127.0.0.1:${port}/`)).rejects.toThrow();
      await waitForOutput(/connection refused.*\nerror: lost connection to pod/);
      expect(await exitCode).toBe(1);
    });

    test('proxy serves the API', async () => {
      const port = await findFreePort('127.0.0.1');
      await start(`proxy --port ${port}`).waitForOutput(/Starting to serve/);
      const pod = () => fetch(`http://127.0.0.1:${port}/api/v1/namespaces/default/pods/web`);
      expect(await (await pod()).json()).toMatchObject({ metadata: { name: 'web' } });
      const watch = await fetch(`http://127.0.0.1:${port}/api/v1/namespaces/default/pods?watch=true`);
      const lines = watch.body?.pipeThrough(new TextDecoderStream()).getReader();
      expect((await lines?.read())?.value).toMatch(/^\{"type":"ADDED"/);
      await lines?.cancel();
      expect((await pod()).status).toBe(200);
    });
  });

  test('create -f reads a manifest from a file or stdin, and fails for a missing file', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'one-pod-kubectl-'));
    const file = join(folder, 'colors.yaml');
    const map = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
    writeFileSync(file, map('from-a-file'));
    expect(await kubectlLine(`create -f ${file}`)).toMatchObject({
      stdout: 'configmap/from-a-file created\n',
    });
    const child = spawn(process.execPath, [command, 'create', '-f', '-'], {
      env: { ...process.env, KUBERNETES_MASTER: server.url },
    });
    child.stdin.end(map('from-stdin'));
    expect(await text(child.stdout)).toBe('configmap/from-stdin created\n');
    writeFileSync(file, Buffer.from(`\ufeff${map('from-windows').replaceAll('\n', '\r\n')}`, 'utf16le'));
    expect(await kubectlLine(`create -f ${file}`)).toMatchObject({
      stdout: 'configmap/from-windows created\n',
    });
    const { exitCode, stderr } = await kubectlLine('create -f absent.yaml');
    expect(exitCode).toBe(1);
    expect(stderr).toContain('absent.yaml');
    rmSync(folder, { recursive: true });
  });

  test("flags after -- aren't parsed as kubectl's flags", async () => {
    expect(await kubectlLine('run reloading --image nginx -- nginx -s reload')).toEqual({
      stdout: 'pod/reloading created\n',
      stderr: '',
      exitCode: 0,
    });
  });

  test('an argument with spaces and shell characters is passed on unchanged', async () => {
    const { stderr } = await kubectl(['get', 'pods', '-l', "it's $HOME; ok"]);
    expect(stderr).toContain("it's $HOME; ok");
  });

  test.each([['--server', 'SERVER'], ['-s', 'SERVER'], ['--server=SERVER']])(
    '%s %s overrides the server in KUBERNETES_MASTER',
    async (...flag) => {
      const words = flag.map((word) => word.replace('SERVER', server.url.replace('http://', '')));
      const elsewhere = await serveListener();
      const environment = { KUBERNETES_MASTER: elsewhere.origin };
      expect(await kubectl(['get', 'nodes', '-o', 'name', ...words], environment)).toEqual({
        exitCode: 0,
        stdout: 'node/control-plane\nnode/node-1\nnode/node-2\n',
        stderr: '',
      });
      expect(elsewhere.hits).toEqual([]);
      await elsewhere.close();
    },
  );

  test("a refused connection prints the real kubectl's message, and exits with 1", async () => {
    const refused = new URL('refused-connections.ts', import.meta.url);
    expect(await kubectlLine('get pods', { NODE_OPTIONS: `--import ${refused}` })).toEqual({
      exitCode: 1,
      stdout: '',
      stderr: `The connection to the server ${server.url.replace('http://', '')} was refused - did you specify the right host or port?\n`,
    });
  });

  test('an HTTPS address is rejected with an explanation', async () => {
    const address = server.url.replace('http:', 'https:');
    const { exitCode, stderr } = await kubectlLine(`get pods --server ${address}`);
    expect(exitCode).toBe(1);
    expect(stderr).toContain(
      `error: this kubectl can't connect to ${address}. Use an address like http://HOST:PORT.\n`,
    );
  });
});
