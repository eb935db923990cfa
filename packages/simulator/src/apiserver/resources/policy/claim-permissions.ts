/**
 * Checks the extra permissions for changing a ResourceClaim's status. Source: pkg/registry/resource/utils.go.
 */

import type { ResourceClaim } from '../../../api/generated/resource-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import { invalid } from '../../../api/status.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import type { AuthorizerAttributes } from '../../../plugin-api/authorization/authorizer.ts';
import { notAuthorized } from '../../auth/not-authorized.ts';
import { serviceAccountOf } from '../../authentication.ts';
import { attributesOf } from '../../authorization.ts';
import type { RequestContext } from '../../request/request-context.ts';

type Status = NonNullable<DeepReadonly<ResourceClaim>['status']>;

/** Throws a 422 if the user changes `allocation`, `reservedFor` or `devices` without permission. */
export async function confirmPermissions(
  context: RequestContext,
  { metadata, status = {} }: DeepReadonly<ResourceClaim>,
  old: DeepReadonly<ResourceClaim> | undefined,
): Promise<void> {
  const { verb } = context.info;
  const before = old?.status ?? {};
  const errors = new ErrorList();
  if (
    !semanticEqual(status.allocation, before.allocation) ||
    !semanticEqual(status.reservedFor, before.reservedFor)
  ) {
    const why = await findDenial(context, [verb], { subresource: 'binding', namespace: '', name: '' });
    const rule = `changing status.allocation or status.reservedFor requires resource="resourceclaims/binding", verb="${verb}" permission`;
    if (why) errors.forbidden('status.allocation', `${rule}: ${why}`);
  }
  const verbs = [
    ...(isOnAllocatedNode(context, status) ? [`associated-node:${verb}`] : []),
    `arbitrary-node:${verb}`,
  ];
  for (const name of status.allocation ? changedDrivers(status, before) : []) {
    const why = await findDenial(context, verbs, { subresource: 'driver', name });
    const rule = `changing status.devices requires resource="resourceclaims/driver", verb="[${verbs.join(' ')}]" permission`;
    if (why) errors.forbidden('status.devices', `${rule}: ${why}`);
  }
  if (errors.causes.length > 0)
    throw invalid({ group: 'resource.k8s.io', kind: 'ResourceClaim' }, metadata.name ?? '', errors.causes);
}

/** Returns undefined if any of the verbs is allowed. Otherwise, it returns why the first verb was denied. */
async function findDenial(
  { server, user, info }: RequestContext,
  verbs: readonly string[],
  target: Partial<AuthorizerAttributes>,
): Promise<string | undefined> {
  let first: string | undefined;
  for (const verb of verbs) {
    const attributes = { ...attributesOf(user, info), ...target, verb };
    const { decision, reason } = await server.decide(attributes);
    if (decision === 'Allow') return undefined;
    first ??= notAuthorized(attributes, reason).status.message;
  }
  return first;
}

function changedDrivers(status: Status, before: Status): readonly string[] {
  const [now = [], then = []] = [status.devices, before.devices];
  const changed = [...now, ...then].filter(
    (device) => ![now, then].every((list) => list.some((other) => semanticEqual(device, other))),
  );
  return [...new Set(changed.map(({ driver }) => driver))].sort();
}

/** Whether the user is the service account of a Pod on the one node that the claim is allocated to. */
function isOnAllocatedNode({ user }: RequestContext, { allocation }: Status): boolean {
  const values = user.extra?.['authentication.kubernetes.io/node-name'];
  const onlyThere = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values }] }];
  return (
    serviceAccountOf(user.name) !== undefined &&
    values?.length === 1 &&
    semanticEqual(allocation?.nodeSelector?.nodeSelectorTerms, onlyThere)
  );
}
