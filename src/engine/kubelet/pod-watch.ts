/**
 * Looks after a pod that needs more than a start: probes, restarts, init containers, resources, a deadline, and its end.
 * Loads for the first such pod. Source: pkg/kubelet/kubelet.go (`SyncPod`), active_deadline.go, 1.36.4.
 */
import type { Container, Pod, PodCondition, PodStatus } from '../api/core-v1.ts';
import { type DeepReadonly, deepCopy } from '../api/object.ts';
import type { Cancel } from '../sim/simulation.ts';
import { EPOCH_SECONDS, micros, parseRfc3339, rfc3339, seconds } from '../sim/time.ts';
import { objection } from './admission.ts';
import {
  containerStatuses,
  endedVerdict,
  isTerminal,
  isTrue,
  podConditions,
  podPhase,
} from './full-status.ts';
import { removeContainers, removeSuperseded } from './garbage.ts';
import { killContainer, killPod } from './kill-pod.ts';
import { podActions } from './pod-actions.ts';
import { Probes } from './probes.ts';
import { gatesHaveMoved } from './readiness-gates.ts';
import { Allocation } from './resize.ts';
import { containersOf, mayRestartAll, mustRestartAll } from './restart-rules.ts';
import { isSidecar } from './sidecars.ts';
import { StartFailures } from './start-failure.ts';
import {
  containersNamed,
  generateStatus,
  observed,
  type RuntimeStatus,
  readySandbox,
  withTransition,
} from './status.ts';
import { terminatePod } from './terminate-pod.ts';
import type { Ending, Watch, Worker, WorkerContext } from './worker-context.ts';

const DEADLINE: Ending = {
  reason: 'DeadlineExceeded',
  message: 'Pod was active on the node longer than the specified deadline',
};

export class PodWatch implements Watch {
  readonly probes: Probes;
  readonly failures: StartFailures;
  readonly allocation: Allocation;
  /** The restart count of each container's next start. It outlasts the containers. */
  readonly nextAttempts: Map<string, number> = new Map();
  readonly gatesHaveMoved: typeof gatesHaveMoved = gatesHaveMoved;
  ending: Ending | undefined;
  readonly #context: WorkerContext;
  readonly #worker: Worker;
  #cancelDeadline: Cancel | undefined;

  constructor(context: WorkerContext, worker: Worker) {
    this.#context = context;
    this.#worker = worker;
    this.probes = new Probes(context, worker);
    this.failures = new StartFailures(context, worker);
    this.allocation = new Allocation(context, worker);
  }

  /** The pod with the resources that the node has granted. */
  get pod(): DeepReadonly<Pod> {
    return this.allocation.pod;
  }

