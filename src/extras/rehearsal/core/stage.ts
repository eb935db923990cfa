/** A new cluster with the manifest on it. It records how each workload's fleet changes. */
import { Cluster, type Pod } from '#engine';
import type { Event } from '../../../engine/api/generated/core-v1.ts';
import { readKinds } from '../../../engine/workbench/export/fields.ts';
import { type Applied, applyValid } from '../../../explain/manifest/apply.ts';
import { causeOfPod, causeOfRejection, exportOf, inManifest } from '../../../explain/manifest/diagnosis.ts';
import { prepare } from '../../../explain/manifest/fit.ts';
import { type Workload, wantedBy } from '../../../explain/manifest/workloads.ts';
import { type Fleet, type FleetPod, FleetWatch, workloadKey } from '../../../explain/questions/fleet.ts';
import { stateOf } from '../../../explain/questions/pod-state.ts';
import type { Cause } from '../../../explain/why/causes/cause.ts';
import { clueIn } from '../../../explain/why/messages/clues.ts';
import type { Plan, Subject } from './plan.ts';
import { sigterms } from './report.ts';
import { UnluckyNode } from './unlucky-node.ts';

export interface Take {
  /** Since the event began. */
  readonly micros: number;
  readonly fleet: Fleet;
}

/** In seconds: how long we wait for news beyond a workload's own delays, and for a controller that's backing off. */
const PATIENCE = 60;
const BACK_OFF = 400;

export const readyPods = ({ pods, nodes }: Fleet): FleetPod[] =>
  pods.filter(
    ({ state, node }) => state === 'ready' && !nodes.some(({ name, isDown }) => isDown && name === node),
  );

export class Stage {
  readonly cluster: Cluster;
  readonly watch = new FleetWatch();
  readonly plan: Plan;
  readonly #onNews: (() => void) | undefined;
  readonly #takes = new Map<Subject, Take[]>();
  readonly #lastJson = new Map<Subject, string>();
  /** A Pod that crashes goes through the same states again and again, which isn't news. */
  readonly #seen = new Set<string>();
  /** A workload's first Pod, if its `nodeName` names no node. Kubernetes deletes it, and each replacement, too. */
  readonly #orphans = new Map<Subject, Pod>();
  #newsAt = 0;
  #began = 0;

