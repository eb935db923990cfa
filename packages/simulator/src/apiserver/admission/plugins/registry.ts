/** The simulated admission plugins. Their order is in order.ts. */
import type { AdmissionPlugin } from '../../../plugin-api/admission/admission.ts';
import { withLiveList } from '../limit-range-list.ts';
import { WholeNodeRestriction } from '../node-restriction.ts';
import { CertificateApproval } from '../on-demand/certificate-approval.ts';
import { CertificateSigning } from '../on-demand/certificate-signing.ts';
import { CertificateSubjectRestriction } from '../on-demand/certificate-subject-restriction.ts';
import { DefaultIngressClass } from '../on-demand/default-ingress-class.ts';
import { DefaultStorageClass } from '../on-demand/default-storage-class.ts';
import { LimitRanger } from '../on-demand/limit-ranger.ts';
import { PersistentVolumeClaimResize } from '../on-demand/persistent-volume-claim-resize.ts';
import { ResourceQuota } from '../on-demand/resource-quota.ts';
import { StorageObjectInUseProtection } from '../on-demand/storage-object-in-use-protection.ts';
import { DefaultTolerationSeconds } from './default-toleration-seconds.ts';
import { NamespaceLifecycle } from './namespace-lifecycle.ts';
import { PodSecurity } from './pod-security.ts';
import { PodTopologyLabels } from './pod-topology-labels.ts';
import { Priority } from './priority.ts';
import { RuntimeClass } from './runtime-class.ts';
import { ServiceAccount } from './service-account.ts';
import { TaintNodesByCondition } from './taint-nodes-by-condition.ts';

/** Unlike other mutating plugins, these two never change the object, so they don't need a copy of it. */
export const onlyReject: readonly AdmissionPlugin[] = [NamespaceLifecycle, WholeNodeRestriction];

/**
 * Runs a plugin, and shows it in the trace, only in a namespace with objects that configure the plugin. For
 * example, ResourceQuota is skipped in a namespace without `resourcequotas`.
 */
const ifConfigured = (plural: string, plugin: AdmissionPlugin): AdmissionPlugin => ({
  name: plugin.name,
  handles: ({ operation, namespace }, { server }) =>
    (operation === 'CREATE' || operation === 'UPDATE') &&
    namespace !== '' &&
    server.list('', plural, namespace).length > 0,
  admit: (attributes, context) =>
    plugin.handles(attributes, context) ? plugin.admit?.(attributes, context) : undefined,
  validate: (attributes, context) =>
    plugin.handles(attributes, context) ? plugin.validate?.(attributes, context) : undefined,
});

export const plugins: readonly AdmissionPlugin[] = [
  NamespaceLifecycle,
  withLiveList(ifConfigured('limitranges', LimitRanger)),
  ServiceAccount,
  WholeNodeRestriction,
  TaintNodesByCondition,
  PodSecurity,
  Priority,
  DefaultTolerationSeconds,
  DefaultStorageClass,
  StorageObjectInUseProtection,
  PersistentVolumeClaimResize,
  CertificateApproval,
  CertificateSigning,
  CertificateSubjectRestriction,
  DefaultIngressClass,
  RuntimeClass,
  PodTopologyLabels,
  ifConfigured('resourcequotas', ResourceQuota),
];
