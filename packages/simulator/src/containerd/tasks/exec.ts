/**
 * Runs another command in a container, or attaches to its main process. This file loads on first use.
 * Source: containerd 2.1, internal/cri/server/{container_exec,container_execsync,container_attach,streaming}.go.
 */

import { type OutputPiece, type ProcessStream, streamUrls } from '../../api/client/pod-streams.ts';
import { CriError, type CriRequest, type CriResponse } from '../../api/types/cri-v1.ts';
import { ClientInput } from '../../linux/client-input.ts';
import { type LogSummary, parseLogLines, summaryOf } from '../../linux/log-files.ts';
import { ConnectionError, type Listener, LOOPBACK, portForwardUrls } from '../../linux/network.ts';
import { LinuxProcess, type ProcessOptions } from '../../linux/process.ts';
import { openTerminal } from '../../linux/pseudo-terminal.ts';
import { asRemoteUser } from '../../linux/remote-changes.ts';
import { type Output, StringOutput } from '../../linux/streams.ts';
import { exec as runcExec } from '../../runc/rare-commands.ts';
import { Channel } from '../../sim/channel.ts';
import { formatDuration, type Micros, seconds } from '../../sim/time.ts';
import { acceptAt, addressOf, CONNECT_MICROS, checkVethPair } from '../node/pod-network.ts';
import { stackOf } from '../node/routing.ts';
import { isStopped } from '../node/units.ts';
import { bundleOf } from '../spec/oci-spec.ts';
import { logFileOf } from './container-log.ts';
import {
  processOptionsOf,
  runProgram,
  runPrograms,
  runToEnd,
  startAllProcesses,
} from './container-processes.ts';
import { lookPath } from './missing-program.ts';
import { identityOf, type Node, type Sandbox, type Task } from './task.ts';

type Descriptors = Pick<ProcessOptions, 'input' | 'output' | 'errors' | 'terminal' | 'isProbe'>;

/**
 * Runs a command in a container and returns its output. Rejects with a CriError if it can't start or times
 * out.
 */
export async function execSync(
  node: Node,
  task: Task,
  { cmd, timeout }: CriRequest<'ExecSync'>,
): Promise<CriResponse<'ExecSync'>> {
  const [output, errors] = [new StringOutput(), new StringOutput()];
  const process = await start(node, task, cmd, { output, errors, isProbe: true });
  const limit = seconds(Number(timeout ?? 0));
  let timedOut = false;
  const cancel = node.sim.after(limit, () => {
    timedOut = limit > 0;
    if (timedOut) process.signal(9); // SIGKILL
  });
  const exitCode = await runToEnd(process);
  cancel();
  if (timedOut) throw timeoutError(limit);
  return {
    ...(output.text && { stdout: output.text }),
    ...(errors.text && { stderr: errors.text }),
    ...(exitCode !== 0 && { exitCode }),
  };
}

export async function exec(
  node: Node,
  task: Task,
  { cmd, tty = false }: CriRequest<'Exec'>,
): Promise<CriResponse<'Exec'>> {
  checkRunning(task);
  return registerStream(streamUrls(node.sim), node, 'exec', async (stdin, hasMoreInput) => {
    const stream = new Connection(node, new ClientInput(), stdin, hasMoreInput);
    const { input, output } = stream.descriptors;
    const descriptors: Descriptors =
      tty && task.state === 'CONTAINER_RUNNING'
        ? openTerminal(runProgram(node, task).files.root, input, output)
        : stream.descriptors;
    let process: LinuxProcess;
    try {
      process = await start(node, task, cmd, descriptors);
    } catch (error) {
      descriptors.terminal?.close();
      if (!(error instanceof CriError)) throw error;
      // Report the error through the open stream. containerd and the kubelet each add the same prefix.
      stream.error = `${'Internal error occurred: '.repeat(2)}error executing command in container: ${error.message}`;
      stream.end(undefined);
      return stream;
    }
    process.user = asRemoteUser(node.sim, process.user);
    if (tty) process.environment.set('TERM', 'xterm');
    stream.close = () => process.signal(1); // SIGHUP
    const cause = node.emit('exec.started', { ...withLog(node, task), command: cmd });
    node.sim.spawn(`${node.name} exec ${cmd[0]}`, async () => {
      const exitCode = await runToEnd(process);
      process.terminal?.close();
      if (!isStopped(node, 'containerd'))
        node.emit('exec.finished', { ...withLog(node, task), exitCode }, { cause });
      stream.end(exitCode);
    });
    return stream;
  });
}

function withLog(node: Node, task: Task): ReturnType<typeof identityOf> & { log?: LogSummary } {
  const file = logFileOf(node, task);
  return { ...identityOf(task), ...(file && { log: summaryOf(parseLogLines(file.text)) }) };
}

