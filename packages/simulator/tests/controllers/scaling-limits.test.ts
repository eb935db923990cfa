/** Tests an autoscaler's `behavior`. Upstream: pkg/controller/podautoscaler/horizontal.go in 1.36.4. */
import { expect, test } from 'vitest';
import type { HorizontalPodAutoscalerSpec } from '../../src/api/generated/autoscaling-v2.ts';
import { ScalingLimits } from '../../src/controllers/autoscaling/scaling-limits.ts';
import { seconds } from '../../src/sim/time.ts';

function specWithWindow(stabilizationWindowSeconds: number): HorizontalPodAutoscalerSpec {
  const rules = { stabilizationWindowSeconds, policies: [{ type: 'Pods', value: 4, periodSeconds: 60 }] };
  return {
    scaleTargetRef: { kind: 'Deployment', name: 'web' },
    maxReplicas: 20,
    behavior: { scaleUp: rules, scaleDown: rules },
  };
}

test.each([
  [2, 8, 'ScaleUpStabilized'],
  [8, 2, 'ScaleDownStabilized'],
])('stabilization keeps 5 replicas after proposals of %i and %i', (first, second, stabilized) => {
  const limits = new ScalingLimits(5, seconds(0));
  limits.limit(5, first, specWithWindow(60), seconds(15));
  expect(limits.limit(5, second, specWithWindow(60), seconds(30))).toMatchObject({ replicas: 5, stabilized });
});

test('a scale-up policy counts from the start of its period, even after a scale-down', () => {
  const limits = new ScalingLimits(10, seconds(0));
  limits.recordScaling(10, 6, seconds(15));
  expect(limits.limit(6, 20, specWithWindow(0), seconds(30))).toEqual({
    replicas: 14,
    reason: 'ScaleUpLimit',
  });
});
