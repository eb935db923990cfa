/** The conditions in a Deployment's status. Source: pkg/controller/deployment/util/deployment_util.go, 1.36.4. */
import type { Deployment, DeploymentCondition, DeploymentStatus } from '../../api/types/apps-v1.ts';
import { type Micros, rfc3339 } from '../../sim/time.ts';

const INT32_MAX = 2_147_483_647;

export const hasProgressDeadline = ({ spec }: Deployment): boolean =>
  (spec?.progressDeadlineSeconds ?? INT32_MAX) !== INT32_MAX;

export const deploymentCondition = (status: DeploymentStatus | undefined, type: string) =>
  status?.conditions?.find((condition) => condition.type === type);

export const withoutCondition = (conditions: readonly DeploymentCondition[], type: string) =>
  conditions.filter((condition) => condition.type !== type);

/** Adds or replaces a condition, and puts it last. Does nothing if its status and reason are unchanged. */
export function setCondition(
  conditions: DeploymentCondition[] = [],
  condition: Pick<DeploymentCondition, 'type' | 'status' | 'reason' | 'message'> &
    Partial<DeploymentCondition>,
  now: Micros,
): DeploymentCondition[] {
  const { type, status, reason, message } = condition;
  const before = conditions.find((one) => one.type === type);
  if (before?.status === status && before.reason === reason) return conditions;
  const lastUpdateTime = condition.lastUpdateTime ?? rfc3339(now);
  const lastTransitionTime =
    (before?.status === status ? before.lastTransitionTime : condition.lastTransitionTime) ?? rfc3339(now);
  return [
    ...withoutCondition(conditions, type),
    { type, status, lastUpdateTime, lastTransitionTime, reason, message },
  ];
}
