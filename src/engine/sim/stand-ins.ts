import { type PerSimulation, perSimulation } from './per-simulation.ts';

/** What the cluster assumes about images and machines that it doesn't have. Everything is off by default. */
export interface StandInOptions {
  /**
   * Whether a stand-in behaves like a healthy app of its kind. It then finishes as an init container or in a Job.
   * Otherwise, it listens on the ports that its container declares, or on all of them if there are none.
   */
  readonly healthy?: boolean;
  /** With `healthy`: the containers whose command doesn't run at all, as `NAME=IMAGE`. */
  readonly replaced?: readonly string[];
  /** With `healthy`: more ports that a container listens on, by `NAME=IMAGE`. */
  readonly ports?: Readonly<Record<string, readonly number[]>>;
  /** With `healthy`: how many seconds a server takes to listen, and how many it keeps listening after SIGTERM. */
  readonly server?: { readonly startSeconds: number; readonly stopSeconds: number };
  /** The images whose own user isn't root. */
  readonly nonRoot?: readonly string[];
  /** More files on each node, with their type as in a hostPath volume: `{ '/run/app.sock': 'Socket' }`. */
  readonly hostPaths?: Readonly<Record<string, string>>;
  /** Whether an empty folder takes the place of a volume that needs a driver or a server. */
  readonly volumes?: boolean;
  /** Whether the webhooks in stored configurations allow every request without being called. */
  readonly webhooks?: boolean;
}

interface StandIns {
  options: StandInOptions;
  /** Finds a Pod by `namespace/name`. A real program knows what it's for, but a stand-in has to look that up. */
  pod(key: string): unknown;
}

export const standInsOf: PerSimulation<StandIns> = perSimulation(() => ({
  options: {},
  pod: () => undefined,
}));
