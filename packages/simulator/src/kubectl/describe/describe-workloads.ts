/**
 * `kubectl describe` for the workload kinds: Deployments, ReplicaSets, StatefulSets, DaemonSets and replication
 * controllers. Source: k8s.io/kubectl/pkg/describe/describe.go.
 */

import type { Condition, PersistentVolumeClaim, Pod } from '../../api/generated/core-v1.ts';
import { controllerOf } from '../../api/object.ts';
import { labelsText, selectorText } from '../../api/selector-text.ts';
import { semanticEqual } from '../../api/semantic-equal.ts';
import { sortByKey } from '../../api/sorted-keys.ts';
import type {
  Deployment,
  PodTemplateSpec,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
} from '../../api/types/apps-v1.ts';
import type { DaemonSet } from '../../api/types/daemonsets-v1.ts';
import { writePodTemplate } from './describe-containers.ts';
import { formatLongTime, writeLabels } from './describe-object.ts';
import type { ObjectDescription } from './describer.ts';

export async function describeDeployment(description: ObjectDescription): Promise<void> {
  const { text } = description;
  const { metadata, spec = {}, status = {} } = description.object as Deployment;
  await description.readEvents();
  const path = `/apis/apps/v1/namespaces/${metadata.namespace}/replicasets`;
  const sets = await description.list<ReplicaSet>(path, { labelSelector: selectorText(spec.selector) });
  const owned = sets.filter((set) => controllerOf(set)?.uid === metadata.uid);
  description.writeName();
  description.line('CreationTimestamp', formatLongTime(metadata.creationTimestamp));
  description.writeLabelsAndAnnotations();
  description.line('Selector', selectorText(spec.selector));
  const { updatedReplicas = 0, replicas = 0, availableReplicas = 0, unavailableReplicas = 0 } = status;
  description.line(
    'Replicas',
    `${spec.replicas} desired | ${updatedReplicas} updated | ${replicas} total | ${availableReplicas} available | ${unavailableReplicas} unavailable`,
  );
  description.line('StrategyType', spec.strategy?.type ?? '');
  description.line('MinReadySeconds', spec.minReadySeconds ?? 0);
  const { maxUnavailable, maxSurge } = spec.strategy?.rollingUpdate ?? {};
  if (spec.strategy?.rollingUpdate)
    description.line('RollingUpdateStrategy', `${maxUnavailable} max unavailable, ${maxSurge} max surge`);
  writePodTemplate(text, spec.template ?? {});
  writeConditions(description, status.conditions);
  if (owned.length > 0) {
    const current = findNewReplicaSet(owned, spec.template);
    description.line('OldReplicaSets', formatReplicaSets(owned.filter((set) => set !== current)));
    description.line('NewReplicaSet', formatReplicaSets(current ? [current] : []));
  }
}

/** The oldest ReplicaSet that has the Deployment's template. Source: `FindNewReplicaSet`. */
function findNewReplicaSet(
  sets: readonly ReplicaSet[],
  template: PodTemplateSpec | undefined,
): ReplicaSet | undefined {
  const withoutHash = ({ metadata, ...rest }: PodTemplateSpec): unknown => {
    const { 'pod-template-hash': _, ...labels } = metadata?.labels ?? {};
    return { ...rest, metadata: { ...metadata, labels } };
  };
  const age = ({ metadata }: ReplicaSet): string => `${metadata.creationTimestamp} ${metadata.name}`;
  const wanted = withoutHash(template ?? {});
  return sortByKey(sets, age).find(({ spec }) => semanticEqual(withoutHash(spec?.template ?? {}), wanted));
}

const setText = ({ metadata, spec, status }: ReplicaSet): string =>
  `${metadata.name} (${status?.replicas ?? 0}/${spec?.replicas} replicas created)`;

const formatReplicaSets = (sets: readonly ReplicaSet[]): string => sets.map(setText).join(', ') || '<none>';

export async function describeReplicaSet(description: ObjectDescription): Promise<void> {
  const set = description.object as ReplicaSet;
  const selector = selectorText(set.spec?.selector);
  description.writeName();
  description.line('Selector', selector || '<none>');
  description.writeLabelsAndAnnotations();
  description.writeController();
  await writeReplicas(description, set, selector);
}

