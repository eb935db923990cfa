/**
 * A simulated cluster on which a rehearsal plays its events. It takes a snapshot of a workload's fleet (its
 * Pods and the nodes) whenever that changes.
 */

import type { Event } from '@one-pod/simulator/api/generated/core-v1.ts';
import { exportKinds } from '@one-pod/simulator/workbench/export/fields.ts';
import { Cluster, type Pod } from '#engine';
import { type ApplyResult, applyOrThrow } from '../../../explain/manifest/apply.ts';
import {
  buildClusterExport,
  causeOfRejection,
  diagnosePod,
  locateInManifest,
} from '../../../explain/manifest/diagnosis.ts';
import { createAssumedObjects } from '../../../explain/manifest/fit.ts';
import { desiredPodCount, type Workload } from '../../../explain/manifest/workloads.ts';
import { type Fleet, type FleetPod, FleetWatch, workloadKey } from '../../../explain/questions/fleet.ts';
import { stateOf } from '../../../explain/questions/pod-state.ts';
import type { Cause } from '../../../explain/why/causes/cause.ts';
import { clueIn } from '../../../explain/why/messages/clues.ts';
import type { RehearsalPlan, RehearsedWorkload } from './plan.ts';
import { sigterms } from './report.ts';
import { UnluckyNode } from './unlucky-node.ts';

export interface FleetSnapshot {
  /** The simulated time since the event began. */
  readonly micros: number;
  readonly fleet: Fleet;
}

/**
 * How long to wait for progress beyond a workload's own delays, and how much longer if a controller is
 * backing off.
 */
const PATIENCE_SECONDS = 60;
const BACK_OFF_SECONDS = 400;

export const readyPods = ({ pods, nodes }: Fleet): FleetPod[] =>
  pods.filter(
    ({ state, node }) => state === 'ready' && !nodes.some(({ name, isDown }) => isDown && name === node),
  );

export class RehearsalStage {
  readonly cluster: Cluster;
  readonly watch = new FleetWatch();
  readonly plan: RehearsalPlan;
  readonly #onPodChange: (() => void) | undefined;
  readonly #snapshots = new Map<RehearsedWorkload, FleetSnapshot[]>();
  readonly #lastJson = new Map<RehearsedWorkload, string>();
  /**
   * The states that each Pod has been in. A crashing Pod repeats the same ones, which doesn't count as
   * progress.
   */
  readonly #seen = new Set<string>();
  /**
   * The first Pod of each workload whose `nodeName` doesn't exist. It's saved for the diagnosis, because
   * Kubernetes deletes it and every replacement.
   */
  readonly #orphans = new Map<RehearsedWorkload, Pod>();
  #lastProgressAt = 0;
  #began = 0;

  /** @param onPodChange called whenever a Pod reaches a new state */
  constructor(plan: RehearsalPlan, onPodChange?: () => void) {
    this.plan = plan;
    this.#onPodChange = onPodChange;
    const server = {
      startSeconds: plan.setup.startSeconds,
      stopSeconds: sigterms[plan.setup.sigterm].seconds,
    };
    this.cluster = new Cluster({
      ...plan.fit.options,
      standIns: { ...plan.fit.options.standIns, server },
      ...(plan.isUnlucky && { scheduler: { score: [{ plugin: UnluckyNode, weight: 100 }] } }),
      explainsWaits: false,
    });
  }

