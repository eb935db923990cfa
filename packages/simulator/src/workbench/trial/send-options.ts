/** The requests that a trial can send. */

export const TRIAL_REQUESTS = [
  'create',
  'update',
  'delete',
  'scale',
  'resize',
  'exec',
  'attach',
  'portforward',
  'ephemeralcontainers',
  'eviction',
] as const;
export type TrialRequest = (typeof TRIAL_REQUESTS)[number];

/** The options of `cluster.sendEach`: which request it sends for each object, and as which user. */
export interface SendOptions {
  /**
   * The request to send, `create` by default. For any other, each object is stored first, as if it were older
   * than your rules.
   */
  readonly request?: TrialRequest;
  /** Who sends the requests, instead of the administrator. This user needs no permissions. */
  readonly user?: string;
  readonly groups?: readonly string[];
  /** The user's `extra`, such as `{ 'authentication.kubernetes.io/node-name': ['node-1'] }`. */
  readonly extra?: Readonly<Record<string, readonly string[]>>;
  /** Whether to also look for requests that give an allowed Pod the values of a rejected one. */
  readonly findGaps?: boolean;
}
