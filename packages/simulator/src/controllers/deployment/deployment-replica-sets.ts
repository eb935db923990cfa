/**
 * Manages a Deployment's ReplicaSets. There's one for each template that it has had, each with a revision
 * number. `kubectl rollout undo` restores an old template, which makes that ReplicaSet the current one again.
 * Source: pkg/controller/deployment/sync.go and util/deployment_util.go, 1.36.4.
 */

import { deepEqual, type KubeObject } from '../../api/object.ts';
import { ifFound, isNamespaceTerminating, StatusError } from '../../api/status.ts';
import type { Deployment, PodTemplateSpec, ReplicaSet } from '../../api/types/apps-v1.ts';
import { controllerRef, isControlledBy } from '../controller-ref.ts';
import { pathOf } from '../object-requests.ts';
import { deploymentCondition, hasProgressDeadline } from './deployment-conditions.ts';
import type { DeploymentSync } from './deployment-sync.ts';
import { podTemplateHash } from './pod-template-hash.ts';
import { surgeOf } from './rolling-limits.ts';

const HASH_LABEL = 'pod-template-hash';
const REVISION = 'deployment.kubernetes.io/revision';
const REVISION_HISTORY = 'deployment.kubernetes.io/revision-history';
const DESIRED_REPLICAS = 'deployment.kubernetes.io/desired-replicas';
export const MAX_REPLICAS = 'deployment.kubernetes.io/max-replicas';
/** Annotations of the Deployment that its ReplicaSets don't get. */
const ANNOTATIONS_TO_SKIP = [
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  REVISION_HISTORY,
  DESIRED_REPLICAS,
  MAX_REPLICAS,
  'deprecated.deployment.rollback.to',
];
const HISTORY_CHARACTERS_MAX = 2_000;
const NAME_CHARACTERS_MAX = 253;
const INT32_MAX = 2_147_483_647;

export interface DeploymentSets {
  /** The ReplicaSet with the Deployment's current template, if it exists. */
  readonly current: ReplicaSet | undefined;
  /** The ReplicaSets of earlier templates, oldest first. */
  readonly old: readonly ReplicaSet[];
}

export type RolloutSets = DeploymentSets & { readonly current: ReplicaSet };

export const replicasOf = ({ spec }: ReplicaSet): number => spec?.replicas ?? 1;

export const allSets = ({ current, old }: DeploymentSets): ReplicaSet[] =>
  current ? [...old, current] : [...old];

export const activeSets = (sets: readonly ReplicaSet[]): ReplicaSet[] =>
  sets.filter((set) => replicasOf(set) > 0);

export const sumOf = (sets: readonly ReplicaSet[], count: (set: ReplicaSet) => number | undefined): number =>
  sets.reduce((sum, set) => sum + (count(set) ?? 0), 0);

export function byAge(a: KubeObject, b: KubeObject): number {
  const key = ({ metadata }: KubeObject): string => `${metadata.creationTimestamp} ${metadata.name}`;
  if (key(a) === key(b)) return 0;
  return key(a) < key(b) ? -1 : 1;
}

const revisionOf = ({ metadata }: ReplicaSet): number => Number(metadata.annotations?.[REVISION] ?? 0) || 0;

/** Finds the Deployment's ReplicaSets and keeps their revisions up to date. */
export async function syncReplicaSets(sync: DeploymentSync): Promise<DeploymentSets> {
  const sets = [...sync.sets].sort(byAge);
  const { template } = sync.deployment.spec ?? {};
  const match = sets.find(({ spec }) => isSameTemplate(spec?.template, template));
  const old = sets.filter((set) => set !== match);
  return { current: match && (await syncRevision(sync, match, old)), old };
}

/** Like `syncReplicaSets`, but creates the ReplicaSet for the current template if it's missing. */
export async function ensureCurrentSet(sync: DeploymentSync): Promise<RolloutSets> {
  const { current, old } = await syncReplicaSets(sync);
  return { current: current ?? (await createSet(sync, old)), old };
}

/** Whether two templates are equal, apart from the hash label that the controller adds. */
function isSameTemplate(a: PodTemplateSpec | undefined, b: PodTemplateSpec | undefined): boolean {
  return deepEqual(withoutHash(a), withoutHash(b));
}

function withoutHash({ metadata = {}, spec }: PodTemplateSpec = {}): unknown {
  const { [HASH_LABEL]: _, ...labels } = metadata.labels ?? {};
  return { ...metadata, labels, spec };
}

const nextRevision = (old: readonly ReplicaSet[]): number => Math.max(0, ...old.map(revisionOf)) + 1;

