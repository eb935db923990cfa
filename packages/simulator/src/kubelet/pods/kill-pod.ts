/**
 * Stops a pod's containers and its sandbox.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_container.go (`killContainer`), 1.36.4.
 */

import { goQuote } from '../../api/encoding/go-quote.ts';
import { CriError } from '../../api/types/cri-v1.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { Process } from '../../sim/simulation.ts';
import { STEP } from '../../sim/step.ts';
import { seconds } from '../../sim/time.ts';
import { withTimeout } from '../../sim/with-timeout.ts';
import { runHook } from '../containers/lifecycle-hooks.ts';
import { containersOf } from '../containers/restart-rules.ts';
import { stoppedBefore } from '../containers/sidecars.ts';
import type { WorkerContext } from '../worker-context.ts';

/** Even a forced deletion leaves this much time between the stop signal and SIGKILL. */
const GRACE_SECONDS_MIN = 2;

/**
 * Stops the containers in parallel, then the sandbox. Rejects with a CriError whose message lists what
 * failed.
 */
export async function killPod(
  context: WorkerContext,
  pod: ReadonlyPod,
  graceSeconds?: number,
): Promise<void> {
  const { sim, cri, pleg } = context;
  const { sandboxes, containers } = pleg.status(pod.metadata.uid ?? '');
  sim.step = STEP.syncPod;
  const stopping = new Map<string, Process>();
  const failures = new Set<string>();
  const recordFailure = (action: string, target: string | undefined, error: unknown): void => {
    if (!(error instanceof CriError)) throw error;
    failures.add(`failed to "${action}" for "${target}" with ${action}Error: ${goQuote(String(error))}`);
  };
  // In a real kubelet, preStop hooks race to start first. Simulate that by randomly reversing the order.
  const hooks = containersOf(pod).filter(({ lifecycle }) => lifecycle?.preStop);
  const isReversed = hooks.length > 1 && context.random.below(2) === 0;
  for (const { id, state, metadata } of isReversed ? containers.toReversed() : containers) {
    const { name } = metadata;
    if (state !== 'CONTAINER_RUNNING') continue;
    const process = sim.spawn(`${context.name} stop ${name}`, async () => {
      const after = stoppedBefore(pod, name).flatMap((other) => stopping.get(other) ?? []);
      try {
        await killContainer(context, pod, {
          id,
          name,
          message: `Stopping container ${name}`,
          graceSeconds,
          after,
        });
      } catch (error) {
        recordFailure('KillContainer', name, error);
      }
    });
    stopping.set(name, process);
  }
  for (const process of stopping.values()) await sim.join(process);
  sim.step = STEP.runPodSandbox;
  for (const { id } of sandboxes)
    await ignoreNotFound(cri.call('StopPodSandbox', { podSandboxId: id })).catch((error) =>
      recordFailure('KillPodSandbox', pod.metadata.uid, error),
    );
  const all = [...failures].join(', ');
  if (all) throw new CriError('Unknown', failures.size > 1 ? `[${all}]` : all);
}

interface ContainerToKill {
  readonly id: string;
  readonly name: string;
  readonly message: string;
  /** The grace period. Defaults to the Pod's `terminationGracePeriodSeconds`. */
  readonly graceSeconds?: number | undefined;
  /** The processes that have to end before a sidecar gets its stop signal. */
  readonly after?: readonly Process[];
}

/** Runs the preStop hook, then stops the container. All of it has to fit into the grace period. */
export async function killContainer(
  context: WorkerContext,
  pod: ReadonlyPod,
  { id: containerId, name, message, graceSeconds, after = [] }: ContainerToKill,
): Promise<void> {
  const { sim, cri, events } = context;
  events.record(pod, 'Normal', 'Killing', message, name);
  sim.step = STEP.runc;
  let secondsLeft = graceSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 30;
  const spendGracePeriod = async (work: () => Promise<void>): Promise<void> => {
    const began = sim.now;
    if (secondsLeft > 0) await withTimeout(sim, seconds(secondsLeft), work);
    secondsLeft -= Math.floor((sim.now - began) / seconds(1));
  };
  const container = containersOf(pod).find((candidate) => candidate.name === name);
  const handler = container?.lifecycle?.preStop;
  if (handler)
    await spendGracePeriod(async () => {
      if (await runHook(context, { pod, container, containerId, handler }))
        events.record(pod, 'Warning', 'FailedPreStopHook', 'PreStopHook failed', name);
    });
  if (after.length > 0)
    await spendGracePeriod(async () => {
      for (const process of after) await sim.join(process);
    });
  await ignoreNotFound(
    cri.call('StopContainer', { containerId, timeout: String(Math.max(GRACE_SECONDS_MIN, secondsLeft)) }),
  );
}

/** Ignores NotFound, because a container or sandbox that has already been removed counts as stopped. */
async function ignoreNotFound(call: Promise<unknown>): Promise<void> {
  try {
    await call;
  } catch (error) {
    if (!(error instanceof CriError && error.code === 'NotFound')) throw error;
  }
}
