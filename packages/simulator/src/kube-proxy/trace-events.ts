import type { Micros } from '../sim/time.ts';
import type { ServiceRule } from './rules.ts';

/** The trace events of kube-proxy. */
export interface KubeProxyEvents {
  /** kube-proxy has written its node's rules, and new connections follow them. They may be the same as before. */
  'proxy.synced': {
    readonly node: string;
    /** All of the node's rules, one for each port of each Service. */
    readonly rules: readonly ServiceRule[];
    /** When kube-proxy learned of the oldest change in this sync. */
    readonly requestedAt: Micros;
    /** When the sync began. Until then, it was waiting for `minSyncPeriod` to pass. */
    readonly startedAt: Micros;
  };
}