  /** Reports the status. If the pod is rejected or has run its course, its worker is terminating afterward. */
  async beginSync(isFirst: boolean): Promise<void> {
    if (isFirst && !this.pod.status.startTime) await this.#admit();
    if (isFirst) this.#forgetAddress();
    this.allocation.update();
    this.#watchDeadline();
    if (this.report()) this.#worker.update('kill');
    removeSuperseded(this.#context, this.#context.pleg.status(this.#worker.uid));
  }

  /** Stops what can't go on as it is, and returns the containers to start. Rejects with a CriError. */
  async prepare(
    runtime: RuntimeStatus,
  ): Promise<{ start: readonly DeepReadonly<Container>[]; acted: boolean }> {
    const context = this.#context;
    const { pod } = this;
    if (pod.spec.imagePullSecrets)
      await (await context.sim.load(() => import('./pull-credentials.ts'))).checkPullSecrets(context, pod);
    this.probes.start();
    for (const { metadata } of runtime.containers)
      this.nextAttempts.set(metadata.name, (metadata.attempt ?? 0) + 1);
    if (isTrue(context.statuses.get(pod), 'AllContainersRestarting')) {
      await this.#removeAll(runtime);
      return { start: [], acted: true };
    }
    const { kill, start } = podActions(pod, runtime, this.probes, this.allocation.needRestart());
    if (kill !== 'pod') {
      for (const each of kill) await killContainer(context, pod, { ...each, name: each.container.name });
      return { start, acted: (await this.allocation.actuate(runtime, start)) || kill.length > 0 };
    }
    if (start.length > 0)
      context.events.record(
        pod,
        'Normal',
        'SandboxChanged',
        'Pod sandbox changed, it will be killed and re-created.',
      );
    await killPod(context, pod);
    // PLEG has to see a sidecar end before it's removed.
    if (pod.spec.initContainers?.some(isSidecar)) await context.pleg.relist(this.#worker.uid);
    // Init containers run again in the new sandbox.
    for (const { name } of start.length > 0 ? (pod.spec.initContainers ?? []) : [])
      await removeContainers(context, containersNamed(runtime, name));
    return { start, acted: true };
  }

  terminate(): Promise<void> {
    this.#cancelDeadline?.();
    return terminatePod(this.#context, this.#worker, this);
  }

  /**
   * Sets the status for what is known now. Returns whether the pod has run its course. Its phase only says so when its
   * sandbox is stopped, too, and never changes after that.
   */
  report(isStopped = false, pod: DeepReadonly<Pod> = this.pod): boolean {
    const { sim, statuses, pleg, hostIP, events, workers } = this.#context;
    const previous = statuses.get(pod);
    if (isTerminal(previous.phase) || !workers.has(this.#worker.uid)) return true;
    const runtime = pleg.status(this.#worker.uid);
    const input = { pod, runtime, reasons: this.failures.reasons, previous };
    const status = {
      ...generateStatus(pod, runtime, previous, hostIP, sim.now),
      ...containerStatuses(input),
    };
    const phase = podPhase(input, status, isStopped);
    // An eviction only shows once the containers have stopped, and not at all if they all exit with 0.
    const ending = this.ending === DEADLINE || (isStopped && phase !== 'Succeeded') ? this.ending : undefined;
    status.phase = ending ? 'Failed' : phase;
    if (ending === DEADLINE) events.record(pod, 'Normal', ending.reason, ending.message);
    this.probes.amend(status);
    this.allocation.amend(status, previous);
    status.conditions = [
      ...(isStopped ? this.#disruption(previous) : this.allocation.conditions),
      ...podConditions(pod, status, previous, sim.now),
      ...this.#restartingAll(runtime, status, previous),
    ];
    const isOver = isTerminal(status.phase);
    if (isOver && !isStopped) status.phase = previous.phase ?? 'Pending';
    else if (ending) Object.assign(status, { reason: ending.reason, message: ending.message });
    statuses.set(pod, status);
    return isOver;
  }

  async #admit(): Promise<void> {
    const { sim, events, statuses } = this.#context;
    const { pod } = this;
    const refusal = await objection(this.#context, pod);
    if (!refusal) return;
    events.record(pod, 'Warning', refusal.reason, refusal.message);
    statuses.set(pod, {
      ...observed(pod),
      phase: 'Failed',
      message: `Pod was rejected: ${refusal.message}`,
      reason: refusal.reason,
      startTime: rfc3339(sim.now),
      ...(pod.status.qosClass && { qosClass: pod.status.qosClass }),
    });
  }

  /** The runtime only knows the address of a running sandbox, and a kubelet that's started again remembers none. */
  #forgetAddress(): void {
    const { pleg, statuses } = this.#context;
    const { pod } = this;
    const { podIP, podIPs, ...status } = deepCopy<PodStatus>(statuses.get(pod));
    if (podIP && !pod.spec.hostNetwork && !readySandbox(pleg.status(this.#worker.uid)))
      statuses.set(pod, status);
  }

  #disruption(previous: DeepReadonly<PodStatus>): PodCondition[] {
    if (!this.ending?.isDisruption) return [];
    const verdict = { status: 'True', reason: 'TerminationByKubelet', message: this.ending.message };
    return [
      withTransition(
        { type: 'DisruptionTarget', ...observed(this.pod), ...verdict },
        previous,
        this.#context.sim.now,
      ),
    ];
  }

  /** It's true from the exit that asks for it until all containers are removed. */
  #restartingAll(
    runtime: RuntimeStatus,
    { phase }: PodStatus,
    previous: DeepReadonly<PodStatus>,
  ): PodCondition[] {
    const { pod } = this;
    if (!mayRestartAll(pod)) return [];
    const type = 'AllContainersRestarting';
    const isUnderWay =
      isTrue(previous, type) &&
      containersOf(pod).some(({ name }) => containersNamed(runtime, name).length > 0);
    const verdict =
      isUnderWay || mustRestartAll(pod, runtime)
        ? {
            status: 'True',
            reason: 'RestartAllContainersStarted',
            message: 'container exited with restart policy rule',
          }
        : { status: 'False' };
    return [withTransition({ type, ...(endedVerdict(phase) ?? verdict) }, previous, this.#context.sim.now)];
  }

  /** The sandbox and the volumes stay. */
  async #removeAll(runtime: RuntimeStatus): Promise<void> {
    for (const { name } of containersOf(this.pod).reverse())
      for (const { id, state } of containersNamed(runtime, name)) {
        if (state === 'CONTAINER_RUNNING') {
          await killContainer(this.#context, this.pod, { id, name, message: 'killing', graceSeconds: 0 });
          await this.#context.pleg.relist(this.#worker.uid);
        }
        await this.#context.cri.call('RemoveContainer', { containerId: id });
      }
    this.#worker.update('update');
  }

  /** The time counts from the pod's start on the node. */
  #watchDeadline(): void {
    const { sim, statuses } = this.#context;
    const span = this.pod.spec.activeDeadlineSeconds;
    if (span === undefined) return;
    const { startTime = rfc3339(sim.now) } = statuses.get(this.pod);
    const left = seconds((parseRfc3339(startTime) ?? 0) - EPOCH_SECONDS + span) - sim.now;
    this.#cancelDeadline?.();
    if (left <= 0) this.ending ??= DEADLINE;
    else this.#cancelDeadline = sim.after(micros(left), () => this.#worker.update('sync'));
  }
}
