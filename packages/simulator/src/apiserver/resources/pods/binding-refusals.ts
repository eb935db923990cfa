/** The errors of a failed Binding. They load on demand. Source: pkg/registry/core/pod/storage `BindingREST`. */

import type { Pod } from '../../../api/generated/core-v1.ts';
import type { KubeObject } from '../../../api/object.ts';
import { badRequest, conflict, StatusError } from '../../../api/status.ts';
import { preconditionFailed } from '../../endpoints/preconditions.ts';
import type { StoredResource } from '../../storage/stored-resource.ts';

export interface Binding extends KubeObject {
  target?: { kind?: string; name?: string };
}

/** The error for a malformed Binding. */
export function wrongBinding({ metadata, target }: Binding, name: string): StatusError {
  if (metadata.name !== name) return badRequest('name in URL does not match name in Binding object');
  if (!target?.kind || target.kind === 'Node') return new StatusError(500, '', 'target.name: Required value');
  const why = `Unsupported value: ${JSON.stringify(target.kind)}: supported values: "Node", "<empty>"`;
  return new StatusError(500, '', `target.kind: ${why}`);
}

/** The error for a Pod that can't be bound, or that doesn't meet the Binding's preconditions. */
export function notBindable(
  { metadata: wanted }: Binding,
  { metadata, spec }: Pod,
  info: { readonly namespace: string; readonly name: string },
  pods: StoredResource,
): StatusError {
  const { name } = info;
  for (const [what, field] of [
    ['UID', 'uid'],
    ['ResourceVersion', 'resourceVersion'],
  ] as const) {
    if (!wanted[field] || wanted[field] === metadata[field]) continue;
    return preconditionFailed(pods, info, what, wanted[field], metadata[field]);
  }
  const why = metadata.deletionTimestamp
    ? 'is being deleted, cannot be assigned to a host'
    : spec.nodeName
      ? `is already assigned to node "${spec.nodeName}"`
      : 'has non-empty .spec.schedulingGates';
  return conflict({ group: '', resource: 'pods/binding' }, name, `pod ${name} ${why}`);
}
