/**
 * The plugin API. Built-in and custom plugins both import it with `import { … } from '#engine'`.
 * `#engine` is an import alias. For built-in plugins, it points to this file (see package.json in this
 * folder). For custom plugins, it points to index.ts, which re-exports this file.
 */

export type { ObjectLister } from './api/client/object-lister.ts';
export { isDefaultClass } from './api/default-class.ts';
export type * from './api/generated/core-v1.ts';
export type {
  DeepReadonly,
  KubeList,
  KubeObject,
  ObjectMeta,
  OwnerReference,
  Quantity,
  WatchEvent,
} from './api/object.ts';
export { deepCopy, deepEqual, deepFreeze, objectKey } from './api/object.ts';
export { configMapNamesOf, secretNamesOf } from './api/pod-references.ts';
export { isQuantity, quantityMillis, quantityValue } from './api/quantities.ts';
export type { Labels, Selector } from './api/selectors.ts';
export { bothSelectors, labelSelector, selectorFromSet, selectsNothing } from './api/selectors.ts';
export type { ApiStatus, ReasonCause, StatusDetails, StatusReason } from './api/status.ts';
export {
  alreadyExists,
  badRequest,
  conflict,
  forbidden,
  internalError,
  invalid,
  notFound,
  StatusError,
} from './api/status.ts';
export type * from './api/types/rbac-v1.ts';
export type * from './api/types/scheduling-v1.ts';
export type * from './api/types/storage-v1.ts';
export type {
  AdmissionAttributes,
  AdmissionChain,
  AdmissionContext,
  AdmissionPlugin,
  AdmissionResource,
  MutableAttributes,
  Operation,
} from './plugin-api/admission/admission.ts';
export { concerns, refused } from './plugin-api/admission/admission.ts';
export { podSecurityViolations } from './plugin-api/admission/pod-security-violations.ts';
export type {
  Authorizer,
  AuthorizerAttributes,
  AuthorizerVerdict,
} from './plugin-api/authorization/authorizer.ts';
export { allow, deny, noOpinion } from './plugin-api/authorization/authorizer.ts';
export { bootstrapRules } from './plugin-api/authorization/bootstrap-policy/bootstrap-policy.ts';
export { ruleAllows, rulesGranted } from './plugin-api/authorization/rbac-rules.ts';
export type { UserInfo } from './plugin-api/authorization/user-info.ts';
export { nodeOf } from './plugin-api/authorization/user-info.ts';
export type {
  Controller,
  ControllerApi,
  KindName,
  Kinds,
  Named,
  ReconcileResult,
} from './plugin-api/controllers/controller.ts';
export type { AffinityTerm, AffinityTerms } from './plugin-api/scheduling/affinity-terms.ts';
export { affinityTermsOf, termMatches } from './plugin-api/scheduling/affinity-terms.ts';
export type {
  ClusterEvent,
  ClusterEventWithHint,
  EventAction,
  EventResource,
  QueueingHint,
  QueueingHintFunction,
} from './plugin-api/scheduling/cluster-events.ts';
export type { CsiVolume } from './plugin-api/scheduling/csi-migration.ts';
export { driverOfProvisioner, isMigratable, migratedVolume } from './plugin-api/scheduling/csi-migration.ts';
export type * from './plugin-api/scheduling/framework.ts';
export { CycleState, countReasons, NodeToStatus } from './plugin-api/scheduling/framework.ts';
export { naturalLogarithm } from './plugin-api/scheduling/natural-logarithm.ts';
export {
  matchesNodeSelector,
  matchesNodeSelectorTerm,
  matchesRequiredNodeAffinity,
  preferredNodeAffinityError,
} from './plugin-api/scheduling/node-affinity.ts';
export type { HostPort, ImageState, PodInfo } from './plugin-api/scheduling/node-info.ts';
export { HostPorts, hostPortsOf, NodeInfo, podInfoOf } from './plugin-api/scheduling/node-info.ts';
export { defaultNormalizeScore } from './plugin-api/scheduling/normalize-score.ts';
export type { PodRequests, Requests } from './plugin-api/scheduling/pod-requests.ts';
export {
  isExtendedResource,
  nonZeroPodRequests,
  podRequests,
  Resource,
  scoredPodRequests,
} from './plugin-api/scheduling/pod-requests.ts';
export {
  hostPortsFragment,
  nodeAffinityFragments,
  resourcesFragment,
  tolerationsFragment,
  volumesFragment,
} from './plugin-api/scheduling/pod-signature.ts';
export type { ReadonlyPod } from './plugin-api/scheduling/readonly-pod.ts';
export type { ResourceUse } from './plugin-api/scheduling/resource-use.ts';
export { resourceUse } from './plugin-api/scheduling/resource-use.ts';
export type { Code } from './plugin-api/scheduling/status.ts';
export { Status } from './plugin-api/scheduling/status.ts';
export { storageLimit } from './plugin-api/scheduling/storage-limit.ts';
export { findUntoleratedTaint, tolerates } from './plugin-api/scheduling/taints.ts';
export type { Claim, PodClaims, PodVolumes, VolumeBinder } from './plugin-api/scheduling/volume-binding.ts';
export {
  claimNameOf,
  claimOf,
  classOfClaim,
  foreignClaim,
  usesClaim,
} from './plugin-api/scheduling/volume-claims.ts';