  /** @param onNews is called whenever a Pod reaches a new state */
  constructor(plan: Plan, onNews?: () => void) {
    this.plan = plan;
    this.#onNews = onNews;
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

  /** Throws BadInput if kubectl rejects an object. */
  async apply(): Promise<Applied> {
    const { cluster, watch, plan } = this;
    await cluster.sleep('0s');
    for (const { kv } of cluster.trace.untraced) watch.store(kv.key, kv.value);
    for (const event of cluster.trace.events) watch.take(event);
    cluster.trace.subscribe((event) => watch.take(event) && this.#record());
    await prepare(cluster, plan.fit);
    this.begin();
    return applyValid(cluster, plan.applied, plan.setup.namespace);
  }

  /** Starts a new recording. */
  begin(): void {
    this.#began = this.#newsAt = this.cluster.now;
    this.#takes.clear();
    this.#lastJson.clear();
    this.#record();
  }

  /** The recording so far. Its last take is the present. */
  takesOf(subject: Subject): Take[] {
    return [
      ...(this.#takes.get(subject) ?? []),
      { micros: this.cluster.now - this.#began, fleet: this.fleetOf(subject) },
    ];
  }

  fleetOf({ key, peers }: Subject): Fleet {
    const hasReadyPeers = peers.some((peer) =>
      readyPods(this.watch.fleet(peer)).some(({ requests }) => requests !== 'failed'),
    );
    return { ...this.watch.fleet(key), hasReadyPeers };
  }

  /** The name of a container that a probe has killed while it was starting. Without a readiness probe, it looks ready. */
  killedByProbe(subject: Subject): string | undefined {
    if (this.plan.setup.startSeconds === 0) return undefined;
    const uids = this.podsOf(subject).map(({ metadata }) => metadata.uid);
    return this.watch
      .list<Event>('Event')
      .filter(({ reason, involvedObject }) => reason === 'Killing' && uids.includes(involvedObject.uid))
      .map(({ message }) => clueIn(message))
      .find((clue) => clue?.kind === 'killed by probe')?.value;
  }

  podsOf({ key }: Subject): Pod[] {
    return this.watch.list<Pod>('Pod').filter((pod) => this.watch.workloadOf(pod) === key);
  }

  /** What keeps the workload's next Pod from getting ready, going by the cluster's present state. */
  async causeOf(subject: Subject): Promise<Cause | undefined> {
    const { rejection } = this.fleetOf(subject);
    const orphan = this.#orphans.get(subject);
    const pod = orphan ?? this.podsOf(subject).find((each) => !['ready', 'stopping'].includes(stateOf(each)));
    const stored = [...readKinds.keys()].flatMap((kind) => this.watch.list(kind));
    const found = pod
      ? await causeOfPod(exportOf(orphan ? [...stored, orphan] : stored), pod)
      : rejection && causeOfRejection(rejection);
    const { manifest, mismatches } = this.plan;
    return found ? inManifest(found, manifest.objects, subject.document, mismatches) : undefined;
  }

  stored<T extends Workload = Workload>({ kind, key }: Subject): T | undefined {
    return this.watch.list<T>(kind).find((each) => workloadKey(each) === key);
  }

  wanted(subject: Subject): number {
    const stored = this.stored(subject);
    return Math.max(1, (stored && wantedBy(stored)) ?? 1, subject.autoscaler?.[0].spec?.minReplicas ?? 1);
  }

  /** Whether it has all its Pods, they're ready, and no other is on its way out. */
  isWhole(subject: Subject): boolean {
    const fleet = this.fleetOf(subject);
    return (
      fleet.pods.length >= this.wanted(subject) &&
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
      const own = [
        ...probing,
        ...hooks.map((each) => Math.min(Number(each), BACK_OFF)),
        minReadySeconds,
        spec.terminationGracePeriodSeconds ?? 30,
      ];
      return own.reduce((sum, each) => sum + each, this.fleetOf(subject).rejection ? BACK_OFF : 0);
    });
    return PATIENCE + this.plan.setup.startSeconds + Math.min(Math.max(...delays), 7_200);
  }

  /** Lets time pass until `isDone`, or until nothing new has happened for a while. */
  async until(isDone: () => boolean, atLeastSeconds = 0): Promise<void> {
    const { cluster, plan } = this;
    const from = cluster.now;
    // A controller whose Pods fail at once makes new ones forever.
    const mostNews =
      this.#seen.size +
      20 * plan.subjects.reduce((sum, each) => sum + this.wanted(each) + plan.setup.nodes, 0);
    while (!isDone() && this.#seen.size < mostNews) {
      const quiet = (cluster.now - Math.max(from, this.#newsAt)) / 1e6;
      if (quiet > this.patience && cluster.now - from > atLeastSeconds * 1e6) return;
      await cluster.sleep(quiet > 10 ? '5s' : '1s');
    }
    // kube-proxy writes its rules once a second. Without a readiness probe, a Pod is ready before its app listens.
    await cluster.sleep(`${2 + plan.setup.startSeconds}s`);
  }

  #noteOrphan(subject: Subject): void {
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
      const takes = this.#takes.get(subject) ?? [];
      takes.push({ micros: now - this.#began, fleet });
      this.#takes.set(subject, takes);
      if (this.#orphans.has(subject)) continue;
      this.#noteOrphan(subject);
      const before = this.#seen.size;
      for (const { uid, state } of fleet.pods) this.#seen.add(`${uid} ${state}`);
      if (this.#seen.size === before) continue;
      this.#newsAt = now;
      this.#onNews?.();
    }
  }
}
