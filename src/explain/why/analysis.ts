/** "Why is my Pod pending?" for one cluster: which Pods are waiting, and the answer for each. */
import { controllerOf, objectKey } from '@one-pod/simulator/api/object.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { groupBy } from '../group-by.ts';
import { conditionOf } from '../questions/pod-state.ts';
import type { PodAnswer } from './answer.ts';
import { explainDeletingPod } from './being-deleted.ts';
import type { ClusterExport } from './cluster-export.ts';
import { DryRun } from './dry-run.ts';
import { explainFromEvents, showsNode } from './from-events.ts';
import { explainScheduledPod } from './on-node.ts';
import { hasFinished } from './pods.ts';
import { explainUnscheduledPod } from './without-node.ts';

export interface ListedPod {
  readonly name: string;
  readonly namespace: string;
  /** How many other replicas are waiting with the same requirements. */
  readonly alike: number;
}

export class Analysis {
  readonly cluster: ClusterExport;
  #run: DryRun | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(cluster: ClusterExport) {
    this.cluster = cluster;
    // If the export has no Pods, infer them from its Events.
    if (cluster.lacks('pods'))
      for (const event of cluster.list('events')) {
        const { kind, name } = event.involvedObject;
        if (kind === 'Pod' && name && (event.reason === 'FailedScheduling' || showsNode(event)))
          cluster.addPartialPod(name, event.metadata.namespace ?? 'default');
      }
  }

  /**
   * Lists the Pods that are pending or not ready, unscheduled ones first. If the user pasted only a few Pods,
   * also lists those that have failed, restarted or are being deleted.
   */
  listWaitingPods(): ListedPod[] {
    const all = this.#pods();
    const isPicked = (pod: ReadonlyPod): boolean =>
      this.cluster.sources.has(objectKey(pod)) ||
      (all.length <= PICKED_MAX && !this.cluster.complete.has('pods'));
    const pods = all
      .filter((pod) => isWaiting(pod) || (isPicked(pod) && hasProblem(pod)))
      .sort((a, b) => Number(isWaiting(b)) - Number(isWaiting(a)) || rankOf(a) - rankOf(b));
    return groupBy(pods, groupKeyOf).map((group) => toListedPod(group[0], group.length - 1));
  }

  /** All Pods with this text in `namespace/name`. Those that are waiting come first. */
  search(text: string): ListedPod[] {
    return this.#pods()
      .filter((pod) => objectKey(pod).includes(text))
      .sort((a, b) => rankOf(a) - rankOf(b))
      .map((pod) => toListedPod(pod, 0));
  }

  /** Diagnoses one Pod. Calls are queued, because each tries out changes on the same cluster. */
  explain({ namespace, name }: Omit<ListedPod, 'alike'>): Promise<PodAnswer> {
    const answer = this.#queue.then(() => this.#explain(`${namespace}/${name}`));
    this.#queue = answer.catch(() => {});
    return answer;
  }

  async #explain(key: string): Promise<PodAnswer> {
    const pod = this.cluster.get('pods', key);
    if (!pod) throw new Error(`there is no Pod ${key}`);
    if (pod.metadata.deletionTimestamp) return explainDeletingPod(this.cluster, pod);
    const placed = this.cluster.sources.get(key) === 'message' && explainFromEvents(this.cluster, pod);
    if (placed) return placed;
    if (pod.spec.nodeName) return explainScheduledPod(this.cluster, pod);
    this.#run ??= new DryRun(this.cluster);
    return explainUnscheduledPod(this.#run, pod);
  }

  #pods(): ReadonlyPod[] {
    return this.cluster.list('pods').filter((pod) => this.cluster.sources.get(objectKey(pod)) !== 'node');
  }
}

const READY = 3;
const PICKED_MAX = 5;

const isWaiting = (pod: ReadonlyPod): boolean =>
  !hasFinished(pod) && !pod.metadata.deletionTimestamp && rankOf(pod) < READY;

const hasProblem = ({ metadata, status }: ReadonlyPod): boolean =>
  metadata.deletionTimestamp !== undefined ||
  status?.phase === 'Failed' ||
  status?.phase === 'Unknown' ||
  (status?.containerStatuses ?? []).some(({ restartCount }) => restartCount > 0);

function rankOf(pod: ReadonlyPod): number {
  if (!pod.spec.nodeName) return 0;
  if (pod.status?.phase === 'Pending') return 1;
  return conditionOf(pod, 'Ready')?.status === 'False' ? 2 : READY;
}

const toListedPod = ({ metadata: { name = '', namespace = '' } }: ReadonlyPod, alike: number): ListedPod => ({
  name,
  namespace,
  alike,
});

/**
 * Returns a grouping key that's equal for replicas that would get the same answer. Ignores volume names,
 * because the token volume's differs in each Pod.
 */
function groupKeyOf(pod: ReadonlyPod): string {
  const { metadata, spec, status } = pod;
  const owner = controllerOf(pod);
  if (!owner || spec.nodeName || spec.volumes?.some(({ ephemeral }) => ephemeral)) return objectKey(pod);
  const volumes = spec.volumes?.map((volume) => ({ ...volume, name: '' }));
  return JSON.stringify([
    metadata.namespace,
    owner.name,
    metadata.labels,
    { ...spec, volumes },
    status?.nominatedNodeName,
  ]);
}
