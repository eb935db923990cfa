#!/usr/bin/env node
/**
 * `kubectl` as a command: the engine's own, whose connection is HTTP. Without `--server` it goes where the environment's
 * KUBERNETES_MASTER says, else to http://localhost:8080, as the real one does that has no kubeconfig.
 * Source: k8s.io/client-go/tools/clientcmd/client_config.go, `getDefaultServer`.
 */
import { randomInt } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { ApiRequest } from '../engine/api/client.ts';
import { CommandError } from '../engine/kubectl/errors.ts';
import { Flags } from '../engine/kubectl/flags.ts';
import { globalFlags } from '../engine/kubectl/global-flags.ts';
import { invocationOf } from '../engine/kubectl/invocation.ts';
import { kubeconfig as administrator, type Kubeconfig } from '../engine/kubectl/kubeconfig.ts';
import { kubectl } from '../engine/kubectl/kubectl.ts';
import { accept } from '../engine/kubectl/rest/media-types.ts';
import { parseServer } from '../engine/kubectl/rest/server-url.ts';
import type { KubectlEnvironment } from '../engine/kubectl/session.ts';
import { shellQuoted } from '../engine/kubectl/shell-words.ts';
import type { CommandOptions, Terminal } from '../engine/kubectl/terminal.ts';
import { Simulation } from '../engine/sim/simulation.ts';
import { micros } from '../engine/sim/time.ts';
import { Trace } from '../engine/trace/trace.ts';
import { runInShell } from '../engine/workstation/shell.ts';
import { decodedText } from './decoded-text.ts';
import { HttpTransport } from './http-transport.ts';
import { wallClock } from './wall-clock.ts';

const DEFAULT_SERVER = 'http://localhost:8080';

/** The flags as the command itself reads them. A line that's wrong has none, and the command says why. */
async function flagsOf(words: readonly string[]): Promise<Flags> {
  try {
    return (await invocationOf(words, {})).flags;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
  }
  return new Flags(globalFlags);
}

/** The values of the flags that name files. */
const filenames = (flags: Flags): string[] => [
  ...['filename', 'kustomize', 'from-env-file', 'patch-file'].flatMap((name) =>
    flags.all(name).flatMap((value) => value.split(',')),
  ),
  ...flags.all('from-file').map((value) => value.slice(value.indexOf('=') + 1)),
];

/** What a command reads, before it runs: a file that is not there is left out, and kubectl says so. */
async function read(names: readonly string[]): Promise<CommandOptions> {
  const files = names.flatMap((name) => {
    const stats = name === '-' ? undefined : statSync(name, { throwIfNoEntry: false });
    if (stats?.isDirectory())
      return readdirSync(name)
        .map((file) => join(name, file))
        .filter((path) => statSync(path).isFile());
    return stats?.isFile() ? name : [];
  });
  return {
    ...(names.includes('-') && { stdin: decodedText(await buffer(process.stdin)) }),
    files: Object.fromEntries(files.map((name) => [name, decodedText(readFileSync(name))])),
  };
}

/** The variables that name an editor for `kubectl edit`: a command of the engine's own shell. */
const editors = (): Record<string, string> =>
  Object.fromEntries(['KUBE_EDITOR', 'EDITOR'].map((name) => [name, process.env[name] ?? '']));

/** The HTTP transport speaks JSON and doesn't upgrade connections. The server takes JSON wherever it takes protobuf. */
function inJson({ bodyBytes, headers: all = {}, ...request }: ApiRequest): ApiRequest {
  const { upgrade: _upgrade, connection: _connection, ...headers }: Record<string, string> = all;
  if (headers.accept === accept.protobuf) headers.accept = accept.json;
  if (bodyBytes) headers['content-type'] = accept.json;
  return { ...request, headers };
}

/** Prints, and answers with the exit code. */
async function main(words: readonly string[]): Promise<number> {
  // The clock counts from the start of this process: what kubectl's own start takes has passed by then.
  const sim = new Simulation({
    seed: randomInt(2 ** 31),
    clock: wallClock(micros(0), 0),
  });
  const flags = await flagsOf(words);
  const server = flags.get('server') || (process.env.KUBERNETES_MASTER ?? DEFAULT_SERVER);
  const kubeconfig: Kubeconfig = {
    path: '',
    context: '',
    cluster: '',
    server,
    user: '',
    namespace: 'default',
    certificate: administrator.certificate,
  };
  const options = await read(filenames(flags));
  const shown = { stdout: 0, stderr: 0 };
  const show = (stdout: string, stderr: string): void => {
    process.stdout.write(stdout);
    process.stderr.write(stderr);
    shown.stdout += stdout.length;
    shown.stderr += stderr.length;
  };
  // Ctrl-C ends the process, as it ends any.
  const terminal: Terminal = {
    async pace({ stdout, stderr }) {
      show(stdout, stderr);
      return 'go on';
    },
  };
  let transport: HttpTransport | undefined;
  try {
    const {
      stdout,
      stderr,
      exitCode,
      files = {},
    } = await sim.call('kubectl', () => {
      const environment: KubectlEnvironment = {
        ...options,
        env: editors(),
        terminal,
        sim,
        trace: new Trace(sim),
        kubeconfig,
        shell: (line) => runInShell(line, environment),
        connect: async () => {
          const http = (transport = new HttpTransport(sim, parseServer(server).origin));
          return {
            roundTrip: (request) => http.roundTrip(inJson(request)),
            watch: (request) => http.watch(inJson(request)),
          };
        },
      };
      return kubectl(`kubectl ${words.map(shellQuoted).join(' ')}`, environment);
    });
    show(stdout.slice(shown.stdout), stderr.slice(shown.stderr));
    // What `kubectl edit` couldn't send.
    for (const [name, text] of Object.entries(files)) if (name.startsWith('/tmp/')) writeFileSync(name, text);
    return exitCode;
  } finally {
    transport?.close();
  }
}

process.exitCode = await main(process.argv.slice(2));
