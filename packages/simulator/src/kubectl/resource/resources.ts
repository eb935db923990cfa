/**
 * Lists the resource types that kubectl knows without asking the server (for others, see discovery.ts).
 * The list stands in for the real kubectl's ~/.kube/cache.
 * This file also parses arguments such as `pods`, `pods,nodes`, `pod nginx web` and `pod/nginx`.
 * Source: k8s.io/cli-runtime/pkg/resource, `builder.go`.
 */

import { pluralOf } from '../../api/group-version.ts';
import { CommandError } from '../errors/errors.ts';
import { checkSegment, escapePathSegment } from '../rest/path-segment.ts';

export interface ResourceType {
  readonly plural: string;
  readonly short: readonly string[];
  readonly kind: string;
  readonly group: string;
  readonly version: string;
  readonly namespaced: boolean;
  readonly categories?: readonly string[];
}

/** The kinds and their short names, by group and version. A star marks a cluster-scoped kind. */
const table = `
v1 Binding,*ComponentStatus cs,ConfigMap cm,Endpoints ep,Event ev,LimitRange limits,*Namespace ns,*Node no,PersistentVolumeClaim pvc,*PersistentVolume pv,Pod po,PodTemplate,ReplicationController rc,ResourceQuota quota,Secret,ServiceAccount sa,Service svc
apiregistration.k8s.io/v1 *APIService
apps/v1 ControllerRevision,DaemonSet ds,Deployment deploy,ReplicaSet rs,StatefulSet sts
events.k8s.io/v1 Event ev
authentication.k8s.io/v1 *SelfSubjectReview,*TokenReview
authorization.k8s.io/v1 LocalSubjectAccessReview,*SelfSubjectAccessReview,*SelfSubjectRulesReview,*SubjectAccessReview
autoscaling/v2 HorizontalPodAutoscaler hpa
autoscaling/v1 HorizontalPodAutoscaler hpa
batch/v1 CronJob cj,Job
certificates.k8s.io/v1 *CertificateSigningRequest csr
networking.k8s.io/v1 *IngressClass,Ingress ing,*IPAddress ip,NetworkPolicy netpol,*ServiceCIDR
policy/v1 PodDisruptionBudget pdb
rbac.authorization.k8s.io/v1 *ClusterRoleBinding,*ClusterRole,RoleBinding,Role
storage.k8s.io/v1 *CSIDriver,*CSINode,CSIStorageCapacity,*StorageClass sc,*VolumeAttachment,*VolumeAttributesClass vac
admissionregistration.k8s.io/v1 ${['Mutating', 'Validating'].map((how) => `*${how}WebhookConfiguration,*${how}AdmissionPolicy,*${how}AdmissionPolicyBinding`).join()}
apiextensions.k8s.io/v1 *CustomResourceDefinition crd crds
scheduling.k8s.io/v1 *PriorityClass pc
coordination.k8s.io/v1 Lease
node.k8s.io/v1 *RuntimeClass
discovery.k8s.io/v1 EndpointSlice
resource.k8s.io/v1 *DeviceClass,ResourceClaim,ResourceClaimTemplate,*ResourceSlice
flowcontrol.apiserver.k8s.io/v1 *FlowSchema,*PriorityLevelConfiguration`;

export const resourceTypes: readonly ResourceType[] = table
  .trim()
  .split('\n')
  .flatMap((line) => {
    const [, group = '', version = '', types = ''] = /^(?:([\w.]+)\/)?(\w+) (.*)$/.exec(line) ?? [];
    return types.split(',').map((type) => {
      const [name = '', ...short] = type.split(' ');
      const kind = name.replace('*', '');
      const namespaced = !name.startsWith('*');
      return { plural: pluralOf(kind.toLowerCase()), short, kind, group, version, namespaced };
    });
  });

/** An object that a command acts on. Without `name`, the target is all objects of the type. */
export interface ResourceTarget {
  readonly type: ResourceType;
  readonly name?: string;
}

/** The error for a resource type that kubectl doesn't know. */
export class UnknownTypeError extends CommandError {}

export type ResourceTypes = readonly ResourceType[];

/**
 * Finds a type by its plural, kind or short name, optionally followed by `.GROUP` or `.VERSION.GROUP`. Throws an
 * UnknownTypeError if there's no match.
 */
export function findType(word: string, types: ResourceTypes = resourceTypes): ResourceType {
  const text = word.toLowerCase();
  const match = types.find(({ plural, short, kind, group, version }) =>
    // Plurals and kinds are case-insensitive, but short names must be lowercase.
    [plural, kind.toLowerCase(), ...short.filter((name) => word.startsWith(name))].some(
      (name) =>
        text === name ||
        (text.startsWith(`${name}.`) && `${name}.${group}`.startsWith(text)) ||
        text === `${name}.${version}.${group}`,
    ),
  );
  if (match) return match;
  throw new UnknownTypeError(`the server doesn't have a resource type "${word.split('.')[0]}"`);
}

/** The URL path of a collection or an object. An empty `namespace` means all namespaces. */
export function resourcePath({ type, name }: ResourceTarget, namespace: string): string {
  if (name === '') throw new CommandError('resource name may not be empty');
  if (type.namespaced) checkSegment('namespace', namespace);
  checkSegment('resource name', name ?? '');
  const root = (type.group ? `/apis/${type.group}` : '/api') + (type.version && `/${type.version}`);
  const within = type.namespaced && namespace ? `/namespaces/${escapePathSegment(namespace)}` : '';
  return `${root}${within}/${type.plural}${name === undefined ? '' : `/${escapePathSegment(name)}`}`;
}

/** The TYPE in `TYPE/NAME`, such as `pod` or `lease.coordination.k8s.io`. */
export const kindName = ({ kind, group }: { readonly kind: string; readonly group: string }): string =>
  kind.toLowerCase() + (group ? `.${group}` : '');
