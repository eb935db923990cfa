/** `crictl inspect`, `inspectp` and `info`. */

import { formatReference } from '../../api/image-reference.ts';
import { EPOCH_SECONDS, type Micros, micros, rfc3339Micro } from '../../sim/time.ts';
import { digestForm } from '../images/image-store.ts';
import { Status } from '../on-demand-methods.ts';
import { logPathOf } from '../tasks/container-log.ts';
import { completeSpec } from '../tasks/made-containers.ts';
import type { Node, Sandbox, Task } from '../tasks/task.ts';
import { type CrictlCommand, findByIdPrefix, formatOutput } from './crictl-command.ts';

const FLAGS = 'output,o: template: quiet,q';

const createInspectCommand = <T extends Sandbox | Task>(
  itemsOf: (node: Node) => ReadonlyMap<string, T>,
  statusOf: (owner: T) => object,
): CrictlCommand => ({
  flags: FLAGS,
  run(node, flags) {
    const [first, ...others] = flags.operands;
    const answers = [first, ...others].map((prefix) => {
      const owner = findByIdPrefix(node, itemsOf(node), prefix);
      const info = { pid: node.runc.pid(owner.id), runtimeSpec: completeSpec(owner.spec) };
      return formatOutput({ ...(!flags.has('quiet') && { info }), status: statusOf(owner) }, flags);
    });
    return answers.join('');
  },
});

export const inspect: CrictlCommand = createInspectCommand(({ tasks }) => tasks, containerStatus);
export const inspectp: CrictlCommand = createInspectCommand(({ sandboxes }) => sandboxes, sandboxStatus);

/** `crictl info` prints the runtime's status. The real command also prints containerd's configuration. */
export const info: CrictlCommand = {
  flags: FLAGS,
  run: async (node, flags) => formatOutput(await Status(node, {}), flags),
};

export function containerStatus(task: Task): object {
  const { id, config, state, createdAt, startedAt, end, image } = task;
  const finishedAt = end?.finishedAt && micros(Number(end.finishedAt.slice(0, -3)) - EPOCH_SECONDS * 1e6);
  return {
    id,
    metadata: { attempt: 0, ...config.metadata },
    state,
    createdAt: formatTime(createdAt),
    startedAt: formatTime(startedAt),
    finishedAt: formatTime(finishedAt || undefined),
    exitCode: end?.exitCode ?? 0,
    reason: end?.reason ?? '',
    message: end?.message ?? '',
    image: { image: formatReference(image.reference) },
    imageRef: digestForm(image),
    labels: config.labels,
    annotations: config.annotations,
    mounts: config.mounts,
    logPath: logPathOf(task),
  };
}

export function sandboxStatus({ id, config, state, createdAt, network }: Sandbox): object {
  return {
    id,
    metadata: { attempt: 0, ...config.metadata },
    state,
    createdAt: formatTime(createdAt),
    network: { ip: network?.result?.ips?.[0]?.address.split('/')[0] ?? '' },
    labels: config.labels,
    annotations: config.annotations,
  };
}

const formatTime = (at: Micros | undefined): string =>
  at === undefined ? '0001-01-01T00:00:00Z' : rfc3339Micro(at);
