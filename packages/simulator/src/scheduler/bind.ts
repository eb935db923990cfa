/**
 * Step 15, Bind: writes the chosen node into the Pod, by creating a Binding.
 * Source: pkg/scheduler/schedule_one.go, 1.36.4.
 */
import { objectKey } from '../api/object.ts';
import type { CycleState } from '../plugin-api/scheduling/framework.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../plugin-api/scheduling/status.ts';
import type { QueuedPodInfo } from './queue/queue.ts';
import type { SchedulingContext } from './scheduling-context.ts';

/**
 * Waits until the Permit plugins approve the Pod, then runs PreBind, Bind and PostBind. Meanwhile, the
 * scheduler goes on to the next Pods.
 */
export async function bindingCycle(
  context: SchedulingContext,
  queued: QueuedPodInfo,
  pod: ReadonlyPod,
  node: string,
  state: CycleState,
): Promise<void> {
  const { framework, queue, emit, writer, recorder } = context;
  const failed = async (status: Status, point?: 'Permit'): Promise<void> => {
    const { handleBindingFailure } = await context.sim.load(() => import('./scheduling-failure.ts'));
    return handleBindingFailure(context, queued, [pod, node, state], status, point);
  };
  const work = await framework.runPreBindPreFlights(pod, node, state);
  if (work instanceof Status) return failed(work);
  // If binding may take a while, set `nominatedNodeName`, so other components know where the Pod will go.
  if (work || framework.waitingPod(pod.metadata.uid ?? '')) await (await writer()).nominate(pod, node);
  const permit = await framework.waitOnPermit(pod);
  if (permit) return failed(permit, 'Permit');
  queue.done(pod);
  const preBind = await framework.runPreBind(pod, node, state);
  if (preBind) return failed(preBind);
  const key = objectKey(pod);
  const { plugin, status } =
    (await context.extenders?.bind(pod, node, context)) ?? (await framework.runBind(pod, node, state));
  emit('extension.called', {
    pod: key,
    point: 'Bind',
    plugin,
    node,
    code: status?.code ?? 'Success',
    ...(status && { message: status.message }),
  });
  if (status) return failed(status);
  const note = `Successfully assigned ${key} to ${node}`;
  recorder.event(pod, undefined, 'Normal', 'Scheduled', 'Binding', note);
  emit('pod.bound', { pod: key, node });
  await framework.runPostBind(pod, node, state);
}
