/** Evaluates a Job's `podFailurePolicy` and `successPolicy`. Source: pkg/controller/job, 1.36.4. */
import type { Job, PodFailurePolicyRule } from '../../api/generated/batch-v1.ts';
import type { ContainerStatus, Pod } from '../../api/generated/core-v1.ts';
import { parseIndexes } from './job-indexes.ts';

export interface FailureVerdict {
  readonly action?: string;
  /** Whether the failure counts toward the Job's backoff limit. */
  readonly counts: boolean;
  /** Why the whole Job fails, if it does. */
  readonly message?: string;
}

/** Applies the Job's `podFailurePolicy` to a failed Pod. The first matching rule decides. */
export function matchPodFailurePolicy({ spec }: Job, pod: Pod): FailureVerdict {
  const { namespace, name } = pod.metadata;
  for (const [index, rule] of (spec?.podFailurePolicy?.rules ?? []).entries()) {
    const { action } = rule;
    const matching = `matching ${action} rule at index ${index}`;
    const container = rule.onExitCodes && findContainerByExitCode(pod, rule.onExitCodes);
    const condition = rule.onPodConditions && matchingPodCondition(pod, rule.onPodConditions);
    if (!container && !condition) continue;
    if (action !== 'FailJob') return { action, counts: action !== 'Ignore' };
    const message = container
      ? `Container ${container.name} for pod ${namespace}/${name} failed with exit code ${exitCodeOf(container)} ${matching}`
      : `Pod ${namespace}/${name} has condition ${condition?.type} ${matching}`;
    return { action, counts: true, message };
  }
  return { counts: true };
}

const exitCodeOf = ({ state }: ContainerStatus): number => state?.terminated?.exitCode ?? 0;

function findContainerByExitCode(
  { status }: Pod,
  { containerName, operator, values }: NonNullable<PodFailurePolicyRule['onExitCodes']>,
): ContainerStatus | undefined {
  return [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])].find(
    (container) =>
      (containerName ?? container.name) === container.name &&
      exitCodeOf(container) !== 0 &&
      values.includes(exitCodeOf(container)) === (operator === 'In'),
  );
}

const matchingPodCondition = (
  { status }: Pod,
  patterns: NonNullable<PodFailurePolicyRule['onPodConditions']>,
) =>
  status?.conditions?.find(({ type, status }) =>
    patterns.some((pattern) => pattern.type === type && pattern.status === status),
  );

/** Returns a message that names the first `successPolicy` rule that's met, or undefined if none is. */
export function matchSuccessPolicy({ spec }: Job, succeeded: ReadonlySet<number>): string | undefined {
  const rules = spec?.successPolicy?.rules ?? [];
  const index = rules.findIndex(({ succeededIndexes, succeededCount = Number.POSITIVE_INFINITY }) => {
    if (succeededIndexes === undefined) return succeeded.size >= succeededCount;
    const required = parseIndexes(succeededIndexes, spec?.completions ?? 0);
    const done = [...required].filter((one) => succeeded.has(one)).length;
    return required.size > 0 && (done === required.size || done >= succeededCount);
  });
  return succeeded.size === 0 || index < 0 ? undefined : `Matched rules at index ${index}`;
}
