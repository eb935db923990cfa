/**
 * Resizes a Pod's containers while they run. The spec asks for new resources, the kubelet grants them if the node has room,
 * and the runtime applies them.
 * Source: pkg/kubelet/allocation, kuberuntime_manager.go (`doPodResizeAction`), 1.36.4; recordings/story/scenarios/resize.json.
 */

import type { Container, PodCondition, PodStatus } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, deepEqual } from '../../api/object.ts';
import { wholePodTotals } from '../../api/pod-totals.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { rfc3339 } from '../../sim/time.ts';
import { linuxResourcesOf } from '../containers/linux-resources.ts';
import { containersOf, latestStatusOf } from '../containers/restart-rules.ts';
import { StartError } from '../containers/start-error.ts';
import { statusOf } from '../status/pod-status.ts';
import { observedGenerationField, type RuntimeStatus, readySandbox } from '../status/status.ts';
import type { Worker, WorkerContext } from '../worker-context.ts';
import { findResourceShortage } from './admission.ts';

type Resources = NonNullable<Container['resources']>;
/** Maps a container's name to its requests and limits. */
type ResourcesByContainer = Readonly<Record<string, DeepReadonly<Resources>>>;

/**
 * The cgroup settings that each resource controls. The CPU limit sets `cpuQuota`, and the CPU request sets
 * `cpuShares`.
 */
const settings = { memory: ['memoryLimitInBytes'], cpu: ['cpuQuota', 'cpuShares'] } as const;

export class Allocation {
  readonly #context: WorkerContext;
  readonly #worker: Worker;
  #granted: ResourcesByContainer;
  #applied: ResourcesByContainer;
  #pending: PodCondition | undefined;
  #inProgress: PodCondition | undefined;

  constructor(context: WorkerContext, worker: Worker) {
    this.#context = context;
    this.#worker = worker;
    this.#granted = resourcesByContainer(worker.pod, worker.pod.status);
    this.#applied = this.#granted;
  }

