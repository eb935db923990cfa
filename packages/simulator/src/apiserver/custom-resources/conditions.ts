/** Conditions of a CustomResourceDefinition. Source: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1/helper.go. */

import type {
  CustomResourceDefinition,
  CustomResourceDefinitionCondition,
  CustomResourceDefinitionStatus,
} from '../../api/generated/apiextensions-v1.ts';
import { type DeepReadonly, deepCopy } from '../../api/object.ts';

/** The finalizer that keeps a CustomResourceDefinition until its custom resources are deleted. */
export const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io';

export const isConditionTrue = ({ status }: DeepReadonly<CustomResourceDefinition>, type: string): boolean =>
  status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') === true;

/** Returns the status with the condition added. It replaces a condition of the same type. */
export function withCondition(
  { status }: DeepReadonly<CustomResourceDefinition>,
  now: string,
  condition: CustomResourceDefinitionCondition,
): CustomResourceDefinitionStatus {
  const { conditions: known, ...rest } = deepCopy<CustomResourceDefinitionStatus>(
    status ?? { conditions: [], acceptedNames: { plural: '', kind: '' }, storedVersions: [] },
  );
  const conditions = known ?? [];
  const old = conditions.find(({ type }) => type === condition.type);
  const lastTransitionTime = old?.status === condition.status ? old.lastTransitionTime : now;
  const next = { ...condition, ...(lastTransitionTime && { lastTransitionTime }) };
  return {
    ...rest,
    conditions: old ? conditions.map((each) => (each === old ? next : each)) : [...conditions, next],
  };
}
