/** The postStart hook of a container. Loads for the first container that has one. */
import { killContainer } from './kill-pod.ts';
import { type Hook, runHook } from './lifecycle-hooks.ts';
import { StartError } from './start-error.ts';
import type { WorkerContext } from './worker-context.ts';

/** A container whose hook fails is stopped again. Rejects with a StartError then. */
export async function runPostStart(context: WorkerContext, hook: Hook): Promise<void> {
  const { pod, container, containerId } = hook;
  const failure = await runHook(context, hook);
  if (failure === undefined) return;
  context.events.record(pod, 'Warning', 'FailedPostStartHook', 'PostStartHook failed', container.name);
  await killContainer(context, pod, {
    id: containerId,
    name: container.name,
    message: 'FailedPostStartHook',
  });
  throw new StartError('PostStartHookError', failure);
}
