/**
 * Smooths an autoscaler's changes. It scales up in limited steps, and only scales down to the highest number that it
 * proposed in the last five minutes. `spec.behavior` can change both rules.
 * Source: pkg/controller/podautoscaler/horizontal.go `normalizeDesiredReplicas…`, 1.36.4.
 */
import type { HorizontalPodAutoscalerSpec, HPAScalingRules } from '../../api/generated/autoscaling-v2.ts';
import { type Micros, seconds } from '../../sim/time.ts';

const DOWNSCALE_SECONDS = 300;

export interface LimitedReplicas {
  readonly replicas: number;
  /** Set if an earlier proposal overrides the current one. */
  readonly stabilized?: 'ScaleUpStabilized' | 'ScaleDownStabilized';
  readonly reason:
    | 'DesiredWithinRange'
    | 'TooFewReplicas'
    | 'TooManyReplicas'
    | 'ScaleUpLimit'
    | 'ScaleDownLimit';
}

interface Change {
  readonly at: Micros;
  readonly replicas: number;
}

/** The history of one autoscaler's proposals and scalings. */
export class ScalingLimits {
  #proposals: Change[];
  /** How many replicas each scaling added. The number is negative for a scale-down. */
  readonly #scalings: Change[] = [];

  constructor(current: number, now: Micros) {
    this.#proposals = [{ at: now, replicas: current }];
  }

  limit(current: number, proposed: number, spec: HorizontalPodAutoscalerSpec, now: Micros): LimitedReplicas {
    const { behavior } = spec;
    const up = behavior?.scaleUp?.stabilizationWindowSeconds ?? 0;
    const down = behavior?.scaleDown?.stabilizationWindowSeconds ?? DOWNSCALE_SECONDS;
    const grows = behavior !== undefined && proposed >= current;
    const recent = this.#proposals
      .filter(({ at }) => at > now - seconds(grows ? up : down))
      .map(({ replicas }) => replicas);
    let stable = (grows ? Math.min : Math.max)(proposed, ...recent);
    // With `behavior`, an earlier proposal can hold a change back, but can't reverse its direction.
    if (behavior) stable = (grows ? Math.max : Math.min)(current, stable);
    this.#proposals = this.#proposals.filter(({ at }) => at >= now - seconds(Math.max(up, down)));
    this.#proposals.push({ at: now, replicas: proposed });
    const stabilized = grows ? 'ScaleUpStabilized' : 'ScaleDownStabilized';
    return { ...(stable !== proposed && { stabilized }), ...this.#withinRange(current, stable, spec, now) };
  }

  recordScaling(from: number, to: number, now: Micros): void {
    this.#scalings.push({ at: now, replicas: to - from });
  }

  #withinRange(
    current: number,
    wanted: number,
    { minReplicas = 1, maxReplicas, behavior }: HorizontalPodAutoscalerSpec,
    now: Micros,
  ): Omit<LimitedReplicas, 'stabilized'> {
    const upMax = behavior
      ? Math.max(current, computePolicyLimit(current, this.#scalings, behavior.scaleUp, 1, now))
      : Math.max(2 * current, 4);
    const downMin = behavior
      ? Math.min(current, computePolicyLimit(current, this.#scalings, behavior.scaleDown, -1, now))
      : 0;
    const max = Math.min(maxReplicas, upMax);
    const min = Math.max(minReplicas, downMin);
    if (wanted > max)
      return { replicas: max, reason: maxReplicas > upMax ? 'ScaleUpLimit' : 'TooManyReplicas' };
    if (wanted < min)
      return { replicas: min, reason: minReplicas < downMin ? 'ScaleDownLimit' : 'TooFewReplicas' };
    return { replicas: wanted, reason: 'DesiredWithinRange' };
  }
}

/** The most extreme replica count that the policies allow in one direction, given the changes in their periods. */
function computePolicyLimit(
  current: number,
  changes: readonly Change[],
  { policies = [], selectPolicy }: HPAScalingRules = {},
  direction: 1 | -1,
  now: Micros,
): number {
  if (selectPolicy === 'Disabled' || policies.length === 0) return current;
  const limits = policies.map(({ type, value, periodSeconds }) => {
    const changed = changes
      .filter(({ at }) => at > now - seconds(periodSeconds))
      .reduce((sum, { replicas }) => sum + replicas, 0);
    const start = current - changed;
    if (type === 'Pods') return start + direction * value;
    const share = start * (1 + (direction * value) / 100);
    return direction > 0 ? Math.ceil(share) : Math.floor(share);
  });
  return (selectPolicy === 'Min') === direction > 0 ? Math.min(...limits) : Math.max(...limits);
}
