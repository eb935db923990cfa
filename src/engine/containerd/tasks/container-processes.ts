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
import { onTerminal } from '../../linux/pseudo-terminal.ts';
import { SIGINT, SIGTERM } from '../../linux/signals.ts';
import { nothing } from '../../linux/streams.ts';
import type { OciSpec } from '../../runc/oci-spec.ts';
import { STEP } from '../../sim/step.ts';
import { micros, millis } from '../../sim/time.ts';
import { execute, locate } from '../../userland/execute.ts';
import { NotExecutable } from '../../userland/program.ts';
import { writtenBy } from '../images/image-layers.ts';
import { mayHave } from '../images/image-programs.ts';
import { originalOf } from '../images/registry.ts';
import { cgroupOf, kernelOf, namespacesOf, ownerOfNamespace, runningOn, sandboxOf } from '../node/kernel.ts';
import { runNodeProcesses } from '../node/node-processes.ts';
import { podNetwork } from '../node/pod-network.ts';
import { isStopped } from '../node/units.ts';
import { exitContainer, pauseEnded } from './container-exit.ts';
import { ContainerLog } from './container-log.ts';
import { healthyApp, runAsHealthy } from './healthy-stand-in.ts';
import { rootFilesystem } from './root-filesystem.ts';
import { IDLE_BYTES, type Node, type Sandbox, type Task, tasksIn } from './task.ts';

/** Even a command that exits at once takes this long, so the kubelet sees its container running, as recorded. */
const LIFE_MICROS_MIN = millis(40);
const PAUSE_BYTES = 212_992;

/** Starts a container's program, if it doesn't run yet. When it ends, so does the container. */
export function runProgram(node: Node, task: Task): ProcessGroup {
  if (task.processes) return task.processes;
  const { sim } = node;
  const group = (task.processes = processGroup(node, task, (task.files ??= rootFilesystem(node, task))));
  group.app = healthyApp(node, task);
  task.writtenBytes = () => bytesIn(writtenBy(task));
  let inFiles = 0;
  group.files.charge = (bytes) => {
    inFiles += bytes;
    group.cgroup.charge(bytes);
  };
  const log = (task.log = new ContainerLog(node, task, () => group.now));
  const { stdin, tty = false } = task.config;
  if (stdin) {
    const input = new ClientInput();
    if (tty) input.echo = (text) => log.write('stdout', text);
    group.terminal = { input, line: () => (tty ? log.line : '') };
  }
  const output = group.shared(log.output('stdout'), 0);
  const init = new LinuxProcess(group, {
    ...surroundings(task.spec),
    hostPid: node.runc.pid(task.id),
    input: group.terminal?.input ?? nothing,
    output,
    errors: group.shared(log.output('stderr'), 1),
    // Without `stdin`, a program that reads from its terminal waits forever.
    ...(tty && onTerminal(group.files.root, group.terminal?.input ?? new ClientInput(), output)),
  });
  init.allocate(IDLE_BYTES);
  group.catchingUp = task.startedAt;
  sim.spawn(`${node.name} program ${task.id.slice(0, 12)}`, async () => {
    const exitCode = await runToEnd(init);
    group.killAll();
    init.terminal?.close();
    if (inFiles >= 1_048_576)
      init.notSimulated(
        'the memory of files in a tmpfs once their container has ended',
        "On a real node, they count toward the Pod's limit until they're deleted.",
      );
    group.cgroup.charge(-inFiles);
    log.end();
    group.exitCode = exitCode;
    for (const listener of group.whenOver) listener(exitCode);
    if (group.cgroup.oomKills > 0) task.reason = 'OOMKilled';
    // While containerd is stopped, nobody takes note of the end.
    if (!task.stopping && !isStopped(node, 'containerd')) await exitContainer(node, task, exitCode);
  });
  return group;
}

/** Starts pause, which waits for a signal. The Pod's containers join its namespaces. */
function runPause(node: Node, sandbox: Sandbox): ProcessGroup {
  if (sandbox.processes) return sandbox.processes;
  const files = new MountNamespace(node.sim, directory(), true);
  const group = (sandbox.processes = processGroup(node, sandbox, files));
  if (sandbox.state !== 'SANDBOX_READY') return group;
  const pause = new LinuxProcess(group, {
    ...surroundings(sandbox.spec),
    hostPid: node.runc.pid(sandbox.id),
  });
  pause.allocate(PAUSE_BYTES);
  node.sim.spawn(`${node.name} pause ${sandbox.id.slice(0, 12)}`, async () => {
    const exitCode = await pause.run(() => pause.waitForSignal([SIGINT, SIGTERM]));
    await node.sim.inStep(STEP.runPodSandbox, () => pauseEnded(node, sandbox, exitCode));
  });
  return group;
}

