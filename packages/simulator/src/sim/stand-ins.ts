import { type PerSimulation, perSimulation } from './per-simulation.ts';

/**
 * Options for stand-ins: placeholders for the images, drivers and servers that the cluster doesn't simulate.
 * All are off by default.
 */
export interface StandInOptions {
  /**
   * Whether an unknown program behaves like a healthy app. In an init container or a Job, it then finishes.
   * Elsewhere, it listens on the ports that its container declares, or on every port if none are declared.
   */
  readonly healthy?: boolean;
  /** The containers whose command is skipped in favor of a stand-in, as `NAME=IMAGE`. Requires `healthy`. */
  readonly replaced?: readonly string[];
  /** Extra ports that a container listens on, keyed by `NAME=IMAGE`. Requires `healthy`. */
  readonly ports?: Readonly<Record<string, readonly number[]>>;
  /**
   * How long a server takes to start listening, and how long it keeps listening after SIGTERM. Requires
   * `healthy`.
   */
  readonly server?: { readonly startSeconds: number; readonly stopSeconds: number };
  /** The images whose default user isn't root. */
  readonly nonRoot?: readonly string[];
  /** More files on each node, with their type as in a hostPath volume: `{ '/run/app.sock': 'Socket' }`. */
  readonly hostPaths?: Readonly<Record<string, string>>;
  /** Whether an empty folder takes the place of a volume that needs a driver or a server. */
  readonly volumes?: boolean;
  /**
   * Whether admission webhooks that are registered through the API allow every request without being called.
   */
  readonly webhooks?: boolean;
}

interface StandIns {
  options: StandInOptions;
  /** Finds a Pod by `namespace/name`. A stand-in program reads its Pod to decide how to behave. */
  pod(key: string): unknown;
  /** Whether the engine knows which user the real image runs as. */
  knowsUserOf?(image: string): boolean;
}

export const standInsOf: PerSimulation<StandIns> = perSimulation(() => ({
  options: {},
  pod: () => undefined,
}));
