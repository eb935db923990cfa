/** The PodDisruptionBudget type. Source: k8s.io/api/policy/v1, 1.36.4. */

import type { Condition, LabelSelector } from '../generated/core-v1.ts';
import type { IntOrString, ObjectMeta, Time } from '../object.ts';

/** Limits how many of the selected Pods can be evicted at a time. */
export interface PodDisruptionBudget {
  apiVersion: 'policy/v1';
  kind: 'PodDisruptionBudget';
  metadata: ObjectMeta;
  spec?: {
    /** A number, or a percentage such as `50%`. Set either `minAvailable` or `maxUnavailable`, not both. */
    minAvailable?: IntOrString;
    maxUnavailable?: IntOrString;
    selector?: LabelSelector;
    unhealthyPodEvictionPolicy?: string;
  };
  /** What the disruption controller has counted. */
  status?: {
    observedGeneration?: number;
    /** Pods whose eviction was accepted but that the disruption controller hasn't seen being deleted yet, by name. */
    disruptedPods?: Record<string, Time>;
    disruptionsAllowed?: number;
    currentHealthy?: number;
    desiredHealthy?: number;
    expectedPods?: number;
    conditions?: Condition[];
  };
}
