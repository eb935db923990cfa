/**
 * Allows ResourceClaims with admin access to devices only in namespaces that have the admin-access label.
 * Source: pkg/registry/resource/utils.go.
 */

import type { Namespace } from '../../../api/generated/core-v1.ts';
import type { ResourceClaim, ResourceClaimSpec } from '../../../api/generated/resource-v1.ts';
import type { DeepReadonly, KubeObject } from '../../../api/object.ts';
import { invalid } from '../../../api/status.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import type { RequestContext } from '../../request/request-context.ts';

const LABEL = 'resource.kubernetes.io/admin-access';

/** Throws a 422 if a claim's spec requests admin access and its namespace lacks the label. */
export function confirmRequests(
  context: RequestContext,
  object: DeepReadonly<KubeObject>,
  spec: DeepReadonly<ResourceClaimSpec> | undefined,
): void {
  const index = spec?.devices?.requests?.findIndex(({ exactly }) => exactly?.adminAccess) ?? -1;
  if (index >= 0) requireLabel(context, object, `spec.devices.requests[${index}].adminAccess`);
}

/** Throws a 422 if a claim's allocation newly grants admin access and its namespace lacks the label. */
export function confirmAllocation(
  context: RequestContext,
  claim: DeepReadonly<ResourceClaim>,
  old: DeepReadonly<ResourceClaim> | undefined,
): void {
  const [index = -1, before = -1] = [claim, old].map((each) =>
    each?.status?.allocation?.devices?.results?.findIndex(({ adminAccess }) => adminAccess),
  );
  if (index >= 0 && before < 0)
    requireLabel(context, claim, `status.allocation.devices.results[${index}].adminAccess`);
}

function requireLabel(
  { server, info }: RequestContext,
  { kind, metadata }: DeepReadonly<KubeObject>,
  field: string,
): void {
  const namespace = server.lookup<Namespace>('', 'namespaces', '', info.namespace);
  if (namespace?.metadata.labels?.[LABEL] === 'true') return;
  const errors = new ErrorList();
  errors.forbidden(
    field,
    `admin access to devices requires the \`${LABEL}: true\` label on the containing namespace`,
  );
  throw invalid({ group: 'resource.k8s.io', kind }, metadata.name ?? '', errors.causes);
}