  /** Prepares the cluster and applies the manifest. Throws BadInput if kubectl rejects an object. */
  async apply(): Promise<ApplyResult> {
    const { cluster, watch, plan } = this;
    await cluster.sleep('0s');
    for (const { kv } of cluster.trace.untraced) watch.store(kv.key, kv.value);
    for (const event of cluster.trace.events) watch.handleEvent(event);
    cluster.trace.subscribe((event) => watch.handleEvent(event) && this.#record());
    await createAssumedObjects(cluster, plan.fit);
    this.startRecording();
    return applyOrThrow(cluster, plan.applied, plan.setup.namespace);
  }

  /** Discards the snapshots so far, and starts recording a new event. */
  startRecording(): void {
    this.#began = this.#lastProgressAt = this.cluster.now;
    this.#snapshots.clear();
    this.#lastJson.clear();
    this.#record();
  }

  /** Returns a workload's snapshots so far, ending with its current state. */
  snapshotsOf(subject: RehearsedWorkload): FleetSnapshot[] {
    return [
      ...(this.#snapshots.get(subject) ?? []),
      { micros: this.cluster.now - this.#began, fleet: this.fleetOf(subject) },
    ];
  }

  fleetOf({ key, peers }: RehearsedWorkload): Fleet {
    const hasReadyPeers = peers.some((peer) =>
      readyPods(this.watch.fleet(peer)).some(({ requests }) => requests !== 'failed'),
    );
    return { ...this.watch.fleet(key), hasReadyPeers };
  }

  /**
   * Returns the name of a container that a probe killed during startup, if any. Its Pod can still look ready
   * if it has no readiness probe.
   */
  killedByProbe(subject: RehearsedWorkload): string | undefined {
    if (this.plan.setup.startSeconds === 0) return undefined;
    const uids = this.podsOf(subject).map(({ metadata }) => metadata.uid);
    return this.watch
      .list<Event>('Event')
      .filter(({ reason, involvedObject }) => reason === 'Killing' && uids.includes(involvedObject.uid))
      .map(({ message }) => clueIn(message))
      .find((clue) => clue?.kind === 'killed by probe')?.value;
  }

  podsOf({ key }: RehearsedWorkload): Pod[] {
    return this.watch.list<Pod>('Pod').filter((pod) => this.watch.workloadOf(pod) === key);
  }

  /** What keeps the workload's next Pod from getting ready, going by the cluster's present state. */
  async causeOf(subject: RehearsedWorkload): Promise<Cause | undefined> {
    const { rejection } = this.fleetOf(subject);
    const orphan = this.#orphans.get(subject);
    const pod = orphan ?? this.podsOf(subject).find((each) => !['ready', 'stopping'].includes(stateOf(each)));
    const stored = [...exportKinds.keys()].flatMap((kind) => this.watch.list(kind));
    const cause = pod
      ? await diagnosePod(buildClusterExport(orphan ? [...stored, orphan] : stored), pod)
      : rejection && causeOfRejection(rejection);
    const { manifest, mismatches } = this.plan;
    return cause ? locateInManifest(cause, manifest.objects, subject.document, mismatches) : undefined;
  }

  stored<T extends Workload = Workload>({ kind, key }: RehearsedWorkload): T | undefined {
    return this.watch.list<T>(kind).find((each) => workloadKey(each) === key);
  }

  desiredReplicas(subject: RehearsedWorkload): number {
    const stored = this.stored(subject);
    return Math.max(
      1,
      (stored && desiredPodCount(stored)) ?? 1,
      subject.autoscaler?.[0].spec?.minReplicas ?? 1,
    );
  }

  /** Whether a workload has all its Pods, all are ready, and none is terminating. */
  isFullyReady(subject: RehearsedWorkload): boolean {
    const fleet = this.fleetOf(subject);
    return (
      fleet.pods.length >= this.desiredReplicas(subject) &&
      readyPods(fleet).length === fleet.pods.length &&
      !this.killedByProbe(subject)
    );
  }

  /** The longest that one of the manifest's Pods may take to stop, and its successor to become available, in seconds. */
  get patience(): number {
    const delays = this.plan.subjects.map((subject) => {
      const { spec, containers, workload } = subject;
      const probes = containers.flatMap(({ container }) =>
        [container.startupProbe ?? [], container.readinessProbe ?? []].flat(),
      );
      const probing = probes.map(
        ({ initialDelaySeconds = 0, periodSeconds = 10, successThreshold = 1 }) =>
          initialDelaySeconds + periodSeconds * successThreshold,
      );
      const hooks =
        JSON.stringify(containers.map(({ container }) => container.lifecycle?.postStart)).match(/\d+/g) ?? [];
      const { minReadySeconds = 0 } = (workload.spec ?? {}) as { minReadySeconds?: number };
      const waits = [
        ...probing,
        ...hooks.map((each) => Math.min(Number(each), BACK_OFF_SECONDS)),
        minReadySeconds,
        spec.terminationGracePeriodSeconds ?? 30,
      ];
      return waits.reduce((sum, each) => sum + each, this.fleetOf(subject).rejection ? BACK_OFF_SECONDS : 0);
    });
    return PATIENCE_SECONDS + this.plan.setup.startSeconds + Math.min(Math.max(...delays), 7_200);
  }

  /** Lets time pass until `isDone`, or until nothing new has happened for a while. */
  async runUntil(isDone: () => boolean, atLeastSeconds = 0): Promise<void> {
    const { cluster, plan } = this;
    const from = cluster.now;
    // Limit the number of state changes, because a controller whose Pods fail at once makes new ones forever.
    const seenMax =
      this.#seen.size +
      20 * plan.subjects.reduce((sum, each) => sum + this.desiredReplicas(each) + plan.setup.nodes, 0);
    while (!isDone() && this.#seen.size < seenMax) {
      const quiet = (cluster.now - Math.max(from, this.#lastProgressAt)) / 1e6;
      if (quiet > this.patience && cluster.now - from > atLeastSeconds * 1e6) return;
      await cluster.sleep(quiet > 10 ? '5s' : '1s');
    }
    // Let things settle: kube-proxy writes its rules once a second, and a Pod without a readiness probe is
    // ready before its app listens.
    await cluster.sleep(`${2 + plan.setup.startSeconds}s`);
  }

  #noteOrphan(subject: RehearsedWorkload): void {
    const { nodeName } = subject.spec;
    if (!nodeName || this.watch.list('Node').some(({ metadata }) => metadata.name === nodeName)) return;
    const pod = this.podsOf(subject).find(({ spec }) => spec.nodeName === nodeName);
    if (pod) this.#orphans.set(subject, pod);
  }

  #record(): void {
    const { now } = this.cluster;
    for (const subject of this.plan.subjects) {
      const fleet = this.fleetOf(subject);
      const json = JSON.stringify(fleet);
      if (json === this.#lastJson.get(subject)) continue;
      this.#lastJson.set(subject, json);
      const snapshots = this.#snapshots.get(subject) ?? [];
      snapshots.push({ micros: now - this.#began, fleet });
      this.#snapshots.set(subject, snapshots);
      if (this.#orphans.has(subject)) continue;
      this.#noteOrphan(subject);
      const before = this.#seen.size;
      for (const { uid, state } of fleet.pods) this.#seen.add(`${uid} ${state}`);
      if (this.#seen.size === before) continue;
      this.#lastProgressAt = now;
      this.#onPodChange?.();
    }
  }
}