export async function attach(node: Node, task: Task): Promise<CriResponse<'Attach'>> {
  checkRunning(task);
  return registerStream(streamUrls(node.sim), node, 'attach', async (stdin, hasMoreInput) => {
    const group = runProgram(node, task);
    const terminal = stdin || hasMoreInput ? group.terminal : undefined;
    const stream = new Connection(node, terminal?.input ?? new ClientInput(), stdin, hasMoreInput);
    const { output, errors } = stream.descriptors;
    // Repeat the shell's prompt. A real shell redraws it when the attaching client sends its terminal size.
    const line = terminal?.line();
    if (line) stream.output.send({ stream: 'stdout', text: line });
    const unsubscribe = group.listen(output, errors);
    stream.close = () => {
      unsubscribe();
      if (task.config.stdinOnce) stream.endInput();
      stream.end(0);
    };
    // Unlike exec, attach doesn't report how the program ended.
    group.exitListeners.push(() => stream.end(0));
    return stream;
  });
}

/**
 * Returns a URL for connecting to the sandbox's ports. Connections normally start inside the sandbox. With
 * `fromNode`, which probes use, they have to cross its veth pair.
 */
export function portForward(node: Node, sandbox: Sandbox): CriResponse<'PortForward'> {
  return registerStream(portForwardUrls(node.sim), node, 'portforward', async (port, fromNode) => {
    await node.sim.sleep(CONNECT_MICROS);
    try {
      return await connectInside(node, sandbox, port, fromNode);
    } catch (error) {
      if (error instanceof ConnectionError && !fromNode) error.message = forwardingError(sandbox, port);
      throw error;
    }
  });
}

/** Connects to a port in a sandbox's network namespace or, without a sandbox, in the node's own. */
export async function connectInside(
  node: Node,
  sandbox: Sandbox | undefined,
  port: number,
  fromNode: boolean,
): Promise<Listener> {
  if (sandbox && fromNode) checkVethPair(node, sandbox);
  // All Pods with `hostNetwork` share the node's ports.
  const sharers = sandbox?.network
    ? [sandbox]
    : [...node.sandboxes.values()].filter(({ network }) => !network);
  for (const each of sharers) runPrograms(node, each);
  // Let any server that was just started catch up and open its ports.
  await node.sim.settled();
  return acceptAt(stackOf(node, sandbox), fromNode ? addressOf(node, sandbox) : LOOPBACK, port);
}

const forwardingError = ({ id, network }: Sandbox, port: number): string =>
  `failed to execute portforward in network namespace "${network?.netns ?? 'host'}": failed to connect to localhost:${port} inside namespace "${id}", IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused IPv6 dial tcp6 [::1]:${port}: connect: connection refused `;

/** Registers a stream under a new URL of containerd's streaming server. The kubelet then connects to that URL. */
function registerStream<T>(
  urls: Map<string, T>,
  node: Node,
  action: string,
  connect: NoInfer<T>,
): { url: string } {
  const url = `http://127.0.0.1:41875/${action}/${node.random.hex(8)}`;
  urls.set(url, connect);
  return { url };
}

class Connection implements ProcessStream {
  readonly output: Channel<OutputPiece>;
  readonly descriptors: { readonly input: ClientInput; readonly output: Output; readonly errors: Output };
  exitCode: number | undefined;
  error: string | undefined;
  close: () => void = () => {};
  readonly reads: Channel<true>;

  constructor({ sim }: Node, input: ClientInput, stdin: string, hasMoreInput: boolean) {
    this.output = new Channel(sim, 'output of a process');
    this.reads = new Channel(sim, 'reads of a process');
    input.whenAwaited = () => this.reads.send(true);
    if (input.isAwaited) input.whenAwaited();
    const to = (stream: OutputPiece['stream']): Output => ({
      write: (text) => this.output.send({ stream, text }),
    });
    this.descriptors = { input, output: to('stdout'), errors: to('stderr') };
    if (stdin) input.append(stdin);
    if (!hasMoreInput) this.endInput();
  }

  write(text: string): void {
    this.descriptors.input.append(text);
  }

  endInput(): void {
    this.descriptors.input.endWriting();
  }

  end(exitCode: number | undefined): void {
    this.exitCode ??= exitCode;
    this.output.close();
    this.reads.close();
  }
}

function checkRunning({ state }: Task): void {
  if (state !== 'CONTAINER_RUNNING') throw new CriError('Unknown', `container is in ${state} state`);
}

async function start(
  node: Node,
  task: Task,
  cmd: readonly string[],
  descriptors: Descriptors,
): Promise<LinuxProcess> {
  checkRunning(task);
  const { runc, random } = node;
  const id = random.hex(64);
  const group = runProgram(node, task);
  await runcExec(runc, task.id, bundleOf(task.id), id);
  checkRunning(task);
  if (!group.pids.parent) startAllProcesses(node);
  const lookup = lookPath(group.files, task.spec, cmd[0] ?? '');
  if ('path' in lookup || (/not found|no such file/.test(lookup.error) && group.mayHave(cmd[0] ?? '')))
    return new LinuxProcess(group, {
      ...processOptionsOf(task.spec, group.files),
      argv: cmd,
      ...descriptors,
    });
  throw new CriError(
    'Unknown',
    `failed to exec in container: failed to start exec "${id}": OCI runtime exec failed: exec failed: unable to start container process: ${lookup.error}`,
  );
}

const timeoutError = (limit: Micros): CriError =>
  new CriError(
    'DeadlineExceeded',
    `failed to exec in container: timeout ${formatDuration(limit)} exceeded: context deadline exceeded`,
  );