/** The processes of a container, or pause. */
export const processesOf = (node: Node, owner: Sandbox | Task): ProcessGroup =>
  'sandbox' in owner ? runProgram(node, owner) : runPause(node, owner);

/** Runs a process that runc has started. Returns its exit code. */
export async function runToEnd(process: LinuxProcess): Promise<number> {
  const { group, sim } = process;
  const began = group.now;
  const timeLeft = () => micros(Math.max(0, began + LIFE_MICROS_MIN - group.now));
  const exitCode = await process.runAlone(async () => {
    const status = await runAsHealthy(process, () => executeOrComplain(process));
    if (process === group.main) await process.sleep(timeLeft());
    return status;
  });
  // Another process is done by now, even if it has made the container end, as `nginx -s quit` does.
  if (process !== group.main) await sim.sleep(timeLeft());
  return exitCode;
}

/** runc's last act is execve. If that fails, runc's message is the container's whole log. */
async function executeOrComplain(process: LinuxProcess): Promise<number> {
  const { name, argv, environment, files } = process;
  const path = locate(process, name);
  const complain = ({ message }: Errno): Promise<number> =>
    process.fail(`exec ${name.includes('/') ? name : (path ?? name)}: ${message.toLowerCase()}`, 255);
  const variables = [...environment].map((pair) => pair.join('='));
  const code = execveError(path ? files.find(path).node : undefined, [...argv, ...variables]);
  if (code) return complain(new Errno(code));
  try {
    return await execute(process);
  } catch (error) {
    if (!(error instanceof NotExecutable)) throw error;
    return complain(error);
  }
}

/** Starts the deferred servers in a sandbox, so that they can be reached. */
export function runPrograms(node: Node, sandbox: Sandbox): void {
  for (const task of tasksIn(node, sandbox)) if (task.state === 'CONTAINER_RUNNING') runProgram(node, task);
}

/** Runs everything on the node, for a process that can see all of it. */
export function runEverything(node: Node): void {
  for (const owner of runningOn(node)) processesOf(node, owner);
  runNodeProcesses(node, runPrograms);
}

/** The command, environment, directory and user that a process gets from config.json. */
export function surroundings({ process, linux }: OciSpec): ProcessOptions {
  const { uid, gid, additionalGids } = process.user;
  const user: User = {
    uid,
    gid,
    groups: additionalGids,
    // execve takes them from anyone but root, because Kubernetes doesn't set ambient capabilities.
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
  if (!environment.has('HOME')) environment.set('HOME', uid === 0 ? '/root' : '/');
  return { argv: process.args, environment, cwd: process.cwd, user };
}

function processGroup(node: Node, owner: Sandbox | Task, files: MountNamespace): ProcessGroup {
  const { spec } = owner;
  const kernel = kernelOf(node);
  /** The node's namespace or another container's. Undefined if the spec asks for a new one. */
  const joined = (wanted: 'pid' | 'uts'): Pick<ProcessGroup, 'pids' | 'uts'> | undefined => {
    const asked = spec.linux.namespaces.find(({ type }) => type === wanted);
    if (!asked) return kernel;
    return asked.path ? processesOf(node, ownerOfNamespace(node, sandboxOf(owner), asked.path)) : undefined;
  };
  const now = () => owner.processes?.now ?? node.sim.now;
  return new ProcessGroup({
    sim: node.sim,
    files,
    network: podNetwork(node, sandboxOf(owner), files, runPrograms, now),
    uts: joined('uts')?.uts ?? { hostname: spec.hostname ?? '' },
    pids: joined('pid')?.pids ?? new PidNamespace(kernel.pids),
    image: originalOf(owner.image.reference),
    mayHave: (program) => mayHave(owner.image, program),
    execute,
    cgroup: cgroupOf(node, owner),
    namespaces: namespacesOf(node, owner),
    oomScoreAdj: spec.process.oomScoreAdj,
    kernelLog: kernel.kernelLog,
    nodeName: kernel.nodeName,
  });
}
