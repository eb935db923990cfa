/** "Why is my Pod pending?" for one cluster: which Pods are waiting, and the answer for each. */
import { objectKey } from '../../engine/api/object.ts';
import type { ReadonlyPod } from '../../engine/plugin-api/scheduling/readonly-pod.ts';
import { conditionOf } from '../questions/pod-state.ts';
import type { Answer } from './answer.ts';
import { beingDeleted } from './being-deleted.ts';
import type { ClusterExport } from './cluster-export.ts';
import { DryRun } from './dry-run.ts';
import { fromEvents, showsNode } from './from-events.ts';
import { groupBy } from './group-by.ts';
import { onNode } from './on-node.ts';
import { controllerOf, hasFinished } from './pods.ts';
import { withoutNode } from './without-node.ts';

export interface ListedPod {
  readonly name: string;
  readonly namespace: string;
  /** How many other replicas are waiting with the same requirements. */
  readonly alike: number;
}

export class Analysis {
  readonly cluster: ClusterExport;
  #run: DryRun | undefined;
  #last: Promise<unknown> = Promise.resolve();

  constructor(cluster: ClusterExport) {
    this.cluster = cluster;
    // In an export of events alone, they're all that shows which Pods there are.
    if (cluster.lacks('pods'))
      for (const event of cluster.list('events')) {
        const { kind, name } = event.involvedObject;
        if (kind === 'Pod' && name && (event.reason === 'FailedScheduling' || showsNode(event)))
          cluster.addPartialPod(name, event.metadata.namespace ?? 'default');
      }
  }

  /**
   * Pods that are pending or not ready. Those without a node come first. If you paste only a few Pods, you're asking
   * about them, so those with any other trouble count too.
   */
  waiting(): ListedPod[] {
    const all = this.#pods();
    const isPicked = (pod: ReadonlyPod): boolean =>
      this.cluster.sources.has(objectKey(pod)) ||
      (all.length <= PICKED_MAX && !this.cluster.complete.has('pods'));
    const pods = all
      .filter((pod) => isWaiting(pod) || (isPicked(pod) && hasTrouble(pod)))
      .sort((a, b) => Number(isWaiting(b)) - Number(isWaiting(a)) || rankOf(a) - rankOf(b));
    return [...groupBy(pods, requirementsOf).values()].map((group) => listed(group[0], group.length - 1));
  }

  /** All Pods with this text in `namespace/name`. Those that are waiting come first. */
  search(text: string): ListedPod[] {
    return this.#pods()
      .filter((pod) => objectKey(pod).includes(text))
      .sort((a, b) => rankOf(a) - rankOf(b))
      .map((pod) => listed(pod, 0));
  }

  /** Answers take turns, because each one tries out changes on the same cluster. */
  explain({ namespace, name }: Omit<ListedPod, 'alike'>): Promise<Answer> {
    const answer = this.#last.then(() => this.#explain(`${namespace}/${name}`));
    this.#last = answer.catch(() => {});
    return answer;
  }

  async #explain(key: string): Promise<Answer> {
    const pod = this.cluster.get('pods', key);
    if (!pod) throw new Error(`there is no Pod ${key}`);
    if (pod.metadata.deletionTimestamp) return beingDeleted(this.cluster, pod);
    const placed = this.cluster.sources.get(key) === 'message' && fromEvents(this.cluster, pod);
    if (placed) return placed;
    if (pod.spec.nodeName) return onNode(this.cluster, pod);
    this.#run ??= new DryRun(this.cluster);
    return withoutNode(this.#run, pod);
  }

  #pods(): ReadonlyPod[] {
    return this.cluster.list('pods').filter((pod) => this.cluster.sources.get(objectKey(pod)) !== 'node');
  }
}

const READY = 3;
const PICKED_MAX = 5;

const isWaiting = (pod: ReadonlyPod): boolean =>
  !hasFinished(pod) && !pod.metadata.deletionTimestamp && rankOf(pod) < READY;

const hasTrouble = ({ metadata, status }: ReadonlyPod): boolean =>
  metadata.deletionTimestamp !== undefined ||
  status?.phase === 'Failed' ||
  status?.phase === 'Unknown' ||
  (status?.containerStatuses ?? []).some(({ restartCount }) => restartCount > 0);

function rankOf(pod: ReadonlyPod): number {
  if (!pod.spec.nodeName) return 0;
  if (pod.status?.phase === 'Pending') return 1;
  return conditionOf(pod, 'Ready')?.status === 'False' ? 2 : READY;
}

const listed = ({ metadata: { name = '', namespace = '' } }: ReadonlyPod, alike: number): ListedPod => ({
  name,
  namespace,
  alike,
});

/** The same text for replicas that get the same answer. The name of the token's volume is different in each. */
function requirementsOf(pod: ReadonlyPod): string {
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
