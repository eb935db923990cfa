/**
 * Lists the fields that a write ignores, such as `spec` in a write to `/status`, so that managedFields
 * doesn't make the writer their owner. In a path, `f:` marks a field, and `*` matches any list item.
 * Source: `GetResetFields` and `GetResetFieldsFilter` of the strategies in pkg/registry.
 */

import type { StoredResource } from '../storage/stored-resource.ts';
import type { FieldFilter, FieldPath } from './field-set.ts';

/** The resource that is written, or its subresource. */
export interface WrittenResource {
  readonly resource: StoredResource;
  readonly subresource: string;
}

const spec: FieldPath = ['f:spec'];
const status: FieldPath = ['f:status'];
const metadata = (...names: readonly string[]): FieldPath => [
  'f:metadata',
  ...names.map((name) => `f:${name}`),
];

/** The fields that a write to `status` ignores, besides the spec. */
const besidesSpec: Readonly<Record<string, readonly FieldPath[]>> = {
  pods: [metadata('deletionTimestamp'), metadata('ownerReferences')],
  deployments: [metadata('labels')],
  volumeattachments: [metadata()],
  validatingadmissionpolicies: [metadata()],
};

const resized = (['f:containers', 'f:initContainers'] as const).flatMap((list) =>
  ['f:resources', 'f:resizePolicy'].map((field): FieldPath => ['f:spec', list, '*', field]),
);

export function resetFieldsFilter({ resource, subresource }: WrittenResource): FieldFilter | undefined {
  switch (subresource) {
    case 'status':
      return { exclude: [spec, ...(besidesSpec[resource.resource] ?? [])] };
    case 'ephemeralcontainers':
      return { include: [['f:spec', 'f:ephemeralContainers']] };
    case 'resize':
      return { include: resized };
    default:
      return resource.subresources?.status ? { exclude: [status] } : undefined;
  }
}
