#!/usr/bin/env node
/**
 * Runs the engine's kubectl as a Node.js command that connects over HTTP. Like a real kubectl without a
 * kubeconfig, it uses `--server`, then KUBERNETES_MASTER, then http://localhost:8080.
 * Source: k8s.io/client-go/tools/clientcmd/client_config.go, `getDefaultServer`.
 */
import { randomInt } from 'node:crypto';
import { basename } from 'node:path';
import type { ApiRequest } from '@one-pod/simulator/api/client/client.ts';
import type { ProcessStream } from '@one-pod/simulator/api/client/pod-streams.ts';
import {
  kubeconfig as administrator,
  type Kubeconfig,
} from '@one-pod/simulator/internal/kubectl/clientcmd/kubeconfig.ts';
import { Flags } from '@one-pod/simulator/internal/kubectl/command-line/flags.ts';
import { globalFlags } from '@one-pod/simulator/internal/kubectl/command-line/global-flags.ts';
import { parseInvocation } from '@one-pod/simulator/internal/kubectl/command-line/invocation.ts';
import { shellQuoted } from '@one-pod/simulator/internal/kubectl/command-line/shell-words.ts';
import { CommandError } from '@one-pod/simulator/internal/kubectl/errors/errors.ts';
import { kubectl } from '@one-pod/simulator/internal/kubectl/kubectl.ts';
import { accept } from '@one-pod/simulator/internal/kubectl/rest/media-types.ts';
import { parseServer } from '@one-pod/simulator/internal/kubectl/rest/server-url.ts';
import type { KubectlEnvironment } from '@one-pod/simulator/internal/kubectl/session.ts';
import type { Terminal } from '@one-pod/simulator/internal/kubectl/terminal/terminal.ts';
import { runInShell } from '@one-pod/simulator/internal/workstation/shell.ts';
import { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { micros } from '@one-pod/simulator/sim/time.ts';
import { Trace } from '@one-pod/simulator/trace/trace.ts';
import { HttpTransport } from './http-transport.ts';
import { type ParsedKubectlCommand, readCommandInput, writeOutput } from './local-files.ts';
import { openLocalPorts } from './local-servers.ts';
import { toolNames } from './tool-names.ts';
import { runTool } from './tools.ts';
import { wallClock } from './wall-clock.ts';

const DEFAULT_SERVER = 'http://localhost:8080';

/**
 * Parses the command and its flags. An invalid line yields no flags, and kubectl reports the error when it
 * runs.
 */
async function parseCommand(words: readonly string[]): Promise<ParsedKubectlCommand> {
  try {
    return await parseInvocation(words, {}, { load: (importModule) => importModule() });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
  }
  return { command: 'kubectl', flags: new Flags(globalFlags) };
}

/**
 * Returns the environment variables that name the editor for `kubectl edit`. It runs in the engine's shell.
 */
const editors = (): Record<string, string> =>
  Object.fromEntries(['KUBE_EDITOR', 'EDITOR'].map((name) => [name, process.env[name] ?? '']));

/** Adapts a request to the HTTP transport: replaces protobuf with JSON, and drops any upgrade to SPDY. */
function toJsonRequest({ bodyBytes, headers: all = {}, ...request }: ApiRequest): ApiRequest {
  const { upgrade, connection: _connection, ...headers }: Record<string, string> = all;
  if (upgrade === 'websocket') headers.upgrade = upgrade;
  if (headers.accept === accept.protobuf) headers.accept = accept.json;
  if (bodyBytes) headers['content-type'] = accept.json;
  return { ...request, headers };
}

/**
 * Forwards stdin to the container. With a TTY, it gets every key, even Ctrl-C. Returns a function that stops
 * this.
 */
function forwardStdin(stream: ProcessStream, tty: boolean): () => void {
  const { stdin } = process;
  if (tty) stdin.setRawMode(true);
  stdin.setEncoding('utf8').on('data', stream.write).once('end', stream.endInput);
  return () => {
    if (tty) stdin.setRawMode(false);
    stdin.destroy();
  };
}

/** Runs kubectl, prints its output, and returns its exit code. */
async function main(words: readonly string[]): Promise<number> {
  // Start the clock at the start of this process, so that kubectl's simulated startup time has already
  // passed.
  const sim = new Simulation({
    seed: randomInt(2 ** 31),
    clock: wallClock(micros(0), 0),
  });
  const command = await parseCommand(words);
  const server = command.flags.get('server') || (process.env.KUBERNETES_MASTER ?? DEFAULT_SERVER);
  const kubeconfig: Kubeconfig = {
    path: '',
    context: '',
    cluster: '',
    server,
    user: '',
    namespace: 'default',
    certificate: administrator.certificate,
  };
  const options = await readCommandInput(command);
  const isTyped = command.flags.on('stdin') && options.stdin === undefined;
  const shown = { stdout: 0, stderr: 0 };
  const show = (stdout: string, stderr: string, errorsLast = false): void => {
    if (!errorsLast) process.stderr.write(stderr);
    process.stdout.write(stdout);
    if (errorsLast) process.stderr.write(stderr);
    shown.stdout += stdout.length;
    shown.stderr += stderr.length;
  };
  // `pace` never interrupts the command, because Ctrl-C ends the whole process.
  const terminal: Terminal = {
    types: true,
    async pace({ stdout, stderr }) {
      show(stdout, stderr);
      return 'go on';
    },
  };
  let transport: HttpTransport | undefined;
  let stopTyping: (() => void) | undefined;
  try {
    const {
      screen,
      stdout,
      stderr,
      exitCode,
      files = {},
    } = await sim.call('kubectl', () => {
      const environment: KubectlEnvironment = {
        ...options,
        env: editors(),
        terminal,
        isProcess: true,
        sim,
        trace: new Trace(sim),
        kubeconfig,
        shell: (line) => runInShell(line, environment),
        connect: async () => {
          const http = (transport ??= new HttpTransport(sim, parseServer(server).origin));
          return {
            async roundTrip(request) {
              const response = await http.roundTrip(toJsonRequest(request));
              if (response.status === 101 && request.query?.['stdin'] && isTyped)
                stopTyping = forwardStdin(response.body as ProcessStream, request.query['tty'] === 'true');
              return response;
            },
            watch: (request) => http.watch(toJsonRequest(request)),
          };
        },
      };
      return kubectl(`kubectl ${words.map(shellQuoted).join(' ')}`, environment);
    });
    stopTyping?.();
    writeOutput(command, files);
    await openLocalPorts(sim, (why) => {
      process.stderr.write(`${why && `${why}\n`}error: lost connection to pod\n`);
      process.exit(1);
    });
    show(stdout.slice(shown.stdout), stderr.slice(shown.stderr), screen === undefined);
    return exitCode;
  } catch (error) {
    // Report system errors, such as an unwritable file or a taken port, without a stack trace.
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    process.stderr.write(`error: ${error.message}\n`);
    return process.exit(1);
  } finally {
    transport?.close();
  }
}

// Like BusyBox, this script is also the Lab's grep and its other tools, because it already has their code.
const [, script = '', ...args] = process.argv;
const name = basename(script);
process.exitCode = await (toolNames.includes(name) ? runTool(name, args) : main(args));
// Flush and exit explicitly, because a tool can finish while its stdin is still open.
if (toolNames.includes(name)) process.stdout.write('', () => process.exit());
