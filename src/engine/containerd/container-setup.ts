import { callDetails } from '../runc/call-details.ts';
import type { CallDetails } from '../runc/system-calls.ts';
import { hasDefaults, isNginx } from './oci-spec.ts';
import { IDLE_BYTES, type Node, type Task, tasksIn } from './task.ts';

export { securedSpec } from './security-context.ts';

/** What runc finds when it sets up the container. Rejects with a CriError if the container can't start. */
export async function prepare(node: Node, task: Task): Promise<CallDetails> {
  if (isIdle(node, task)) return callDetails(task.spec);
  const { findProgram } = await node.sim.load(() => import('./missing-program.ts'));
  return callDetails(task.spec, await findProgram(node, task));
}

/** Runs the container's program, after those that have already been started in its Pod. */
export async function run(node: Node, task: Task): Promise<void> {
  if (!task.files) return;
  const { runEverything, runPrograms } = await node.sim.load(() => import('./container-processes.ts'));
  if (task.config.linux.securityContext.namespaceOptions.pid === 'NODE') runEverything(node);
  else runPrograms(node, task.sandbox);
}

/** nginx only waits for requests if nothing can get in its way. Then it doesn't have to run until the first one. */
function isIdle(node: Node, task: Task): boolean {
  const { spec, config, sandbox } = task;
  return (
    isNginx(spec) &&
    sandbox.isPlain &&
    sandbox.state === 'SANDBOX_READY' &&
    hasDefaults(config) &&
    (spec.linux.resources.memory?.limit ?? Number.POSITIVE_INFINITY) > 2 * IDLE_BYTES &&
    tasksIn(node, sandbox).every(({ state }) => state !== 'CONTAINER_RUNNING')
  );
}
