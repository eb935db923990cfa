/** The simulated admission plugins. Their order is in order.ts. */
import type { AdmissionPlugin } from '../../../plugin-api/admission/admission.ts';
import { withLiveList } from '../limit-range-list.ts';
import { WholeNodeRestriction } from '../node-restriction.ts';
import { loadIfConfigured } from '../on-demand/load-if-configured.ts';
import { loadOnWrite } from '../on-demand/load-on-write.ts';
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

const CLAIMS = 'persistentvolumeclaims';
const signingRequests = (subresource = '') => `certificatesigningrequests${subresource}.certificates.k8s.io`;
const loadLimitRanger = async () => (await import('../on-demand/limit-ranger.ts')).LimitRanger;
const loadResourceQuota = async () => (await import('../on-demand/resource-quota.ts')).ResourceQuota;

export const plugins: readonly AdmissionPlugin[] = [
  NamespaceLifecycle,
  withLiveList(loadIfConfigured('limitranges', 'LimitRanger', loadLimitRanger)),
  ServiceAccount,
  WholeNodeRestriction,
  TaintNodesByCondition,
  PodSecurity,
  Priority,
  DefaultTolerationSeconds,
  loadOnWrite('DefaultStorageClass', 'admit', 'CREATE', CLAIMS),
  loadOnWrite(
    'StorageObjectInUseProtection',
    'admit',
    'CREATE',
    CLAIMS,
    'persistentvolumes',
    'volumeattributesclasses.storage.k8s.io',
  ),
  loadOnWrite('PersistentVolumeClaimResize', 'validate', 'UPDATE', CLAIMS),
  loadOnWrite('CertificateApproval', 'validate', 'UPDATE', signingRequests('/approval')),
  loadOnWrite('CertificateSigning', 'validate', 'UPDATE', signingRequests('/status')),
  loadOnWrite('CertificateSubjectRestriction', 'validate', 'CREATE', signingRequests()),
  loadOnWrite('DefaultIngressClass', 'admit', 'CREATE', 'ingresses.networking.k8s.io'),
  RuntimeClass,
  PodTopologyLabels,
  loadIfConfigured('resourcequotas', 'ResourceQuota', loadResourceQuota),
];
