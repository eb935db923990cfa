/**
 * Describes one of kube-apiserver's admission plugins.
 * The engine only simulates the plugins that could change or reject something in this cluster.
 * Source: pkg/kubeapiserver/options/plugins.go `AllOrderedPlugins`, `DefaultOffAdmissionPlugins`.
 */
export interface PluginOrder {
  readonly name: string;
  readonly modelled: boolean;
  /** What the plugin does, or why this cluster doesn't need it. */
  readonly about: string;
}

const simulated = (name: string, about: string): PluginOrder => ({ name, modelled: true, about });
const absent = (name: string, about: string): PluginOrder => ({ name, modelled: false, about });

export const MUTATING_POLICIES = 'MutatingAdmissionPolicy';
export const VALIDATING_POLICIES = 'ValidatingAdmissionPolicy';
export const MUTATING_WEBHOOKS = 'MutatingAdmissionWebhook';
export const VALIDATING_WEBHOOKS = 'ValidatingAdmissionWebhook';

/** The admission plugins of kube-apiserver 1.36.4, in the order in which they run. */
export const pluginOrder: readonly PluginOrder[] = [
  simulated('NamespaceLifecycle', 'nothing is created in a namespace that is missing or terminating'),
  simulated(
    'LimitRanger',
    'where there are LimitRanges: gives containers their defaults and keeps them within bounds',
  ),
  simulated('ServiceAccount', 'gives a Pod its service account and the token volume'),
  simulated('NodeRestriction', 'a kubelet writes only what is its own; off by default, on in most clusters'),
  simulated('TaintNodesByCondition', 'a new Node is tainted until it is ready'),
  simulated('PodSecurity', 'holds Pods to the level that their namespace names'),
  simulated('Priority', 'turns the class name into a number'),
  simulated('DefaultTolerationSeconds', 'tolerates a node that is away for 300 s'),
  simulated('DefaultStorageClass', 'gives a claim without a class the default one'),
  simulated('StorageObjectInUseProtection', 'keeps volumes and claims while they are in use'),
  absent('PodGroupProtection', 'acts on PodGroups'),
  simulated('PersistentVolumeClaimResize', 'acts on PersistentVolumeClaims'),
  simulated('RuntimeClass', 'a runtimeClassName must exist'),
  simulated('CertificateApproval', 'acts on CertificateSigningRequests'),
  simulated('CertificateSigning', 'acts on CertificateSigningRequests'),
  absent('ClusterTrustBundleAttest', 'acts on ClusterTrustBundles'),
  simulated('CertificateSubjectRestriction', 'acts on CertificateSigningRequests'),
  simulated('DefaultIngressClass', 'acts on Ingresses'),
  simulated('PodTopologyLabels', "gives a Pod its node's zone and region when it is bound"),
  absent('PodGroupWorkloadExists', 'acts on PodGroups'),
  absent('NodeDeclaredFeatureValidator', 'acts on pods/resize'),
  absent('JobValidation', 'acts on Jobs'),
  absent('PodResizeValidator', 'acts on pods/resize'),
  simulated(MUTATING_POLICIES, 'where there are policies: changes objects by their expressions'),
  simulated(MUTATING_WEBHOOKS, 'asks the mutating hooks'),
  simulated(VALIDATING_POLICIES, 'where there are policies: holds objects to their expressions'),
  simulated(VALIDATING_WEBHOOKS, 'asks the validating hooks'),
  simulated('ResourceQuota', 'where there are ResourceQuotas: counts what is created against them'),
];

export const isBuiltInPlugin = (name: string): boolean => pluginOrder.some((plugin) => plugin.name === name);
