/**
 * StartContainer: asks runc to create and start a container (step 21), and then runs the container's command.
 * Source: containerd 2.1, internal/cri/server/container_start.go.
 */

import { deepFreeze } from '../api/object.ts';
import type { CriRequest, CriResponse } from '../api/types/cri-v1.ts';
import { millis } from '../sim/time.ts';
import { bundleOf } from './spec/oci-spec.ts';
import { deferral } from './tasks/deferred-program.ts';
import { identityOf, type Node, taskById } from './tasks/task.ts';

/** containerd's share of a container's start time (real median: 91 ms). runc adds the rest. */
const TASK_MICROS = millis(24);
const TASK_DONE_MICROS = millis(16);

/** Starts a container that CreateContainer has prepared. Rejects with a CriError if runc can't set it up. */
export async function startContainer(
  node: Node,
  { containerId: id }: CriRequest<'StartContainer'>,
): Promise<CriResponse<'StartContainer'>> {
  const { sim, emit, runc } = node;
  const task = taskById(node, id);
  const { sandbox, config, spec } = task;
  task.starting = true;
  await sim.spend(TASK_MICROS);

  const kernel = deferral.canDefer(node, task)
    ? undefined
    : await sim.load(() => import('./tasks/container-kernel.ts'));
  const executable = await kernel?.findProgram(node, task);
  await runc.create(id, bundleOf(id), deepFreeze(spec), executable);
  await runc.start(id);
  task.state = 'CONTAINER_RUNNING';
  task.startedAt = sim.now;
  emit('container.state', { ...identityOf(task), state: 'running' });

  // The simulator starts processes lazily. A `hostPID` container can see them all, so start them all now.
  if (config.linux.securityContext.namespaceOptions.pid === 'NODE') kernel?.startAllProcesses(node);
  else kernel?.runPrograms(node, sandbox);
  await sim.spend(TASK_DONE_MICROS);
  return {};
}
