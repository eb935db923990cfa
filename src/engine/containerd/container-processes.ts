/**
 * What runs in containers. A container's program starts with it, or, if it's a server that nobody has looked at yet, the
 * first time that somebody does: then it goes through what it did since its start. Loads for the first one.
 */

import { ClientInput } from '../linux/client-input.ts';
import { diskOf } from '../linux/machine.ts';
import type { User } from '../linux/mounts.ts';
import { LinuxProcess, PidNamespace, ProcessGroup, type ProcessOptions } from '../linux/process.ts';
import { discard, nothing } from '../linux/streams.ts';
import type { OciSpec } from '../runc/oci-spec.ts';
import { micros, millis } from '../sim/time.ts';
import { execute } from '../userland/execute.ts';
import { NotExecutable } from '../userland/program.ts';
import { exitContainer } from './container-exit.ts';
import { ContainerLog } from './container-log.ts';
import { podNetwork } from './pod-network.ts';
import { cgroup, rootFilesystem } from './root-filesystem.ts';
import { type Node, nodeNameOf, type Sandbox, type Task } from './task.ts';

/** Also a program that has nothing to do takes this long. So the kubelet sees its container run once, as recorded. */
const LIFE_MICROS_MIN = millis(40);

/** Starts a container's program, if it doesn't run yet. When it ends, so does the container. */
export function runProgram(node: Node, task: Task): ProcessGroup {
  if (task.processes) return task.processes;
  const { sim } = node;
  const spec = task.spec as OciSpec;
  const group = (task.processes = processGroup(node, task, spec));
  if (spec.linux.namespaces.some(({ type, path }) => type === 'pid' && path) && group.processes.size === 0)
    showPause(group);
  const log = new ContainerLog(
    diskOf(sim, nodeNameOf(node)),
    `${task.logDirectory}/${task.config.logPath}`,
    () => group.now,
  );
  const { stdin, tty = false } = task.config;
  if (stdin) {
    const input = new ClientInput();
    if (tty) input.echo = (text) => log.write('stdout', text);
    group.terminal = { input, line: () => (tty ? log.line : '') };
  }
  const init = new LinuxProcess(group, {
    ...surroundings(spec),
    argv: spec.process.args,
    input: group.terminal?.input ?? nothing,
    tty,
    output: group.shared(log.output('stdout'), 0),
    errors: group.shared(log.output('stderr'), 1),
  });
  group.catchingUp = task.startedAt;
  sim.spawn(`${node.name} program ${task.id.slice(0, 12)}`, async () => {
    const exitCode = await runToEnd(init);
    group.killAll();
    log.end();
    group.exitCode = exitCode;
    for (const told of group.whenOver) told(exitCode);
    if (group.outOfMemory) task.reason = 'OOMKilled';
    if (!task.stopping) await exitContainer(node, task, exitCode);
  });
  return group;
}

/** The Pod's containers share one PID namespace, and its first process is the sandbox's. */
function showPause(group: ProcessGroup): void {
  const user = { uid: 65_535, gid: 65_535, groups: [], overrides: false };
  const streams = { input: nothing, output: discard, errors: discard };
  new LinuxProcess(group, { argv: ['/pause'], environment: new Map(), cwd: '/', user, ...streams });
  group.main = undefined;
}

/** Runs a process that runc has started. Returns its exit code. */
export const runToEnd = (process: LinuxProcess): Promise<number> =>
  process.run(async () => {
    const began = process.group.now;
    let exitCode = 127;
    try {
      exitCode = await execute(process);
    } catch (error) {
      if (!(error instanceof NotExecutable)) throw error;
      await process.complain(`exec ${process.name}: ${error.message.toLowerCase()}`);
    }
    await process.sleep(micros(Math.max(0, began + LIFE_MICROS_MIN - process.group.now)));
    return exitCode;
  });

/** The container's cgroup has other limits. */
export function resizeGroup(group: ProcessGroup, resources: OciSpec['linux']['resources']): void {
  group.memoryLimit = resources.memory?.limit;
  const { node } = group.files.find('/sys/fs/cgroup');
  if (node.kind === 'directory')
    for (const [name, changed] of cgroup(resources).entries) node.entries.set(name, changed);
}

/** Runs what runs in a sandbox's containers, so that it can be reached. */
export function runPrograms(node: Node, sandbox: Sandbox): void {
  for (const task of node.tasks.values())
    if (task.podSandboxId === sandbox.id && task.state === 'CONTAINER_RUNNING') runProgram(node, task);
}

const ofSandboxes = new WeakMap<Sandbox, PidNamespace>();

/** A namespace of its own, the one of another container, or the one that the Pod's containers share. */
function pidNamespace(node: Node, sandbox: Sandbox, { linux }: OciSpec): PidNamespace {
  const path = linux.namespaces.find(({ type }) => type === 'pid')?.path;
  if (path === undefined) return new PidNamespace();
  for (const task of node.tasks.values())
    if (path === `/proc/${node.runc.pid(task.id)}/ns/pid`) return runProgram(node, task).pids;
  let shared = ofSandboxes.get(sandbox);
  if (!shared) ofSandboxes.set(sandbox, (shared = new PidNamespace()));
  return shared;
}

const root: User = { uid: 0, gid: 0, groups: [], overrides: true };

/** What a process gets from the container's config.json. */
export function surroundings({ process }: OciSpec): Pick<ProcessOptions, 'environment' | 'cwd' | 'user'> {
  const { uid, gid, additionalGids } = process.user;
  const user: User = {
    uid,
    gid,
    groups: additionalGids,
    overrides: uid === 0 && (process.capabilities.effective ?? []).includes('CAP_DAC_OVERRIDE'),
  };
  const environment = new Map(
    process.env.map((line) => line.split(/=(.*)/s).slice(0, 2) as [string, string]),
  );
  if (!environment.has('HOME')) environment.set('HOME', uid === 0 ? '/root' : '/');
  return { environment, cwd: process.cwd, user };
}

/** How many cores the container's limit lets it use. */
function coresMaxOf({ linux }: OciSpec): number {
  const { quota = 0, period = 100_000 } = linux.resources.cpu;
  return quota > 0 ? quota / period : Number.POSITIVE_INFINITY;
}

function processGroup(node: Node, task: Task, spec: OciSpec): ProcessGroup {
  const sandbox = node.sandboxes.get(task.podSandboxId) as Sandbox;
  const files = rootFilesystem(node.sim, diskOf(node.sim, nodeNameOf(node)), task.image, spec, sandbox);
  return new ProcessGroup({
    sim: node.sim,
    files,
    network: podNetwork(node, sandbox, () => files.read('/etc/hosts', root), runPrograms),
    hostname: sandbox.config.hostname,
    image: task.image.reference,
    pids: pidNamespace(node, sandbox, spec),
    execute,
    memoryLimit: spec.linux.resources.memory?.limit,
    coresMax: coresMaxOf(spec),
  });
}
