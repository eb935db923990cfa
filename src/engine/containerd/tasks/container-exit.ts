/** Cleans up after a container's command has exited. Source: containerd 2.1, internal/cri/server/events.go. */

import { SIGKILL } from '../../linux/signals.ts';
import { ensureRemoved, kill, remove } from '../../runc/rare-commands.ts';
import { STEP } from '../../sim/step.ts';
import { millis } from '../../sim/time.ts';
import { identityOf, type Node, nanos, podKey, type Sandbox, type Task, tasksIn } from './task.ts';

const EXIT_MICROS = millis(14);
/** containerd tries again this much later if it can't handle an exit. */
const RETRY_MICROS = millis(1_000);

/** What containerd reports if it can't find out how a process ended. Source: internal/cri/server/restart.go. */
export const UNKNOWN_EXIT_CODE = 255;

/** The program has ended: the shim kills what is left in the container and deletes it. */
export async function exitContainer(node: Node, task: Task, exitCode: number): Promise<void> {
  const { sim, runc } = node;
  if (task.state !== 'CONTAINER_RUNNING') return;
  noteExit(node, task, exitCode);
  await sim.sleep(EXIT_MICROS);
  await killRest(node, task);
  await remove(runc, task.id);
  if (task.isRecovered) await ensureRemoved(runc, task.id);
}

async function killRest({ runc }: Node, { id, spec }: Sandbox | Task): Promise<void> {
  // In a PID namespace that isn't its own, the container's other processes don't end with the first one.
  if (!spec.linux.namespaces.some(({ type, path }) => type === 'pid' && !path))
    await kill(runc, id, SIGKILL, true);
  await kill(runc, id, SIGKILL, true);
}

export function noteExit(node: Node, task: Task, exitCode: number): void {
  const { sim, emit } = node;
  task.state = 'CONTAINER_EXITED';
  const { reason = exitCode === 0 ? 'Completed' : 'Error', message } = task;
  task.end = { finishedAt: nanos(sim.now), exitCode, reason, ...(message && { message }) };
  emit('container.state', { ...identityOf(task), state: 'exited', exitCode });
  endIdleShim(node, task.sandbox);
}

/** A shim ends with the last of its containers. */
function endIdleShim(node: Node, sandbox: Sandbox): void {
  if (!sandbox.shim || sandbox.state === 'SANDBOX_READY') return;
  if (tasksIn(node, sandbox).every(({ state }) => state !== 'CONTAINER_RUNNING'))
    sandbox.shim.signal(SIGKILL);
}

/** The shim deletes the pause container, and then ends itself. */
export async function exitSandbox(node: Node, sandbox: Sandbox): Promise<void> {
  await killRest(node, sandbox);
  await remove(node.runc, sandbox.id);
  await ensureRemoved(node.runc, sandbox.id);
}

/** Something other than containerd has ended pause. The sandbox keeps its network until it's stopped. */
export async function pauseEnded(node: Node, sandbox: Sandbox, exitCode: number): Promise<void> {
  if (sandbox.state !== 'SANDBOX_READY' || sandbox.stopping) return;
  noteSandboxExit(node, sandbox, exitCode);
  await exitSandbox(node, sandbox);
}

/** Something has killed the shim. containerd removes pause, but it can't reach the Pod's other containers anymore. */
export async function shimEnded(node: Node, sandbox: Sandbox): Promise<void> {
  const orphans = tasksIn(node, sandbox).filter(({ state }) => state === 'CONTAINER_RUNNING');
  for (const task of orphans) task.isOrphaned = true;
  if (sandbox.state === 'SANDBOX_READY') {
    noteSandboxExit(node, sandbox, 128 + SIGKILL);
    await node.sim.inStep(STEP.runPodSandbox, () => ensureRemoved(node.runc, sandbox.id));
  }
  if (orphans.length > 0) await node.sim.sleep(RETRY_MICROS);
  for (const task of orphans) giveUp(node, task);
}

/** Ends a container that has lost its shim. On a real node, its processes run until the Pod is deleted. */
export function giveUp(node: Node, task: Task): void {
  if (task.state !== 'CONTAINER_RUNNING') return;
  noteExit(node, task, UNKNOWN_EXIT_CODE);
  task.processes?.killAll();
  node.runc.containers.delete(task.id);
}

export function noteSandboxExit(node: Node, sandbox: Sandbox, exitCode: number): void {
  const { emit } = node;
  const { id, config, state, processes } = sandbox;
  if (state !== 'SANDBOX_READY') return;
  sandbox.state = 'SANDBOX_NOTREADY';
  emit('container.state', { pod: podKey(config), container: 'pause', id, state: 'exited', exitCode });
  processes?.killAll();
  endIdleShim(node, sandbox);
}
