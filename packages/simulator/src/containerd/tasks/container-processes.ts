/**
 * Runs the processes in containers. A container's command usually starts with the container. An idle server
 * starts later, when something first uses it (deferred-program.ts), and then catches up.
 */
import { ClientInput } from '../../linux/client-input.ts';
import type { User } from '../../linux/credentials.ts';
import { Errno } from '../../linux/errno.ts';
import { execveError } from '../../linux/execve.ts';
import { bytesIn, directory } from '../../linux/files.ts';
import { MountNamespace } from '../../linux/mounts.ts';
import { LinuxProcess, PidNamespace, ProcessGroup, type ProcessOptions } from '../../linux/process.ts';
import { openTerminal } from '../../linux/pseudo-terminal.ts';
import { SIGINT, SIGTERM } from '../../linux/signals.ts';
import { emptyInput } from '../../linux/streams.ts';
import type { OciSpec } from '../../runc/oci-spec.ts';
import { STEP } from '../../sim/step.ts';
import { micros, millis } from '../../sim/time.ts';
import { execute, findExecutable } from '../../userland/execute.ts';
import { NotExecutable } from '../../userland/program.ts';
import { findAccount } from '../../userland/user-names.ts';
import { writableLayerOf } from '../images/image-layers.ts';
import { mayHaveProgram, usesMusl } from '../images/image-programs.ts';
import { originalOf } from '../images/registry.ts';
import { cgroupOf, kernelOf, namespacesOf, ownerOfNamespace, runningOn, sandboxOf } from '../node/kernel.ts';
import { runNodeProcesses } from '../node/node-processes.ts';
import { createPodNetwork } from '../node/pod-network.ts';
import { isStopped } from '../node/units.ts';
import { exitContainer, handlePauseExit } from './container-exit.ts';
import { ContainerLog } from './container-log.ts';
import { healthyApp, runAsHealthy } from './healthy-stand-in.ts';
import { buildRootFilesystem } from './root-filesystem.ts';
import { IDLE_BYTES, type Node, type Sandbox, type Task, tasksIn } from './task.ts';

/**
 * The minimum lifetime of a command. As on a real node, the kubelet then sees even a short command running.
 */
const LIFE_MICROS_MIN = millis(40);
const PAUSE_BYTES = 212_992;

/** Starts a container's program, if it doesn't run yet. When it ends, so does the container. */
export function runProgram(node: Node, task: Task): ProcessGroup {
  if (task.processes) return task.processes;
  const { sim } = node;
  const group = (task.processes = createProcessGroup(
    node,
    task,
    (task.files ??= buildRootFilesystem(node, task)),
  ));
  group.app = healthyApp(node, task);
  task.writtenBytes = () => bytesIn(writableLayerOf(task));
  let tmpfsBytes = 0;
  group.files.charge = (bytes) => {
    tmpfsBytes += bytes;
    group.cgroup.charge(bytes);
  };
  const log = (task.log = new ContainerLog(node, task, () => group.now));
  const { stdin, tty = false } = task.config;
  if (stdin) {
    const input = new ClientInput();
    if (tty) input.echo = (text) => log.write('stdout', text);
    group.terminal = { input, line: () => (tty ? log.line : '') };
  }
  const output = group.teeToListeners(log.output('stdout'), 0);
  const init = new LinuxProcess(group, {
    ...processOptionsOf(task.spec, group.files),
    hostPid: node.runc.pid(task.id),
    input: group.terminal?.input ?? emptyInput,
    output,
    errors: group.teeToListeners(log.output('stderr'), 1),
    // Without `stdin`, a program that reads from its terminal waits forever.
    ...(tty && openTerminal(group.files.root, group.terminal?.input ?? new ClientInput(), output)),
  });
  init.allocate(IDLE_BYTES);
  group.catchingUp = task.startedAt;
  sim.spawn(`${node.name} program ${task.id.slice(0, 12)}`, async () => {
    const exitCode = await runToEnd(init);
    group.killAll();
    init.terminal?.close();
    if (tmpfsBytes >= 1_048_576)
      init.notSimulated(
        'the memory of files in a tmpfs once their container has ended',
        "On a real node, they count toward the Pod's limit until they're deleted.",
      );
    group.cgroup.charge(-tmpfsBytes);
    log.end();
    group.exitCode = exitCode;
    for (const listener of group.exitListeners) listener(exitCode);
    if (group.cgroup.oomKills > 0) task.reason = 'OOMKilled';
    // If containerd is stopped, it doesn't notice the exit until it restarts.
    if (!task.stopping && !isStopped(node, 'containerd')) await exitContainer(node, task, exitCode);
  });
  return group;
}

/**
 * Starts a sandbox's `pause` process, which idles until a signal. The Pod's containers join its namespaces.
 */
function runPause(node: Node, sandbox: Sandbox): ProcessGroup {
  if (sandbox.processes) return sandbox.processes;
  const files = new MountNamespace(node.sim, directory(), true);
  const group = (sandbox.processes = createProcessGroup(node, sandbox, files));
  if (sandbox.state !== 'SANDBOX_READY') return group;
  const pause = new LinuxProcess(group, {
    ...processOptionsOf(sandbox.spec, files),
    hostPid: node.runc.pid(sandbox.id),
  });
  pause.allocate(PAUSE_BYTES);
  node.sim.spawn(`${node.name} pause ${sandbox.id.slice(0, 12)}`, async () => {
    const exitCode = await pause.run(() => pause.waitForSignal([SIGINT, SIGTERM]));
    await node.sim.inStep(STEP.runPodSandbox, () => handlePauseExit(node, sandbox, exitCode));
  });
  return group;
}

