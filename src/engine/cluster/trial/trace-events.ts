/** The trace events of trying admission rules with `cluster.applyPolicies` and `cluster.sendEach`. */
import type { KubeObject } from '../../api/object.ts';

export interface TrialEvents {
  /** The program's next request creates or updates this object. */
  'manifest.sent': {
    readonly object: KubeObject;
    /** A policy's bindings and params count as `policy`. An `assumed` object is one that the file needs, but lacks. */
    readonly purpose: 'policy' | 'assumed' | 'trial';
  };
  /** A warning about a line of a file, or what was assumed for it. */
  'manifest.noted': {
    readonly file: string;
    readonly line: number;
    readonly message: string;
    readonly isWarning: boolean;
  };
}
