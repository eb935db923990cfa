/** Maps each `Kind.group` to the function that writes its `kubectl describe` output. */

import type { ResourceType } from '../resource/resources.ts';
import { describeAutoscaler } from './describe-autoscaler.ts';
import { describeCertificateRequest } from './describe-certificate-request.ts';
import { describeCronJob, describeJob } from './describe-jobs.ts';
import * as limits from './describe-limits.ts';
import * as network from './describe-network.ts';
import { describeNode } from './describe-node.ts';
import { describePod } from './describe-pod.ts';
import { describeRole, describeRoleBinding } from './describe-rbac.ts';
import { describeEndpointSlice, describeEndpoints, describeService } from './describe-service.ts';
import * as settings from './describe-settings.ts';
import * as storage from './describe-storage.ts';
import * as workloads from './describe-workloads.ts';
import type { Describer } from './describer.ts';

const describers: Readonly<Record<string, Describer>> = {
  'ConfigMap.': settings.describeConfigMap,
  'Endpoints.': describeEndpoints,
  'LimitRange.': limits.describeLimitRange,
  'Namespace.': limits.describeNamespace,
  'Node.': describeNode,
  'PersistentVolume.': storage.describePersistentVolume,
  'PersistentVolumeClaim.': storage.describePersistentVolumeClaim,
  'ReplicationController.': workloads.describeReplicationController,
  'ResourceQuota.': limits.describeResourceQuota,
  'Secret.': settings.describeSecret,
  'Service.': describeService,
  'ServiceAccount.': settings.describeServiceAccount,
  'DaemonSet.apps': workloads.describeDaemonSet,
  'Deployment.apps': workloads.describeDeployment,
  'ReplicaSet.apps': workloads.describeReplicaSet,
  'StatefulSet.apps': workloads.describeStatefulSet,
  'HorizontalPodAutoscaler.autoscaling': describeAutoscaler,
  'CronJob.batch': describeCronJob,
  'Job.batch': describeJob,
  'CertificateSigningRequest.certificates.k8s.io': describeCertificateRequest,
  'EndpointSlice.discovery.k8s.io': describeEndpointSlice,
  'Ingress.networking.k8s.io': network.describeIngress,
  'IngressClass.networking.k8s.io': network.describeIngressClass,
  'NetworkPolicy.networking.k8s.io': network.describeNetworkPolicy,
  'IPAddress.networking.k8s.io': network.describeIpAddress,
  'ServiceCIDR.networking.k8s.io': network.describeServiceCidr,
  'PodDisruptionBudget.policy': limits.describePodDisruptionBudget,
  'ClusterRole.rbac.authorization.k8s.io': describeRole,
  'ClusterRoleBinding.rbac.authorization.k8s.io': describeRoleBinding,
  'Role.rbac.authorization.k8s.io': describeRole,
  'RoleBinding.rbac.authorization.k8s.io': describeRoleBinding,
  'PriorityClass.scheduling.k8s.io': settings.describePriorityClass,
  'CSINode.storage.k8s.io': storage.describeCsiNode,
  'StorageClass.storage.k8s.io': storage.describeStorageClass,
  'VolumeAttributesClass.storage.k8s.io': storage.describeVolumeAttributesClass,
};

const withoutEvents = ['LimitRange', 'Namespace', 'NetworkPolicy', 'ResourceQuota', 'Secret'];

export const describerOf = ({ kind, group }: ResourceType): Describer | undefined =>
  kind === 'Pod' ? describePod : describers[`${kind}.${group}`];

/**
 * Whether the description ends with the object's events. It does except for RBAC and a few other built-in
 * kinds.
 */
export const endsWithEvents = (type: ResourceType): boolean =>
  !describerOf(type) || !(withoutEvents.includes(type.kind) || type.group === 'rbac.authorization.k8s.io');
