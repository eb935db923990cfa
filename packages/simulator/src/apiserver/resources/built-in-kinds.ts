/** The built-in kinds that aren't in registry.ts. To add a kind, define it in a subfolder and list it here. */
import '../../api/go-types/other-tables.ts';
import type { Resource } from '../resource.ts';
import { certificateSigningRequests } from './auth/certificatesigningrequests.ts';
import {
  localSubjectAccessReviews,
  selfSubjectAccessReviews,
  selfSubjectReviews,
  selfSubjectRulesReviews,
  subjectAccessReviews,
  tokenReviews,
} from './auth/reviews.ts';
import { componentStatuses } from './core/componentstatuses.ts';
import { apiServices } from './extensions/apiservices.ts';
import { customResourceDefinitions } from './extensions/customresourcedefinitions.ts';
import { endpoints } from './networking/endpoints.ts';
import { endpointSlices } from './networking/endpointslices.ts';
import { ingressClasses } from './networking/ingressclasses.ts';
import { ingresses } from './networking/ingresses.ts';
import { networkPolicies } from './networking/networkpolicies.ts';
import { ipAddresses, serviceCidrs } from './networking/service-address-kinds.ts';
import { bindings } from './pods/bindings.ts';
import { podTemplates } from './pods/podtemplates.ts';
import {
  deviceClasses,
  resourceClaims,
  resourceClaimTemplates,
  resourceSlices,
} from './policy/device-kinds.ts';
import { flowSchemas, priorityLevelConfigurations } from './policy/flow-control-kinds.ts';
import { volumeAttributesClasses } from './storage/volumeattributesclasses.ts';
import { controllerRevisions } from './workloads/controllerrevisions.ts';
import { cronJobs } from './workloads/cronjobs.ts';
import { daemonSets } from './workloads/daemonsets.ts';
import {
  horizontalPodAutoscalers,
  horizontalPodAutoscalersV1,
} from './workloads/horizontalpodautoscalers.ts';
import { jobs } from './workloads/jobs.ts';

export const builtInKinds = [
  apiServices,
  bindings,
  certificateSigningRequests,
  componentStatuses,
  controllerRevisions,
  cronJobs,
  customResourceDefinitions,
  daemonSets,
  deviceClasses,
  endpoints,
  endpointSlices,
  flowSchemas,
  horizontalPodAutoscalers,
  horizontalPodAutoscalersV1,
  ingressClasses,
  ingresses,
  ipAddresses,
  jobs,
  localSubjectAccessReviews,
  networkPolicies,
  podTemplates,
  priorityLevelConfigurations,
  resourceClaims,
  resourceClaimTemplates,
  resourceSlices,
  selfSubjectAccessReviews,
  selfSubjectReviews,
  selfSubjectRulesReviews,
  serviceCidrs,
  subjectAccessReviews,
  tokenReviews,
  volumeAttributesClasses,
] as readonly Resource[];
