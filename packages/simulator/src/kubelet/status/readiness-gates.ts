/**
 * Readiness gates are conditions that other components write. A Pod isn't Ready until all of them are True. These
 * functions are pure.
 * Source: pkg/kubelet/status/generate.go (`GeneratePodReadyCondition`) and status_manager.go
 * (`NeedToReconcilePodReadiness`), 1.36.4.
 */

import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';

/** A message that lists the Pod's unmet readiness gates, or '' if there are none. */
export const describeUnmetGates = ({ spec, status }: ReadonlyPod): string =>
  (spec.readinessGates ?? [])
    .flatMap(({ conditionType }) => {
      const condition = status.conditions?.find(({ type }) => type === conditionType);
      if (!condition)
        return `corresponding condition of pod readiness gate "${conditionType}" does not exist.`;
      if (condition.status === 'True') return [];
      return `the status of pod readiness gate "${conditionType}" is not "True", but ${condition.status}`;
    })
    .join(', ');

/** Whether the Pod's Ready condition needs an update because a condition in `spec.readinessGates` changed. */
export function needsReadinessUpdate(pod: ReadonlyPod): boolean {
  if (!pod.spec.readinessGates?.length) return false;
  const find = (wanted: string) => pod.status.conditions?.find(({ type }) => type === wanted);
  const ready = find('Ready');
  const unmet = describeUnmetGates(pod);
  if (!ready || find('ContainersReady')?.status !== 'True') return false;
  return ready.status !== (unmet ? 'False' : 'True') || (ready.message ?? '') !== unmet;
}
