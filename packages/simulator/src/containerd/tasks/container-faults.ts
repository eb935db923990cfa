/** Simulates failures that hit a node's containers, such as a power loss or a containerd restart. */

import { ensureRemoved, ps, remove } from '../../runc/rare-commands.ts';
import { runningOn, sandboxOf } from '../node/kernel.ts';
import { recordExit, recordSandboxExit, UNKNOWN_EXIT_CODE } from './container-exit.ts';
import { processesOf, runPrograms } from './container-processes.ts';
import type { Node } from './task.ts';

/** Kills all of a Pod's processes, as the kubelet does before it removes the Pod's cgroup. */
export function destroyCgroup(node: Node, uid: string): void {
  for (const owner of runningOn(node))
    if (sandboxOf(owner).config.metadata.uid === uid) processesOf(node, owner).killAll();
}

/**
 * Simulates a power loss, which ends all containers. Pod IPs stay reserved until the kubelet stops the
 * sandboxes.
 */
export async function powerOff(node: Node): Promise<void> {
  // Start the lazily simulated servers first, so that their logs are on the disk afterward.
  for (const sandbox of node.sandboxes.values()) runPrograms(node, sandbox);
  await node.sim.settled();
  for (const task of node.tasks.values()) {
    if (task.state !== 'CONTAINER_RUNNING') continue;
    task.reason = 'Unknown';
    recordExit(node, task, UNKNOWN_EXIT_CODE);
    task.processes?.killAll();
  }
  for (const sandbox of node.sandboxes.values()) recordSandboxExit(node, sandbox, UNKNOWN_EXIT_CODE);
}

/**
 * Stops containerd. It writes no more logs, and abandons the StopContainer calls that are in a grace period.
 */
export function haltContainerd(node: Node): void {
  node.stoppedAt = node.sim.now;
  for (const { abortStop } of node.tasks.values()) abortStop?.();
}

/** Restarts containerd, which checks which containers still run. Source: core/runtime/v2/shim_load.go. */
export async function recoverContainerd(node: Node): Promise<void> {
  node.stoppedAt = undefined;
  for (const { log, processes } of node.tasks.values()) if (processes?.exitCode === undefined) log?.resume();
  for (const owner of runningOn(node)) {
    await ps(node.runc, owner.id);
    if (!('sandbox' in owner)) continue;
    owner.isRecovered = true;
    if (owner.processes?.exitCode === undefined) continue;
    // The container exited while containerd was down. containerd removes it without learning the exit code.
    owner.reason = 'Unknown';
    recordExit(node, owner, UNKNOWN_EXIT_CODE);
    await remove(node.runc, owner.id);
    await ensureRemoved(node.runc, owner.id);
  }
}
