/**
 * Tracks why a Pod's containers failed to start, and schedules the retry.
 * Source: pkg/kubelet/{reason_cache,pod_workers}.go.
 */

import { objectKey } from '../../api/object.ts';
import { CriError } from '../../api/types/cri-v1.ts';
import type { ReadonlyContainer } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { Cancel } from '../../sim/simulation.ts';
import { STEP } from '../../sim/step.ts';
import { type Micros, micros, seconds } from '../../sim/time.ts';
import type { RuntimeStatus } from '../status/status.ts';
import type { Worker, WorkerContext } from '../worker-context.ts';
import { type CrashBackOff, checkCrashBackOff } from './crash-back-off.ts';
import { StartError } from './start-error.ts';

/**
 * How long the kubelet waits before it retries a failed sync, unless a container is in a back-off.
 * `retryDelay` lengthens the wait by a random 0 to 50%.
 */
export const RETRY_MICROS: Micros = seconds(10);
const RETRY_MICROS_MAX = seconds(60);
/** How often the kubelet checks which Pods are due for a sync, which matches their containers to the spec. */
const TICK_MICROS = seconds(1);

/** The reason to report for a failure in textbook step 19 (inspect the image) or 20 (create the container). */
const reasonsByStep: Readonly<Record<number, string>> = {
  [STEP.imagePull]: 'ImageInspectError',
  [STEP.createContainer]: 'CreateContainerError',
};

export class StartFailures {
  /** The latest error of each container that failed to start, by container name. */
  readonly reasons: Map<string, StartError> = new Map();
  readonly #context: WorkerContext;
  readonly #worker: Worker;
  readonly #backOff: CrashBackOff = new Map();
  readonly #ofThisSync: StartError[] = [];
  #hasWaitedForNetwork = false;

  constructor(context: WorkerContext, worker: Worker) {
    this.#context = context;
    this.#worker = worker;
  }

  /**
   * Rejects with a StartError if the Pod needs a network and the node's network isn't ready.
   * In that case, the kubelet soon tries again to start the Pod.
   */
  async requireNetwork(): Promise<void> {
    const { networkError, events, sim } = this.#context;
    const { pod } = this.#worker;
    if (!networkError || pod.spec.hostNetwork) return;
    const message = `network is not ready: ${networkError}`;
    events.record(pod, 'Warning', 'NetworkNotReady', message);
    const { mountWithoutNetwork } = await sim.load(() => import('../volumes/unwatched-volumes.ts'));
    if (!this.#hasWaitedForNetwork) mountWithoutNetwork(this.#context, this.#worker);
    this.#hasWaitedForNetwork = true;
    throw new StartError('NetworkNotReady', message, sim.now + TICK_MICROS);
  }

  /** Throws a StartError if the container is in CrashLoopBackOff and can't be restarted yet. */
  beforeStart(container: ReadonlyContainer, runtime: RuntimeStatus): void {
    this.reasons.delete(container.name);
    checkCrashBackOff(this.#context, this.#worker.pod, container, runtime, this.#backOff);
  }

  /** Records a StartError or CriError as the reason for a failed start, and posts an Event. Rethrows other errors. */
  startFailed({ name }: ReadonlyContainer, error: unknown): void {
    if (!(error instanceof StartError || error instanceof CriError)) throw error;
    const { sim, events } = this.#context;
    const failure =
      error instanceof StartError
        ? error
        : new StartError(reasonsByStep[sim.step ?? 0] ?? 'RunContainerError', error.message);
    const { reason, message } = failure;
    const detail = reason.includes('Image') ? reason : message;
    this.reasons.set(name, failure);
    this.#ofThisSync.push(failure);
    if (reason !== 'CrashLoopBackOff' && reason !== 'PostStartHookError')
      events.record(this.#worker.pod, 'Warning', 'Failed', `Error: ${detail}`, name);
  }

  sandboxFailed(error: unknown): void {
    const { pod, terminating } = this.#worker;
    if (!(error instanceof CriError) || terminating) return;
    const message = `Failed to create pod sandbox: ${error}`;
    this.#context.events.record(pod, 'Warning', 'FailedCreatePodSandBox', message);
  }

  /**
   * Throws if a container failed to start in this sync. If several failed, the error comes from the container
   * that can be retried soonest.
   */
  throwIfAny(): void {
    const end = ({ until }: StartError): number => until ?? Number.MAX_SAFE_INTEGER;
    const [first] = this.#ofThisSync.splice(0).sort((a, b) => end(a) - end(b));
    if (first) throw first;
  }

  /** Records a failed sync in the trace and schedules a retry. Returns a function that cancels the retry. */
  syncFailed(error: unknown): Cancel {
    if (!(error instanceof StartError || error instanceof CriError)) throw error;
    const { sim, emit, updates, name } = this.#context;
    const { pod, uid } = this.#worker;
    const cause = emit('sync.finished', {
      pod: objectKey(pod),
      error: error instanceof StartError ? `${error.reason}: ${error.message}` : String(error),
    });
    const until = error instanceof StartError ? error.until : undefined;
    const wait = until ? Math.min(Math.max(until - sim.now, 0), RETRY_MICROS_MAX) : RETRY_MICROS;
    return sim.after(retryDelay(this.#context, wait), () =>
      sim.spawn(`${name} retry`, async () => {
        sim.cause = cause;
        updates.send({ operation: 'SYNC', uid });
      }),
    );
  }
}

/** Adds jitter to a wait, and rounds it up to the sync loop's next tick. */
export function retryDelay({ sim, random }: Pick<WorkerContext, 'sim' | 'random'>, wait: number): Micros {
  const due = sim.now + wait + random.below(Math.floor(wait / 2) + 1);
  return micros(Math.ceil(due / TICK_MICROS) * TICK_MICROS - sim.now);
}
