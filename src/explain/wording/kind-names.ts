/** Turns resource names from API paths and etcd keys into kinds, such as `pods` into "Pod". */
const kinds: Readonly<Record<string, string>> = {
  pods: 'Pod',
  minions: 'Node',
  nodes: 'Node',
  namespaces: 'Namespace',
  events: 'Event',
  configmaps: 'ConfigMap',
  secrets: 'Secret',
  leases: 'Lease',
  services: 'Service',
  endpoints: 'Endpoints',
  serviceaccounts: 'ServiceAccount',
  deployments: 'Deployment',
  replicasets: 'ReplicaSet',
  roles: 'Role',
  rolebindings: 'RoleBinding',
  clusterroles: 'ClusterRole',
  clusterrolebindings: 'ClusterRoleBinding',
  resourcequotas: 'ResourceQuota',
  limitranges: 'LimitRange',
  priorityclasses: 'PriorityClass',
  runtimeclasses: 'RuntimeClass',
  storageclasses: 'StorageClass',
  persistentvolumes: 'PersistentVolume',
  persistentvolumeclaims: 'PersistentVolumeClaim',
  poddisruptionbudgets: 'PodDisruptionBudget',
  certificatesigningrequests: 'CertificateSigningRequest',
  mutatingwebhookconfigurations: 'MutatingWebhookConfiguration',
  validatingwebhookconfigurations: 'ValidatingWebhookConfiguration',
  mutatingadmissionpolicies: 'MutatingAdmissionPolicy',
  mutatingadmissionpolicybindings: 'MutatingAdmissionPolicyBinding',
  validatingadmissionpolicies: 'ValidatingAdmissionPolicy',
  validatingadmissionpolicybindings: 'ValidatingAdmissionPolicyBinding',
};

/** Returns a resource's kind: "Pod" for `pods`, "Pod's binding" for `pods/binding`, or else "object". */
export function kindOf(resource: string): string {
  const [name = '', subresource] = resource.split('/');
  const kind = kinds[name] ?? 'object';
  return subresource === undefined ? kind : `${kind}'s ${subresource}`;
}

/**
 * Returns the plural of a resource's kind, such as "Pods". A subresource stays singular: "a Pod's binding".
 */
export function pluralKindOf(resource: string): string {
  if (resource.includes('/')) return `a ${kindOf(resource)}`;
  const kind = kinds[resource];
  if (kind === undefined || kind === 'Endpoints') return kind ?? resource;
  return /[^aeiou]y$/.test(kind) ? kind.replace(/y$/, 'ies') : `${kind}${/(s|x)$/.test(kind) ? 'es' : 's'}`;
}

/** Names the object at an etcd key: `/registry/pods/default/nginx` becomes "Pod nginx". */
export function describeEtcdKey(key: string): string {
  if (!key.includes('/')) return `the key ${key}`;
  const parts = key.replace(/^\/registry\//, '').split('/');
  const resource = parts.find((part) => part in kinds) ?? '';
  return `${kindOf(resource)} ${parts.at(-1)}`;
}
