import type { Cluster } from '#engine';
import type { Service } from '../../engine/api/generated/core-v1.ts';
import type { Mismatch } from '../manifest/mismatch.ts';
import type { Workload } from '../manifest/workloads.ts';
import type { Attempt } from './read/documents.ts';
import { type Family, familyOf, hasArrived } from './read/family.ts';
import { bodyOf, isRejected, requestOf, type Sent } from './read/passage.ts';
import type { RunIndex, Stored } from './read/run.ts';
import { sendRequest, serviceFor } from './service.ts';
import { settle } from './settle.ts';
import type { ServiceRequest } from './story.ts';

/** A run in which kubectl has finished. */
interface Applied {
  readonly cluster: Cluster;
  readonly run: RunIndex;
  readonly attempts: readonly Attempt[];
  readonly mismatches: readonly Mismatch[];
}

/** How a run has ended for one document. */
export interface Outcome extends Applied {
  readonly followed: Attempt;
  readonly family: Family;
  /** A controller's request for the followed Pod. */
  readonly podSent: Sent | undefined;
  readonly service: Service | undefined;
  readonly request: ServiceRequest | undefined;
  /** A note if we had to start a CronJob by hand. */
  readonly waited: readonly string[];
}

/** Waits for a document's Pods, and sends them a request. */
export async function outcomeOf(applied: Applied, followed: Attempt): Promise<Outcome> {
  const { cluster, run, attempts, mismatches } = applied;
  const root = followed.makesPods ? (followed.stored as Stored<Workload> | undefined) : undefined;
  const waited = root ? await settle(cluster, run, root) : [];
  const family = familyOf(run, root);
  const pod = family.pods[0]?.last;
  const service = root && serviceFor(attempts, followed, pod, mismatches);
  const pods = family.pods.map(({ last }) => last);
  const request =
    service && pod && hasArrived(pod) ? await sendRequest(cluster, run, service, pods) : undefined;
  return { ...applied, followed, family, podSent: podRequest(run, family), service, request, waited };
}

/** A controller's request for the followed Pod, or its first one that was rejected. */
function podRequest(run: RunIndex, { owners, pods: [pod] }: Family): Sent | undefined {
  const uid = owners.at(-1)?.last.metadata.uid;
  if (!uid) return undefined;
  if (pod) return requestOf(run, pod.first);
  return run.ofKind('request.sent').find((sent) => {
    const { kind, metadata } = bodyOf(sent);
    return kind === 'Pod' && metadata?.ownerReferences?.[0]?.uid === uid && isRejected(run, sent);
  });
}
