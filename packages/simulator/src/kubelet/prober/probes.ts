/**
 * Runs the probes of one Pod and stores their results. Source: pkg/kubelet/prober/prober_manager.go, 1.36.4.
 */

import type { PodStatus } from '../../api/generated/core-v1.ts';
import { deepCopy } from '../../api/object.ts';
import type { ReadonlyContainer } from '../../plugin-api/scheduling/readonly-pod.ts';
import { isSidecar, longRunningContainers } from '../containers/sidecars.ts';
import { isConditionTrue, podConditions, statusOf } from '../status/pod-status.ts';
import type { Worker, WorkerContext } from '../worker-context.ts';
import type { ProbedPod, ProbeKind, ProbeWorker } from './probe-worker.ts';
import { isTrusted } from './restart-times.ts';

const kinds = ['startup', 'readiness', 'liveness'] as const;

export class Probes {
  readonly #context: WorkerContext;
  readonly #worker: Worker;
  readonly #results: ProbedPod['results'] = new Map();
  #probes: ProbeWorker[] | undefined;
  #isStopped = false;

  constructor(context: WorkerContext, worker: Worker) {
    this.#context = context;
    this.#worker = worker;
    // A restarted kubelet starts with the results that are in the Pod's status.
    const { status } = worker.pod;
    for (const { name } of longRunningContainers(worker.pod)) {
      const { containerID, started } = statusOf(status, name) ?? {};
      if (started) this.#results.set(`${containerID} startup`, true);
      if (isConditionTrue(status, 'Ready')) this.#results.set(`${containerID} readiness`, true);
    }
  }

  /** Starts the probes. Call this after the Pod's volumes are mounted. */
  async start(): Promise<void> {
    if (this.#probes) return;
    const worker = this.#worker;
    for (const { name } of longRunningContainers(worker.pod)) {
      const status = statusOf(worker.pod.status, name);
      if (status && !isTrusted(this.#context, status))
        this.#results.delete(`${status.containerID} readiness`);
    }
    const probed: ProbedPod = {
      pod: () => worker.pod,
      results: this.#results,
      // Startup and liveness probes end as soon as the Pod starts terminating. Sidecars keep theirs.
      isProbeFinished: (container, kind) =>
        this.#isStopped ||
        this.#context.isStopped ||
        (worker.terminating && kind !== 'readiness' && !isSidecar(container)),
      isCanceled: () => worker.terminating,
      onResultChanged: (...change) => this.#onResultChanged(...change),
    };
    this.#probes = [];
    for (const container of longRunningContainers(worker.pod))
      for (const kind of kinds) {
        const probe = container[`${kind}Probe`];
        if (!probe) continue;
        const { ProbeWorker } = await this.#context.sim.load(() => import('./probe-worker.ts'));
        this.#probes.push(new ProbeWorker(this.#context, probed, container, kind, probe));
      }
  }

  stop(): void {
    this.#isStopped = true;
  }

  passes(container: ReadonlyContainer, containerID: string | undefined, kind: ProbeKind): boolean {
    return !container[`${kind}Probe`] || this.#results.get(`${containerID} ${kind}`) === true;
  }

  /** The failed probe that requires the container to be stopped, if there is one. */
  failedProbe(containerID: string): 'liveness' | 'startup' | undefined {
    return (['liveness', 'startup'] as const).find(
      (kind) => this.#results.get(`${containerID} ${kind}`) === false,
    );
  }

  /** Fills in `started` and `ready`. A container that isn't ready is probed right away. */
  updatePodStatus(podStatus: PodStatus): void {
    const { statuses, random } = this.#context;
    for (const container of longRunningContainers(this.#worker.pod)) {
      const status = statusOf(podStatus, container.name);
      if (!status?.state?.running) continue;
      status.started = this.passes(container, status.containerID, 'startup');
      status.ready = status.started && this.passes(container, status.containerID, 'readiness');
      // A real kubelet skips a new sidecar's first readiness probe if the status doesn't say "running" yet.
      // That depends on timing, so the simulation flips a coin.
      const isEarly = (): boolean =>
        isSidecar(container) &&
        !statusOf(statuses.get(this.#worker.pod), container.name)?.state?.running &&
        random.below(2) === 0;
      if (!status.started || status.ready) continue;
      const skipsProbe = isEarly();
      for (const probe of this.#probes ?? [])
        if (probe.container.name === container.name && probe.kind === 'readiness')
          probe.handleNotReady(skipsProbe);
    }
  }

  /** Puts a changed probe result into the Pod's status right away, without waiting for `syncPod`. */
  #onResultChanged(name: string, kind: ProbeKind, passes: boolean): void {
    const { statuses, sim, random } = this.#context;
    const { pod } = this.#worker;
    if (this.#isStopped || (kind === 'liveness' && passes)) return;
    const previous = statuses.get(pod);
    const status = deepCopy<PodStatus>(previous);
    const container = statusOf(status, name);
    // On a real node, the status update for a passed startup probe doesn't always reach the API server,
    // because a newer status can replace it first. Here, the update has a 50% chance of being skipped.
    const isSuperseded = kind === 'startup' && passes && random.below(2) === 0;
    if (container?.state?.running && kind !== 'liveness' && !isSuperseded) {
      container[kind === 'startup' ? 'started' : 'ready'] = passes;
      if (kind === 'readiness') status.conditions = podConditions(pod, status, previous, sim.now);
      statuses.set(pod, status);
    }
    this.#worker.update('sync');
  }
}
