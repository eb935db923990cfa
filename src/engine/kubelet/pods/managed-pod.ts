import type { Cancel } from '../../sim/simulation.ts';
import type { StartFailures } from '../containers/start-failure.ts';
import type { Probes } from '../prober/probes.ts';
import type { Worker } from '../worker-context.ts';
import type { Allocation } from './resize.ts';

/** What a Pod's worker remembers from one sync to the next. */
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
