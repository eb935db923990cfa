/**
 * Lists the resources that the cluster's own components use, such as Pods and ConfigMaps.
 * The remaining kinds are in built-in-kinds.ts.
 */

import { groupVersion, pluralOf } from '../../api/group-version.ts';
import type { Resource } from '../resource.ts';
import { events, newEvents } from './core/events.ts';
import { leases } from './core/leases.ts';
import { namespaces } from './core/namespaces.ts';
import { nodes } from './core/nodes.ts';
import { serviceAccounts } from './core/serviceaccounts.ts';
import { pods } from './pods/pods.ts';

/** Even the simplest simulation stores objects of these kinds, so their code loads up front. */
const eagerResources = [events, leases, namespaces, newEvents, nodes, pods, serviceAccounts] as Resource[];

/**
 * The kinds that load on demand, with one line per API version. `*` marks a cluster-scoped kind.
 * `Service:services/specs` means that etcd stores Services under `/registry/services/specs/`.
 */
const lazyKinds = `v1 *PersistentVolume PersistentVolumeClaim ConfigMap LimitRange ResourceQuota Secret ReplicationController:controllers Service:services/specs
apps/v1 Deployment ReplicaSet StatefulSet
storage.k8s.io/v1 *CSIDriver *CSINode CSIStorageCapacity *StorageClass *VolumeAttachment
node.k8s.io/v1 *RuntimeClass
policy/v1 PodDisruptionBudget
scheduling.k8s.io/v1 *PriorityClass
rbac.authorization.k8s.io/v1 *ClusterRole *ClusterRoleBinding Role RoleBinding
admissionregistration.k8s.io/v1 *MutatingAdmissionPolicy *MutatingAdmissionPolicyBinding *MutatingWebhookConfiguration *ValidatingAdmissionPolicy *ValidatingAdmissionPolicyBinding *ValidatingWebhookConfiguration`;

export const resources: readonly Resource[] = [
  ...eagerResources,
  ...lazyKinds.split('\n').flatMap((line) => {
    const [apiVersion = '', ...kinds] = line.split(' ');
    const [version = '', group = ''] = apiVersion.split('/').reverse();
    return kinds.map((text): Resource => {
      const [, star, kind = '', storagePrefix] = /^(\*?)(\w+):?(.*)/.exec(text) ?? [];
      const singular = kind.toLowerCase();
      return {
        group,
        version,
        resource: pluralOf(singular),
        kind,
        singular,
        namespaced: !star,
        ...(storagePrefix && { storagePrefix }),
        loadWhole: async () => (await import('./whole-kinds.ts')).loadFullResource(group, kind),
      };
    });
  }),
];

const byPlural = new Map<string, Resource[]>();
for (const known of resources) byPlural.set(known.resource, [...(byPlural.get(known.resource) ?? []), known]);

export const findResource = (group: string, resource: string): Resource | undefined =>
  byPlural.get(resource)?.find((known) => known.group === group);

export const findKind = (apiVersion: string, kind: string): Resource | undefined =>
  resources.find((known) => known.kind === kind && apiVersion === groupVersion(known));
