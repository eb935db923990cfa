import type { Cancel } from '../../sim/simulation.ts';
import type { StartFailures } from '../containers/start-failure.ts';
import type { Probes } from '../prober/probes.ts';
import type { Worker } from '../worker-context.ts';
import type { Allocation } from './resize.ts';

/** The state that a Pod's worker keeps between syncs. A sync makes the containers match the Pod's spec. */
export interface ManagedPod extends Worker {
  /** When the kubelet first saw the Pod, in RFC 3339. */
  readonly firstSeen: string;
  readonly allocation: Allocation;
  readonly probes: Probes;
  readonly failures: StartFailures;
  /**
   * The restart count for each container's next start, by name. It survives the removal of old containers.
   */
  readonly nextAttempts: Map<string, number>;
  /** Cancels the sync that's due at `activeDeadlineSeconds`. */
  cancelDeadline: Cancel | undefined;
}
