/** The data types for why a Pod has no node. scheduler-text.ts and node-text.ts turn them into sentences. */
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import type { ExportedObject } from '../cluster-export.ts';
import type { ProblemTaint, RefusalKind } from '../messages/refusals.ts';
import type { Requirement } from '../pods.ts';
import type { Shortage } from '../resources.ts';
import type { Clue } from './clue.ts';

/** What the Pod is waiting for. `reasons` says why the scheduler rejected the nodes closest to fitting. */
export type SchedulingWait =
  | { kind: 'unseen' | 'no nodes exported' | 'no message' | 'unexplained' | 'new volume' }
  | { kind: 'gated' | 'other scheduler' | 'invalid preference' }
  | { kind: 'no fit'; nodeCount: number | undefined; reasons: readonly string[] }
  | { kind: 'no nodes' }
  | { kind: 'plugin failed'; plugin: string }
  | { kind: 'refused'; reasons: readonly string[] }
  | { kind: 'fits' | 'fits now'; nodes: readonly string[] };

export type Scaling = 'scaling up' | 'node picked' | 'no scale-up' | 'scale-up failed' | 'karpenter failed';

/** An extra note in a Pod's diagnosis. `quote` is the cluster's own message, if there is one. */
export type Remark = { quote?: string | undefined; clue?: Clue } & (
  | { kind: Scaling | 'plugin failed' }
  | { kind: 'no condition' | 'scheduler name' | 'scheduler down' | 'unknown scheduler' | 'gates' }
  | { kind: 'tied to a node' | 'needs its volume' | 'no usual fix' | 'disagreement' | 'invalid preference' }
  // `surplus` is the sum of the message's per-reason node counts, minus its total number of nodes.
  | { kind: 'from message'; surplus: number }
  | { kind: 'would fit'; nodes: readonly string[] }
  | { kind: 'can evict' | 'making room'; node: string; pods: readonly ReadonlyPod[] }
  | { kind: 'claim'; name: string; claim: Claim | undefined; problem: ClaimProblem }
  | { kind: 'provisioning'; claim: Claim; node: string | undefined; provisioner: string | undefined }
  | { kind: 'distant volumes'; places: readonly (Requirement & { claim: string })[] }
);

type Claim = ExportedObject<'persistentvolumeclaims'>;

/**
 * Why a PersistentVolumeClaim is unusable. `isLeftOut` means that the reader's kubectl output has no objects
 * of the missing kind, so the object may exist after all.
 */
export type ClaimProblem =
  | { kind: 'being deleted' | 'no class' }
  | { kind: 'missing'; isLeftOut: boolean }
  | { kind: 'missing volume'; volume: string; isLeftOut: boolean }
  | { kind: 'not bound'; volume: string }
  | { kind: 'no provisioner'; storageClass: string }
  | { kind: 'not provisioned'; provisioner: string | undefined }
  | { kind: 'missing class'; storageClass: string; isLeftOut: boolean; others: readonly string[] };

/** What rules out a node. */
export type NodeObjection =
  | { kind: 'general'; refusal: RefusalKind }
  | { kind: 'unknown'; reasons: readonly string[] }
  | { kind: 'resources' | 'pods and resources'; resources: readonly string[] }
  | { kind: 'control plane' }
  | { kind: 'node problem'; taint: ProblemTaint }
  | { kind: 'taints'; taints: readonly string[] }
  | { kind: 'labels' | 'label rules'; selectors: readonly string[] }
  | { kind: 'ports'; ports: readonly number[] }
  | { kind: 'far volume'; claim: string; needs: readonly Requirement[] }
  | { kind: 'no volume'; claims: readonly string[] }
  | { kind: 'spread label'; label: string }
  | { kind: 'spread'; group: PodGroup; maxSkew: number }
  | { kind: 'affinity' | 'anti-affinity'; groups: readonly PodGroup[] };

/** The Pods that a spread constraint or an affinity term is about. */
export interface PodGroup {
  readonly selector: string;
  readonly topologyKey: string;
}

/** The specifics of an objection for one node, such as how much CPU it lacks. */
export type NodeDetail =
  | { kind: 'shortages'; shortages: readonly Shortage[]; nominated: readonly ReadonlyPod[] }
  | { kind: 'pod count'; pods: number; most: number }
  | { kind: 'runs'; pods: readonly ReadonlyPod[] };
