import type { Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { Cluster } from '#engine';
import type { Mismatch } from '../manifest/mismatch.ts';
import type { Workload } from '../manifest/workloads.ts';
import type { CreateAttempt } from './read/documents.ts';
import { isReadyOrSucceeded, readFamily, type WorkloadFamily } from './read/family.ts';
import { bodyOf, isRejected, requestOf, type SentRequest } from './read/passage.ts';
import type { RunIndex, StoredObject } from './read/run.ts';
import { findService, sendRequest } from './service.ts';
import { settle } from './settle.ts';
import type { ServiceRequest } from './story.ts';

/** A run in which kubectl has finished. */
interface AppliedRun {
  readonly cluster: Cluster;
  readonly run: RunIndex;
  readonly attempts: readonly CreateAttempt[];
  readonly mismatches: readonly Mismatch[];
}

/** The final state of a run, for one document of the manifest. */
export interface DocumentOutcome extends AppliedRun {
  readonly followed: CreateAttempt;
  readonly family: WorkloadFamily;
  /** The request with which a controller created the story's Pod, or tried to. */
  readonly podSent: SentRequest | undefined;
  readonly service: Service | undefined;
  readonly request: ServiceRequest | undefined;
  /** Has a note for the reader if a CronJob had to be triggered manually. */
  readonly waited: readonly string[];
}

/**
 * Runs the cluster until a document's Pods settle, and then sends a request to their Service, if they have
 * one.
 */
export async function runToOutcome(applied: AppliedRun, followed: CreateAttempt): Promise<DocumentOutcome> {
  const { cluster, run, attempts, mismatches } = applied;
  const root = followed.makesPods ? (followed.stored as StoredObject<Workload> | undefined) : undefined;
  const waited = root ? await settle(cluster, run, root) : [];
  const family = readFamily(run, root);
  const pod = family.pods[0]?.last;
  const service = root && findService(attempts, followed, pod, mismatches);
  const pods = family.pods.map(({ last }) => last);
  const request =
    service && pod && isReadyOrSucceeded(pod) ? await sendRequest(cluster, run, service, pods) : undefined;
  return { ...applied, followed, family, podSent: podRequest(run, family), service, request, waited };
}

/**
 * Finds the controller's request that created the story's Pod. If there's no Pod, finds its first rejected
 * request.
 */
function podRequest(run: RunIndex, { owners, pods: [pod] }: WorkloadFamily): SentRequest | undefined {
  const uid = owners.at(-1)?.last.metadata.uid;
  if (!uid) return undefined;
  if (pod) return requestOf(run, pod.first);
  return run.ofKind('request.sent').find((sent) => {
    const { kind, metadata } = bodyOf(sent);
    return kind === 'Pod' && metadata?.ownerReferences?.[0]?.uid === uid && isRejected(run, sent);
  });
}