/** Returns the processes of a container or a sandbox, and starts them if necessary. */
export const processesOf = (node: Node, owner: Sandbox | Task): ProcessGroup =>
  'sandbox' in owner ? runProgram(node, owner) : runPause(node, owner);

/** Runs a process that runc has started. Returns its exit code. */
export async function runToEnd(process: LinuxProcess): Promise<number> {
  const { group, sim } = process;
  const began = group.now;
  const timeLeft = () => micros(Math.max(0, began + LIFE_MICROS_MIN - group.now));
  const exitCode = await process.runDetached(async () => {
    const status = await runAsHealthy(process, () => execveOrReport(process));
    if (process === group.main) await process.sleep(timeLeft());
    return status;
  });
  // For an exec'd process, wait out the minimum lifetime after it exits. It then keeps its exit code even if
  // it stops the container, as `nginx -s quit` does.
  if (process !== group.main) await sim.sleep(timeLeft());
  return exitCode;
}

/**
 * Runs the command, like runc's final execve. If it can't be executed, prints runc's error and returns 255.
 */
async function execveOrReport(process: LinuxProcess): Promise<number> {
  const { name, argv, environment, files } = process;
  const path = findExecutable(process, name);
  const reportError = ({ message }: Errno): Promise<number> =>
    process.fail(`exec ${name.includes('/') ? name : (path ?? name)}: ${message.toLowerCase()}`, 255);
  const variables = [...environment].map((pair) => pair.join('='));
  const code = execveError(path ? files.find(path).node : undefined, [...argv, ...variables]);
  if (code) return reportError(new Errno(code));
  try {
    return await execute(process);
  } catch (error) {
    if (!(error instanceof NotExecutable)) throw error;
    return reportError(error);
  }
}

/** Starts the deferred servers in a sandbox, so that they can be reached. */
export function runPrograms(node: Node, sandbox: Sandbox): void {
  for (const task of tasksIn(node, sandbox)) if (task.state === 'CONTAINER_RUNNING') runProgram(node, task);
}

/**
 * Starts all of the node's lazily simulated processes. Needed before a node shell or `hostPID` container
 * runs.
 */
export function startAllProcesses(node: Node): void {
  for (const owner of runningOn(node)) processesOf(node, owner);
  runNodeProcesses(node, runPrograms);
}

/** The command, environment, directory and user that a process gets from config.json. */
export function processOptionsOf({ process, linux }: OciSpec, files: MountNamespace): ProcessOptions {
  const { uid, gid, additionalGids } = process.user;
  const user: User = {
    uid,
    gid,
    groups: additionalGids,
    // execve clears a non-root user's capabilities, because Kubernetes doesn't set ambient capabilities.
    capabilities: uid === 0 ? (process.capabilities.effective ?? []) : [],
    bounding: process.capabilities.bounding ?? [],
    noNewPrivileges: process.noNewPrivileges === true,
    hasAllDevices: linux.resources.devices?.some(({ allow, type }) => allow && !type) === true,
    ...(linux.seccomp && { seccomp: linux.seccomp }),
    ...(linux.uidMappings?.[0] && { hostId: linux.uidMappings[0].hostID }),
  };
  const environment = new Map(
    process.env.map((line) => line.split(/=(.*)/s).slice(0, 2) as [string, string]),
  );
  if (!environment.has('HOME')) environment.set('HOME', findAccount(files, 'passwd', uid)?.home || '/');
  return { argv: process.args, environment, cwd: process.cwd, user };
}

function createProcessGroup(node: Node, owner: Sandbox | Task, files: MountNamespace): ProcessGroup {
  const { spec } = owner;
  const kernel = kernelOf(node);
  /**
   * Returns the owner of a shared namespace: the node or another container. Undefined for a new namespace.
   */
  const findNamespaceOwner = (wanted: 'pid' | 'uts'): Pick<ProcessGroup, 'pids' | 'uts'> | undefined => {
    const requested = spec.linux.namespaces.find(({ type }) => type === wanted);
    if (!requested) return kernel;
    return requested.path
      ? processesOf(node, ownerOfNamespace(node, sandboxOf(owner), requested.path))
      : undefined;
  };
  const now = () => owner.processes?.now ?? node.sim.now;
  return new ProcessGroup({
    sim: node.sim,
    files,
    network: createPodNetwork(node, sandboxOf(owner), files, runPrograms, now, usesMusl(owner.image)),
    uts: findNamespaceOwner('uts')?.uts ?? { hostname: spec.hostname ?? '' },
    pids: findNamespaceOwner('pid')?.pids ?? new PidNamespace(kernel.pids),
    image: originalOf(owner.image.reference),
    mayHave: (program) => mayHaveProgram(owner.image, program),
    execute,
    cgroup: cgroupOf(node, owner),
    namespaces: namespacesOf(node, owner),
    oomScoreAdj: spec.process.oomScoreAdj,
    kernelLog: kernel.kernelLog,
    nodeName: kernel.nodeName,
  });
}
