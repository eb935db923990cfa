/**
 * Checks that a resize doesn't lower a memory limit below current usage.
 * Source: kuberuntime_manager.go (`validateMemoryResizeAction`), 1.36.4.
 */

import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { linuxResourcesOf } from '../containers/linux-resources.ts';
import { containersOf } from '../containers/restart-rules.ts';
import type { WorkerContext } from '../worker-context.ts';

/**
 * Returns an error message if a lowered limit is too small for the memory in use, or else undefined.
 * @param restarting the containers that restart to get their new limits, which aren't checked
 */
export async function validateMemoryResize(
  { cri }: WorkerContext,
  before: ReadonlyPod,
  after: ReadonlyPod,
  restarting: readonly string[],
): Promise<string | undefined> {
  /**
   * Returns a container's new limit (or the Pod's, without `name`) if it was lowered, and Infinity otherwise.
   */
  const lowered = (name?: string): number => {
    const [old = 0, wanted = 0] = [before, after].map((pod) => {
      const container = containersOf(pod).find((each) => each.name === name);
      return Number(linuxResourcesOf(pod, container).memoryLimitInBytes ?? 0) || Number.POSITIVE_INFINITY;
    });
    return wanted < old ? wanted : Number.POSITIVE_INFINITY;
  };
  const used = (await cri.poll('ListContainerStats', {})).stats
    .filter(({ attributes }) => attributes.labels['io.kubernetes.pod.uid'] === after.metadata.uid)
    .map(
      ({ attributes, memory }) => [attributes.metadata.name, Number(memory.workingSetBytes.value)] as const,
    );
  const total = used.reduce((sum, [, bytes]) => sum + bytes, 0);
  const errors = [
    ...(total >= lowered() ? [`pod memory limit (${lowered()})`] : []),
    ...used.flatMap(([name, bytes]) =>
      bytes >= lowered(name) && !restarting.includes(name)
        ? `container "${name}" memory limit (${lowered(name)})`
        : [],
    ),
    // Like a real kubelet, report the whole Pod's usage even in a container's error.
  ].map((limit) => `attempting to set ${limit} below current usage (${total})`);
  if (errors.length === 0) return undefined;
  return `cannot decrease memory limits: ${errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]}`;
}