export async function describeReplicationController(description: ObjectDescription): Promise<void> {
  const controller = description.object as ReplicationController;
  const matchLabels = controller.spec?.selector ?? {};
  description.writeName();
  description.line('Selector', labelsText(matchLabels));
  description.writeLabelsAndAnnotations();
  await writeReplicas(description, controller, selectorText({ matchLabels }));
}

async function writeReplicas(
  description: ObjectDescription,
  owner: ReplicaSet | ReplicationController,
  selector: string,
) {
  const { spec = {}, status = {} } = owner;
  description.line('Replicas', `${status.replicas ?? 0} current / ${spec.replicas} desired`);
  description.line('Pods Status', await countPodsByPhase(description, selector));
  writePodTemplate(description.text, spec.template ?? {});
  writeConditions(description, status.conditions);
}

export async function describeStatefulSet(description: ObjectDescription): Promise<void> {
  const { metadata, spec = {}, status = {} } = description.object as StatefulSet;
  const selector = selectorText(spec.selector);
  description.writeName();
  description.line('CreationTimestamp', formatLongTime(metadata.creationTimestamp));
  description.line('Selector', selector);
  description.writeLabelsAndAnnotations();
  description.line('Replicas', `${spec.replicas} desired | ${status.replicas ?? 0} total`);
  description.line('Update Strategy', spec.updateStrategy?.type ?? '');
  const partition = spec.updateStrategy?.rollingUpdate?.partition;
  if (partition !== undefined) description.text.line(1, `Partition:\t${partition}`);
  description.line('Pods Status', await countPodsByPhase(description, selector));
  writePodTemplate(description.text, spec.template ?? {});
  writeClaimTemplates(description, spec.volumeClaimTemplates);
}

function writeClaimTemplates(
  { text }: ObjectDescription,
  templates?: readonly PersistentVolumeClaim[],
): void {
  if (!templates?.length) return text.line(0, 'Volume Claims:\t<none>');
  text.line(0, 'Volume Claims:');
  for (const { metadata, spec } of templates) {
    text.line(1, `Name:\t${metadata.name}`);
    text.line(1, `StorageClass:\t${spec?.storageClassName ?? ''}`);
    writeLabels(text, '  Labels', metadata.labels);
    writeLabels(text, '  Annotations', metadata.annotations);
    text.line(1, `Capacity:\t${spec?.resources?.requests?.['storage'] ?? '<default>'}`);
    text.line(1, `Access Modes:\t[${(spec?.accessModes ?? []).join(' ')}]`);
  }
}

export async function describeDaemonSet(description: ObjectDescription): Promise<void> {
  const { spec, status } = description.object as DaemonSet;
  const selector = selectorText(spec?.selector);
  description.writeName();
  description.line('Selector', selector);
  description.line('Node-Selector', labelsText(spec?.template.spec?.nodeSelector));
  description.writeLabelsAndAnnotations();
  const counts = {
    'Desired Number of Nodes Scheduled': status?.desiredNumberScheduled,
    'Current Number of Nodes Scheduled': status?.currentNumberScheduled,
    'Number of Nodes Scheduled with Up-to-date Pods': status?.updatedNumberScheduled,
    'Number of Nodes Scheduled with Available Pods': status?.numberAvailable,
    'Number of Nodes Misscheduled': status?.numberMisscheduled,
  };
  for (const [title, count = 0] of Object.entries(counts)) description.text.line(0, `${title}: ${count}`);
  description.line('Pods Status', await countPodsByPhase(description, selector));
  writePodTemplate(description.text, spec?.template ?? {});
}

/**
 * Counts the Pods that the object controls by phase, as in `2 Running / 0 Waiting / 0 Succeeded / 0 Failed`.
 */
async function countPodsByPhase(description: ObjectDescription, labelSelector: string): Promise<string> {
  const { namespace, uid } = description.object.metadata;
  const pods = await description.list<Pod>(`/api/v1/namespaces/${namespace}/pods`, { labelSelector });
  const ownedPods = pods.filter((pod) => controllerOf(pod)?.uid === uid);
  const count = (phase: string): number => ownedPods.filter(({ status }) => status.phase === phase).length;
  return `${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`;
}

function writeConditions({ text }: ObjectDescription, conditions: readonly Condition[] | undefined): void {
  if (!conditions?.length) return;
  text.line(0, 'Conditions:\n  Type\tStatus\tReason');
  text.line(1, '----\t------\t------');
  for (const { type, status, reason = '' } of conditions) text.line(1, `${type} \t${status}\t${reason}`);
}