  get pod(): ReadonlyPod {
    return withResources(this.#worker.pod, this.#granted);
  }

  get conditions(): PodCondition[] {
    return [this.#pending ?? [], this.#inProgress ?? []].flat();
  }

  /** Whether the node now has room for the pending resize. */
  get canResumeResize(): boolean {
    return this.#pending !== undefined && !findResourceShortage(this.#context, this.#worker.pod);
  }

  /** Starts any resize that the spec asks for. If the node has no room, marks the resize as pending. */
  update(): void {
    const { pod } = this.#worker;
    this.#completeIfApplied();
    const asked = resourcesByContainer(pod);
    const waiting = this.#pending;
    this.#pending = undefined;
    if (deepEqual(asked, this.#granted)) return;
    const time = rfc3339(this.#context.sim.now);
    const condition = {
      ...observedGenerationField(pod),
      status: 'True',
      lastProbeTime: time,
      lastTransitionTime: time,
    };
    const { reason = '', message } = findResourceShortage(this.#context, pod) ?? {};
    if (!message) {
      this.#granted = asked;
      this.#inProgress = { type: 'PodResizeInProgress', ...condition };
      this.#record(pod, 'ResizeStarted', 'started');
      this.#completeIfApplied();
    } else if (waiting?.observedGeneration === pod.metadata.generation) {
      this.#pending = waiting;
    } else {
      this.#pending = { type: 'PodResizePending', ...condition, reason: 'Deferred', message };
      this.#record(pod, 'ResizeDeferred', reason, message);
    }
  }

  /**
   * The names of the containers that must restart to get their new resources, because of their
   * `resizePolicy`.
   */
  containersToRestart(): string[] {
    const needsRestart = ({ name, resizePolicy = [] }: ReadonlyContainer): boolean =>
      resizePolicy.some(
        (policy) => policy.restartPolicy === 'RestartContainer' && this.#differs(name, policy.resourceName),
      );
    return containersOf(this.pod).flatMap((container) => (needsRestart(container) ? container.name : []));
  }

  /**
   * Applies a resize, and returns whether one was applied. The containers must always fit in the Pod's
   * cgroup, so the Pod's limits are raised before the containers' limits, and lowered after them.
   */
  async actuate(runtime: RuntimeStatus, starting: readonly ReadonlyContainer[]): Promise<boolean> {
    if (this.#applied === this.#granted) return false;
    const { cri } = this.#context;
    const { pod } = this;
    if (!(await this.#hasMemory(starting))) return false;
    const podSandboxId = readySandbox(runtime)?.id;
    const wanted = linuxResourcesOf(pod, undefined);
    let resources = linuxResourcesOf(withResources(pod, this.#applied), undefined);
    for (const resource of ['memory', 'cpu'] as const) {
      const updateSandbox = async (direction: 1 | -1): Promise<void> => {
        for (const key of settings[resource]) {
          const change = Number(wanted[key] ?? 0) - Number(resources[key] ?? 0);
          if (!podSandboxId || Math.sign(change) !== direction) continue;
          resources = { ...resources, [key]: wanted[key] };
          await cri.call('UpdatePodSandboxResources', { podSandboxId, overhead: {}, resources });
        }
      };
      await updateSandbox(1);
      for (const container of containersOf(pod)) {
        const { id: containerId = '', state } = latestStatusOf(runtime, container) ?? {};
        const stays = state === 'CONTAINER_RUNNING' && !starting.some(({ name }) => name === container.name);
        if (stays && this.#differs(container.name, resource))
          await cri.call('UpdateContainerResources', {
            containerId,
            linux: linuxResourcesOf(pod, container, this.#context),
          });
      }
      await updateSandbox(-1);
    }
    this.#applied = this.#granted;
    this.#worker.update('sync');
    return true;
  }

  /**
   * Fills in the resource fields of a Pod's status. A running container reports the resources that the
   * runtime has applied, which can differ from the spec during a resize.
   */
  amendStatus(status: PodStatus, previous: DeepReadonly<PodStatus>): void {
    const { pod } = this;
    for (const { name, resources = {} } of containersOf(pod)) {
      const container = statusOf(status, name);
      if (!container?.containerID) continue;
      if (resources.requests) container.allocatedResources = { ...resources.requests };
      container.resources = deepCopy<Resources>(
        (container.state?.running && this.#applied[name]) || resources,
      );
    }
    const { requests } = totals(pod);
    if (requests) status.allocatedResources = requests;
    status.resources = totals(withResources(pod, this.#applied));
    // Like a real kubelet, copy the memory request from the previous status. The cgroup doesn't store it.
    const memory = previous.phase === 'Running' && previous.resources?.requests?.['memory'];
    if (memory) status.resources.requests = { ...status.resources.requests, memory };
  }

  /** Marks the resize as complete when every running container has its new resources. */
  #completeIfApplied(): void {
    const { pod } = this;
    const runtime = this.#context.pleg.status(this.#worker.uid);
    const isBehind = (container: ReadonlyContainer): boolean =>
      latestStatusOf(runtime, container)?.state === 'CONTAINER_RUNNING' &&
      !deepEqual(this.#applied[container.name], this.#granted[container.name]);
    if (!this.#inProgress || containersOf(pod).some(isBehind)) return;
    this.#inProgress = undefined;
    this.#record(pod, 'ResizeCompleted', 'completed');
  }

  /**
   * Whether the memory in use fits the new limits. If it doesn't fit and `starting` is empty, this throws so
   * that the worker retries.
   */
  async #hasMemory(starting: readonly ReadonlyContainer[]): Promise<boolean> {
    const { pod } = this;
    const restarting = starting.map(({ name }) => name);
    const { validateMemoryResize } = await this.#context.sim.load(() => import('./memory-decrease.ts'));
    const message = await validateMemoryResize(
      this.#context,
      withResources(pod, this.#applied),
      pod,
      restarting,
    );
    if (!message || !this.#inProgress) return true;
    if (this.#inProgress.message !== message) this.#record(pod, 'ResizeError', 'error', message);
    this.#inProgress = { ...this.#inProgress, reason: 'Error', message };
    if (starting.length === 0) throw new StartError('ResizePodInPlace', message);
    return false;
  }

  #differs(container: string, resource: string): boolean {
    return (['limits', 'requests'] as const).some(
      (kind) => this.#applied[container]?.[kind]?.[resource] !== this.#granted[container]?.[kind]?.[resource],
    );
  }

  #record(pod: ReadonlyPod, reason: string, what: string, error?: string): void {
    const [initContainers, containers] = [pod.spec.initContainers, pod.spec.containers].map((list) =>
      list?.map(({ name, resources = {} }) => ({ name, resources: sortResources(resources) })),
    );
    const { generation } = pod.metadata;
    const summary = JSON.stringify({ initContainers, containers, generation, error });
    this.#context.events.record(pod, error ? 'Warning' : 'Normal', reason, `Pod resize ${what}: ${summary}`);
  }
}

/** Each container's resources from the status, or from the spec if the status doesn't have them. */
const resourcesByContainer = (pod: ReadonlyPod, status: DeepReadonly<PodStatus> = {}): ResourcesByContainer =>
  Object.fromEntries(
    containersOf(pod).map(({ name, resources = {} }) => [
      name,
      statusOf(status, name)?.resources ?? resources,
    ]),
  );

function withResources(pod: ReadonlyPod, byContainer: ResourcesByContainer): ReadonlyPod {
  const { initContainers, containers } = pod.spec;
  const change = (container: ReadonlyContainer) => ({
    ...container,
    resources: byContainer[container.name] ?? {},
  });
  return {
    ...pod,
    spec: {
      ...pod.spec,
      ...(initContainers && { initContainers: initContainers.map(change) }),
      containers: containers.map(change),
    },
  };
}

const totals = ({ spec }: ReadonlyPod): Resources =>
  sortResources({ limits: wholePodTotals(spec, 'limits'), requests: wholePodTotals(spec, 'requests') });

/** Sorts `limits` and `requests` by resource name, and drops either one if it's empty, as Go's JSON does. */
function sortResources(resources: DeepReadonly<Resources>): Resources {
  const result: Resources = {};
  for (const kind of ['limits', 'requests'] as const) {
    const entries = Object.entries(resources[kind] ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
    if (entries.length > 0) result[kind] = Object.fromEntries(entries);
  }
  return result;
}