/** Gives an existing ReplicaSet the newest revision, and then records that revision in the Deployment. */
async function syncRevision(sync: DeploymentSync, set: ReplicaSet, old: ReplicaSet[]): Promise<ReplicaSet> {
  const { deployment } = sync;
  const { minReadySeconds = 0 } = deployment.spec ?? {};
  const annotations = annotationsFor(deployment, set.metadata.annotations, nextRevision(old));
  const isUpToDate = deepEqual(annotations, set.metadata.annotations ?? {});
  if (!isUpToDate || (set.spec?.minReadySeconds ?? 0) !== minReadySeconds) {
    const metadata = { ...set.metadata, annotations };
    const spec = { ...set.spec, ...(minReadySeconds > 0 && { minReadySeconds }) };
    if (minReadySeconds === 0) delete spec.minReadySeconds;
    return sync.context.client.update<ReplicaSet>(pathOf(set), { ...set, metadata, spec });
  }
  let changed = setRevision(deployment, revisionOf(set));
  if (hasProgressDeadline(deployment) && !deploymentCondition(deployment.status, 'Progressing')) {
    const message = `Found new replica set "${set.metadata.name}"`;
    sync.setCondition({ type: 'Progressing', status: 'True', reason: 'FoundNewReplicaSet', message });
    changed = true;
  }
  if (changed) await sync.updateStatus();
  return set;
}

function setRevision({ metadata }: Deployment, revision: number): boolean {
  if (metadata.annotations?.[REVISION] === String(revision)) return false;
  metadata.annotations = { ...metadata.annotations, [REVISION]: String(revision) };
  return true;
}

/** A ReplicaSet's annotations: those of the Deployment, the revision, and any revisions that it had before. */
function annotationsFor(
  { metadata }: Deployment,
  before: Readonly<Record<string, string>> = {},
  revision: number,
): Record<string, string> {
  const annotations = { ...before };
  for (const [key, value] of Object.entries(metadata.annotations ?? {}))
    if (!ANNOTATIONS_TO_SKIP.includes(key)) annotations[key] = value;
  const former = before[REVISION];
  if (Number(former ?? 0) >= revision) return annotations;
  annotations[REVISION] = String(revision);
  if (former !== undefined) {
    const history = [...(before[REVISION_HISTORY]?.split(',') ?? []), former];
    while (history.join(',').length > HISTORY_CHARACTERS_MAX) history.shift();
    annotations[REVISION_HISTORY] = history.join(',');
  }
  return annotations;
}

const sizeAnnotations = ({ deployment, replicas }: DeploymentSync): Record<string, string> => ({
  [DESIRED_REPLICAS]: String(replicas),
  [MAX_REPLICAS]: String(replicas + surgeOf(deployment)),
});

