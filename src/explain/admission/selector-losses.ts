/** Finds the controllers and Services that no longer select a Pod, because a rule has changed the Pod's labels. */
import type { LabelSelector } from '@one-pod/simulator/api/generated/core-v1.ts';
import { deepEqual } from '@one-pod/simulator/api/object.ts';
import { type Labels, labelSelector } from '@one-pod/simulator/api/selectors.ts';
import { templateOf } from '../manifest/workloads.ts';
import { type Admission, mutationsOf } from '../questions/admission.ts';
import { hasPods } from './startup/changed-pods.ts';

export interface SelectorLoss {
  /** `Service`, or the kind of the Pod's controller. */
  readonly kind: string;
  /** The Service's name. Unset for a controller. */
  readonly name?: string;
  /** The keys of the changed labels that the Service or controller depends on. */
  readonly labels: readonly string[];
  /** Set if the controller still selects the Pod, but now considers it outdated. */
  readonly isOutdated?: true;
}

interface Relabeling {
  readonly before: Labels;
  readonly after: Labels;
}

/** Returns the accepted Services in the reader's file, keeping only the last version of each. */
export function servicesIn(admissions: readonly Admission[]): Admission[] {
  const services = admissions.filter(({ kind, isAccepted }) => kind === 'Service' && isAccepted);
  return [...new Map(services.map((each) => [`${each.namespace}/${each.name}`, each])).values()];
}

/**
 * Finds the controller and Services that lose a request's Pod. Returns undefined if the Pod was rejected, or
 * if its labels didn't change.
 */
export function findSelectorLosses(
  admission: Admission,
  services: readonly Admission[],
): SelectorLoss[] | undefined {
  const pods = [admission, ...admission.dependents].filter(({ kind }) => kind === 'Pod');
  const chain = [admission, ...admission.dependents.filter(({ kind }) => kind !== 'Pod'), ...pods];
  const overallRelabeling = relabelingIn(chain);
  if (!overallRelabeling) return undefined;
  const podRelabeling = admission.kind === 'Pod' ? undefined : relabelingIn(pods);
  const lostServices = services
    .filter(({ namespace }) => namespace === admission.namespace)
    .flatMap(({ name, sent, object }): SelectorLoss[] => {
      // A rule may change the Service's selector along with the labels.
      const [old, now] = [sent, object].map((each) => ({ matchLabels: Object(each).spec?.selector }));
      const labels = old?.matchLabels ? lostLabels(overallRelabeling, old, now) : [];
      return labels.length > 0 ? [{ kind: 'Service', name, labels }] : [];
    });
  return [...(podRelabeling ? lostController(admission, podRelabeling) : []), ...lostServices];
}

function relabelingIn(chain: readonly Admission[]): Relabeling | undefined {
  const requests = [...new Set(chain)].filter(({ object }) => hasPods(object));
  if (requests.some(({ isAccepted }) => !isAccepted)) return undefined;
  const mutations = requests.flatMap(mutationsOf);
  const [before = {}, after = {}] = [mutations[0]?.before, mutations.at(-1)?.object].map(
    (object) => templateOf(Object(object))?.metadata?.labels ?? {},
  );
  return deepEqual(before, after) ? undefined : { before, after };
}

/**
 * Returns the keys of the changed labels that stop a selector from matching. Empty if the selector still
 * matches, or never did.
 */
function lostLabels({ before, after }: Relabeling, old: LabelSelector, now = old): string[] {
  if (!labelSelector(old).matches(before) || labelSelector(now).matches(after)) return [];
  const keys = [...Object.keys(old.matchLabels ?? {}), ...(old.matchExpressions ?? []).map(({ key }) => key)];
  return [...new Set(keys)].filter((key) => before[key] !== after[key]);
}

/**
 * Maps a workload's kind to the kind that owns its Pods, and the label that Kubernetes adds to that owner's
 * selector.
 */
const owners: Readonly<Record<string, readonly [kind: string, label: string]>> = {
  Deployment: ['ReplicaSet', 'pod-template-hash'],
  CronJob: ['Job', 'batch.kubernetes.io/controller-uid'],
  Job: ['Job', 'batch.kubernetes.io/controller-uid'],
};

/** The labels from which each controller decides whether a Pod is up to date. One match is enough. */
const revisionLabels: Readonly<Record<string, readonly string[]>> = {
  StatefulSet: ['controller-revision-hash'],
  DaemonSet: ['controller-revision-hash', 'pod-template-generation'],
};

function lostController(workload: Admission, relabeling: Relabeling): SelectorLoss[] {
  const { before, after } = relabeling;
  const { selector = {}, updateStrategy } = Object(workload.object).spec ?? {};
  const [kind = workload.kind, added = ''] = owners[workload.kind] ?? [];
  const { matchLabels, matchExpressions }: LabelSelector =
    kind === 'ReplicationController' ? { matchLabels: selector } : selector;
  const labels = lostLabels(relabeling, {
    matchLabels: { ...matchLabels, ...(before[added] && { [added]: before[added] }) },
    matchExpressions: matchExpressions ?? [],
  });
  if (labels.length > 0) return [{ kind, labels }];
  const revisions = revisionLabels[kind] ?? [];
  const isOutdated = revisions.length > 0 && revisions.every((key) => before[key] !== after[key]);
  return isOutdated && updateStrategy?.type !== 'OnDelete' ? [{ kind, labels: revisions, isOutdated }] : [];
}
