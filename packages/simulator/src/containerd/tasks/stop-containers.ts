/**
 * Stops containers and sandboxes. Each function is idempotent, and safe to call concurrently.
 * Source: containerd 2.1, internal/cri/server/{container_stop,sandbox_stop}.go.
 */
import { CriError } from '../../api/types/cri-v1.ts';
import { removeNetwork } from '../../cni/remove.ts';
import type { ProcessGroup } from '../../linux/process.ts';
import { SIG_IGN, SIGKILL, signalNames, signalNumber } from '../../linux/signals.ts';
import { ensureRemoved, kill } from '../../runc/rare-commands.ts';
import { STEP } from '../../sim/step.ts';
import { type Micros, millis } from '../../sim/time.ts';
import { endOrphanedContainer, exitContainer, exitSandbox, recordSandboxExit } from './container-exit.ts';
import { identityOf, type Node, type Sandbox, type Task, tasksIn } from './task.ts';

const RETRY_MICROS = millis(10);

export async function stopSandbox(node: Node, sandbox: Sandbox): Promise<void> {
  const { sim, runc, cni } = node;
  while (sandbox.stopping) await sim.sleep(RETRY_MICROS);
  sandbox.stopping = true;
  const { id, network } = sandbox;
  try {
    for (const task of tasksIn(node, sandbox)) await killContainer(node, task);
    if (sandbox.state === 'SANDBOX_READY') {
      await kill(runc, id, SIGKILL, false);
      await exitSandbox(node, sandbox);
      recordSandboxExit(node, sandbox, 128 + SIGKILL);
    } else if (runc.containers.has(id)) await ensureRemoved(runc, id);
    if (network)
      await sim
        .inStep(STEP.cniAdd, () => removeNetwork(cni, network))
        .catch(({ message }: Error) => {
          throw new CriError('Unknown', `failed to destroy network for sandbox "${id}": ${message}`);
        });
  } finally {
    sandbox.stopping = false;
  }
}

/** Ends a container right away, whatever state it's in. */
export async function killContainer(node: Node, task: Task): Promise<void> {
  const { sim, runc } = node;
  while (task.state === 'CONTAINER_CREATED' && task.starting) await sim.sleep(RETRY_MICROS);
  if (task.isOrphaned) endOrphanedContainer(node, task);
  if (task.state === 'CONTAINER_RUNNING') await stop(node, task, SIGKILL, millis(0));
  // `Unknown` means that the shim may have died before it could delete the container, as in a power loss.
  if (task.reason === 'Unknown' && runc.containers.has(task.id)) await ensureRemoved(runc, task.id);
}

export async function stopContainer(node: Node, task: Task, timeout: Micros): Promise<void> {
  if (task.state !== 'CONTAINER_RUNNING' || task.isOrphaned) return;
  const signal = signalNumber(task.image.settings.stopSignal ?? 'SIGTERM') ?? 15;
  await stop(node, task, timeout > 0 ? signal : SIGKILL, timeout);
}

/** Sends the stop signal, and then SIGKILL if the container is still running after the grace period. */
async function stop(node: Node, task: Task, signal: number, grace: Micros): Promise<void> {
  const { sim, runc } = node;
  // Start a deferred server (deferred-program.ts), so that it leaves a log for `kubectl logs --previous`.
  const processes =
    task.processes ?? (await sim.load(() => import('./container-processes.ts'))).runProgram(node, task);
  // Only the first request sends the stop signal. Signal 0 does nothing.
  const sent = task.stopping && signal !== SIGKILL ? 0 : signal;
  if (sent) await kill(runc, task.id, sent, false);
  if (task.state !== 'CONTAINER_RUNNING') return;
  task.stopping = true;
  let exitCode = await signalAndWait(node, task, processes, sent, grace);
  if (exitCode === undefined) {
    await kill(runc, task.id, SIGKILL, false);
    exitCode = await signalAndWait(node, task, processes, SIGKILL, grace);
  }
  await exitContainer(node, task, exitCode ?? 128 + SIGKILL);
}

/**
 * Sends a signal and waits for the exit code. Returns undefined if the program outlives the grace period.
 * Rejects with a CriError if containerd is stopped in the meantime.
 */
async function signalAndWait(
  node: Node,
  task: Task,
  processes: ProcessGroup,
  signal: number,
  grace: Micros,
): Promise<number | undefined> {
  const { sim } = node;
  if (processes.exitCode !== undefined) return processes.exitCode;
  if (signal) traceSignal(node, task, processes, signal);
  const outcome = await sim.block<number | 'aborted' | undefined>('a container to end', (wake) => {
    const cancel = signal === SIGKILL ? undefined : sim.after(grace, () => wake(undefined));
    const end = (how: number | 'aborted'): void => {
      cancel?.();
      wake(how);
    };
    processes.exitListeners.push(end);
    task.abortStop = () => end('aborted');
    if (signal) processes.main?.signal(signal);
  });
  task.abortStop = undefined;
  if (outcome !== 'aborted') return outcome;
  task.stopping = false;
  throw new CriError('Unavailable', 'error reading from server: EOF');
}

function traceSignal({ emit }: Node, task: Task, processes: ProcessGroup, signal: number): void {
  const members = [...processes.processes.values()]
    .filter(({ group }) => group.cgroup === processes.cgroup)
    .map(({ pid, command }) => ({ pid, command }));
  const { main } = processes;
  const isIgnored = signal !== SIGKILL && main?.handlers.get(signal) === SIG_IGN;
  const effect = isIgnored
    ? 'dropped'
    : (main?.effectOf(signal) ?? (signal === SIGKILL ? 'fatal' : 'handled'));
  const details = {
    signal: `SIG${signalNames[signal - 1]}`,
    effect,
    processes: members,
    ...(main?.trap && { trap: main.trap }),
  };
  emit('container.signaled', STEP.runc, { ...identityOf(task), ...details }, { aside: true });
}