async function createSet(sync: DeploymentSync, old: readonly ReplicaSet[]): Promise<ReplicaSet> {
  const { context, deployment } = sync;
  const { metadata, spec = {}, status } = deployment;
  const { selector, template = {}, minReadySeconds } = spec;
  const hash = podTemplateHash(template, status?.collisionCount);
  const labels = { ...template.metadata?.labels, [HASH_LABEL]: hash };
  const replicas = newReplicas(sync, 0, old);
  const revision = nextRevision(old);
  const draft: ReplicaSet = {
    kind: 'ReplicaSet',
    apiVersion: 'apps/v1',
    metadata: {
      name: `${metadata.name?.slice(0, NAME_CHARACTERS_MAX - hash.length - 1)}-${hash}`,
      ...(metadata.namespace && { namespace: metadata.namespace }),
      labels,
      annotations: { ...annotationsFor(deployment, {}, revision), ...sizeAnnotations(sync) },
      ownerReferences: [controllerRef(deployment)],
    },
    spec: {
      replicas,
      ...(minReadySeconds && { minReadySeconds }),
      selector: { ...selector, matchLabels: { ...selector?.matchLabels, [HASH_LABEL]: hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  };
  const path = `/apis/apps/v1/namespaces/${metadata.namespace}/replicasets`;
  let created: ReplicaSet;
  try {
    created = await context.client.create<ReplicaSet>(path, draft);
    if (replicas > 0) recordScalingEvent(sync, created, 0, replicas);
    if (hasProgressDeadline(deployment)) {
      const message = `Created new replica set "${created.metadata.name}"`;
      sync.setCondition({ type: 'Progressing', status: 'True', reason: 'NewReplicaSetCreated', message });
    }
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    created = await handleCreateError(sync, draft, error);
  }
  setRevision(deployment, revision);
  await sync.updateStatus();
  return created;
}

/** Handles a failed create. Returns the ReplicaSet if it exists and the cache was stale, or else rethrows the error. */
async function handleCreateError(
  sync: DeploymentSync,
  draft: ReplicaSet,
  error: StatusError,
): Promise<ReplicaSet> {
  const { context, deployment } = sync;
  if (error.status.reason === 'AlreadyExists') {
    const match = await context.client.get<ReplicaSet>(pathOf(draft));
    const isSame = isSameTemplate(match.spec?.template, deployment.spec?.template);
    if (isControlledBy(match, deployment) && isSame) return match;
    // Two templates have the same hash. A higher collision count gives the next attempt a different hash.
    const status = (deployment.status ??= {});
    status.collisionCount = (status.collisionCount ?? 0) + 1;
    await sync.updateStatus();
  } else if (!isNamespaceTerminating(error)) {
    const reason = 'ReplicaSetCreateError';
    const message = `Failed to create new replica set "${draft.metadata.name}": ${error.message}`;
    context.events.event(deployment, 'Warning', reason, message);
    if (hasProgressDeadline(deployment)) {
      sync.setCondition({ type: 'Progressing', status: 'False', reason, message });
      await sync.updateStatus();
    }
  }
  throw error;
}

/** Returns how many replicas the current ReplicaSet can grow to from `size`, without exceeding maxSurge. */
export function newReplicas(sync: DeploymentSync, size: number, all: readonly ReplicaSet[]): number {
  const { deployment, replicas } = sync;
  if (deployment.spec?.strategy?.type === 'Recreate') return replicas;
  const room = replicas + surgeOf(deployment) - sumOf(all, replicasOf);
  return room <= 0 ? size : size + Math.min(room, replicas - size);
}

/** Sets a ReplicaSet's replica count, and records the Deployment's size in its annotations. */
export async function resize(sync: DeploymentSync, set: ReplicaSet, replicas: number): Promise<ReplicaSet> {
  const before = replicasOf(set);
  const annotations = { ...set.metadata.annotations, ...sizeAnnotations(sync) };
  if (before === replicas && deepEqual(annotations, set.metadata.annotations)) return set;
  const resized = await sync.context.client.update<ReplicaSet>(pathOf(set), {
    ...set,
    metadata: { ...set.metadata, annotations },
    spec: { ...set.spec, replicas },
  });
  if (before !== replicas) recordScalingEvent(sync, set, before, replicas);
  return resized;
}

function recordScalingEvent(sync: DeploymentSync, { metadata }: ReplicaSet, from: number, to: number): void {
  const direction = from < to ? 'up' : 'down';
  const message = `Scaled ${direction} replica set ${metadata.name} from ${from} to ${to}`;
  sync.context.events.event(sync.deployment, 'Normal', 'ScalingReplicaSet', message);
}

/** Whether the Deployment's `replicas` differs from the value that's recorded in its ReplicaSets. */
export async function wasScaled(sync: DeploymentSync): Promise<boolean> {
  return activeSets(allSets(await syncReplicaSets(sync))).some(({ metadata }) => {
    const desired = metadata.annotations?.[DESIRED_REPLICAS];
    return desired !== undefined && Number(desired) !== sync.replicas;
  });
}

/** Whether the current ReplicaSet has all the Pods that it should have, and they're available. */
export const isSaturated = ({ replicas }: DeploymentSync, set: ReplicaSet | undefined): boolean =>
  set !== undefined &&
  replicasOf(set) === replicas &&
  Number(set.metadata.annotations?.[DESIRED_REPLICAS]) === replicas &&
  (set.status?.availableReplicas ?? 0) === replicas;

/** Deletes the oldest ReplicaSets beyond `revisionHistoryLimit`, unless they still have Pods. */
export async function cleanUp(sync: DeploymentSync, old: readonly ReplicaSet[]): Promise<void> {
  const { context, deployment } = sync;
  const limit = deployment.spec?.revisionHistoryLimit ?? INT32_MAX;
  const alive = old.filter(({ metadata }) => !metadata.deletionTimestamp);
  const oldestFirst = alive.sort((a, b) => revisionOf(a) - revisionOf(b) || byAge(a, b));
  for (const set of oldestFirst.slice(0, Math.max(0, alive.length - limit))) {
    const { replicas = 0, observedGeneration = 0 } = set.status ?? {};
    if (replicas > 0 || replicasOf(set) > 0 || (set.metadata.generation ?? 0) > observedGeneration) continue;
    await ifFound(context.client.delete(pathOf(set)));
  }
}
