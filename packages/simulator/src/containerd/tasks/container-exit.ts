/** Cleans up after a container's command has exited. Source: containerd 2.1, internal/cri/server/events.go. */

import { SIGKILL } from '../../linux/signals.ts';
import { ensureRemoved, kill, remove } from '../../runc/rare-commands.ts';
import { STEP } from '../../sim/step.ts';
import { millis } from '../../sim/time.ts';
import { identityOf, type Node, nanos, podKey, type Sandbox, type Task, tasksIn } from './task.ts';

const EXIT_MICROS = millis(14);
/** How long containerd waits before it retries handling an exit. */
const RETRY_MICROS = millis(1_000);

/** What containerd reports if it can't find out how a process ended. Source: internal/cri/server/restart.go. */
export const UNKNOWN_EXIT_CODE = 255;

/**
 * Handles the exit of a container's main process: records it, kills the other processes, and deletes the
 * container.
 */
export async function exitContainer(node: Node, task: Task, exitCode: number): Promise<void> {
  const { sim, runc } = node;
  if (task.state !== 'CONTAINER_RUNNING') return;
  recordExit(node, task, exitCode);
  await sim.sleep(EXIT_MICROS);
  await killRemainingProcesses(node, task);
  await remove(runc, task.id);
  if (task.isRecovered) await ensureRemoved(runc, task.id);
}

async function killRemainingProcesses({ runc }: Node, { id, spec }: Sandbox | Task): Promise<void> {
  // A shared PID namespace needs an extra kill, because the other processes don't die with the main one.
  if (!spec.linux.namespaces.some(({ type, path }) => type === 'pid' && !path))
    await kill(runc, id, SIGKILL, true);
  await kill(runc, id, SIGKILL, true);
}

export function recordExit(node: Node, task: Task, exitCode: number): void {
  const { sim, emit } = node;
  task.state = 'CONTAINER_EXITED';
  const { reason = exitCode === 0 ? 'Completed' : 'Error', message } = task;
  task.end = { finishedAt: nanos(sim.now), exitCode, reason, ...(message && { message }) };
  const lastLine = exitCode === 0 ? undefined : task.log?.lastLine;
  emit('container.state', { ...identityOf(task), state: 'exited', exitCode, ...(lastLine && { lastLine }) });
  endIdleShim(node, task.sandbox);
}

/** Stops a sandbox's shim (its containers' parent process) once `pause` and all containers have exited. */
function endIdleShim(node: Node, sandbox: Sandbox): void {
  if (!sandbox.shim || sandbox.state === 'SANDBOX_READY') return;
  if (tasksIn(node, sandbox).every(({ state }) => state !== 'CONTAINER_RUNNING'))
    sandbox.shim.signal(SIGKILL);
}

/** Deletes the pause container after its process has exited. */
export async function exitSandbox(node: Node, sandbox: Sandbox): Promise<void> {
  await killRemainingProcesses(node, sandbox);
  await remove(node.runc, sandbox.id);
  await ensureRemoved(node.runc, sandbox.id);
}

/** Handles an unexpected exit of the pause process. The sandbox keeps its network until it's stopped. */
export async function handlePauseExit(node: Node, sandbox: Sandbox, exitCode: number): Promise<void> {
  if (sandbox.state !== 'SANDBOX_READY' || sandbox.stopping) return;
  recordSandboxExit(node, sandbox, exitCode);
  await exitSandbox(node, sandbox);
}

/**
 * Handles the death of a shim. containerd removes pause, but can no longer reach the Pod's other containers.
 */
export async function handleShimExit(node: Node, sandbox: Sandbox): Promise<void> {
  const orphans = tasksIn(node, sandbox).filter(({ state }) => state === 'CONTAINER_RUNNING');
  for (const task of orphans) task.isOrphaned = true;
  if (sandbox.state === 'SANDBOX_READY') {
    recordSandboxExit(node, sandbox, 128 + SIGKILL);
    await node.sim.inStep(STEP.runPodSandbox, () => ensureRemoved(node.runc, sandbox.id));
  }
  if (orphans.length > 0) await node.sim.sleep(RETRY_MICROS);
  for (const task of orphans) endOrphanedContainer(node, task);
}

/** Ends a container that has lost its shim. On a real node, its processes run until the Pod is deleted. */
export function endOrphanedContainer(node: Node, task: Task): void {
  if (task.state !== 'CONTAINER_RUNNING') return;
  recordExit(node, task, UNKNOWN_EXIT_CODE);
  task.processes?.killAll();
  node.runc.containers.delete(task.id);
}

export function recordSandboxExit(node: Node, sandbox: Sandbox, exitCode: number): void {
  const { emit } = node;
  const { id, config, state, processes } = sandbox;
  if (state !== 'SANDBOX_READY') return;
  sandbox.state = 'SANDBOX_NOTREADY';
  emit('container.state', { pod: podKey(config), container: 'pause', id, state: 'exited', exitCode });
  processes?.killAll();
  endIdleShim(node, sandbox);
}
