/**
 * The arrays in `status` that are merged item by item, and the field that identifies an item in each.
 * For example, `conditions` are matched by `type`. A patch replaces any list that isn't named here.
 * This table covers the kubelet's and the scheduler's patches. Other patches use patch-schema.ts.
 */
import type { PatchSchema } from './strategic-merge.ts';

export const statusMergeKeys: Readonly<Record<string, string>> = {
  conditions: 'type',
  podIPs: 'ip',
  hostIPs: 'ip',
  addresses: 'type',
  resourceClaimStatuses: 'name',
};

export const statusSchema: PatchSchema = {
  mergeKey: (field) => statusMergeKeys[field],
  below: () => statusSchema,
};
