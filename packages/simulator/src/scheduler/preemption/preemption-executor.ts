/**
 * Deletes the Pods that preemption has picked (victims). Source: framework/preemption/executor.go, 1.36.4.
 */
import type { ApiClient } from '../../api/client/client.ts';
import { objectKey } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { EventRecorder } from '../event-recorder.ts';
import type { StatusWriter } from '../status-writer.ts';

export interface ExecutorOptions {
  readonly sim: Simulation;
  readonly client: ApiClient;
  recorder(): EventRecorder;
  writer(): Promise<StatusWriter>;
  /** Sends a victim that isn't bound yet back to the queue. Returns false if it's too late for that. */
  cancelBinding(victim: ReadonlyPod): boolean;
  nominatedPods(nodeName: string): readonly ReadonlyPod[];
}

/** A preemption in progress: the Pod that needs room, and the node where it gets the room. */
interface Attempt extends ExecutorOptions {
  readonly preemptor: ReadonlyPod;
  readonly nodeName: string;
  /** Called with the last victim, once all other victims have been deleted. */
  onLastVictim(victim: ReadonlyPod): void;
}

/** Deletes all but the last victim at the same time, and then the last one. Returns false if that fails. */
export async function preemptAll(attempt: Attempt, victims: readonly ReadonlyPod[]): Promise<boolean> {
  const { sim, preemptor, nodeName, nominatedPods, writer } = attempt;
  // Less important Pods lose their nomination for this node, so that they look for another one sooner.
  for (const pod of nominatedPods(nodeName))
    if ((pod.spec.priority ?? 0) < (preemptor.spec.priority ?? 0)) await (await writer()).nominate(pod, '');
  let gone = true;
  const processes = victims.slice(0, -1).map((victim) =>
    sim.spawn(`kube-scheduler preempting ${objectKey(victim)}`, async () => {
      if (!(await preempt(attempt, victim))) gone = false;
    }),
  );
  for (const process of processes) await sim.join(process);
  if (!gone) return false;
  const last = victims.at(-1) as ReadonlyPod;
  attempt.onLastVictim(last);
  return preempt(attempt, last);
}

/** Deletes a victim, or requeues it if it's still in Permit or PreBind. Returns false if that fails. */
async function preempt(attempt: Attempt, victim: ReadonlyPod): Promise<boolean> {
  const { client, recorder, cancelBinding, preemptor, nodeName } = attempt;
  const isCanceled = cancelBinding(victim);
  if (!isCanceled) {
    const writer = await attempt.writer();
    const { namespace, name } = victim.metadata;
    const condition = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'PreemptionByScheduler',
      message: `${preemptor.spec.schedulerName}: preempting to accommodate a higher priority pod`,
    };
    const options = { kind: 'DeleteOptions', apiVersion: 'v1' };
    try {
      await writer.patch(victim, writer.withCondition(victim, condition));
      await client.delete(`/api/v1/namespaces/${namespace}/pods/${name}`, options);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      return error.status.code === 404;
    }
  }
  const where = isCanceled ? ' (in kube-scheduler memory).' : '';
  const note = `Preempted by pod ${preemptor.metadata.uid} on node ${nodeName}${where}`;
  recorder().event(victim, preemptor, 'Normal', 'Preempted', 'Preempting', note);
  return true;
}
