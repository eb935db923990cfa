/** What a reader can do to the cluster by touching the story's picture. The page and links have these as text. */

/**
 * - `stop COMPONENT`: before kubectl runs. The registry stops when the first image is asked for.
 * - `pause COMPONENT`: the same, and it starts again a few seconds after kubectl.
 * - `as USER`, `cordon NODE`, `assign NODE`: who sends the document, and where its Pod may go.
 * - `kill CONTAINER`, `cut NODE`: once the Pod runs.
 */
export const actions = ['stop', 'pause', 'as', 'cordon', 'assign', 'kill', 'cut'] as const;

export type Action = (typeof actions)[number];

export type Intervention = `${Action} ${string}`;

export const SCHEDULER = 'kube-scheduler';
export const CONTROLLERS = 'kube-controller-manager';
export const API_SERVER = 'kube-apiserver';

/** A target is only a name, so it's safe in a command line. */
export const isIntervention = (text: unknown): text is Intervention =>
  typeof text === 'string' && new RegExp(`^(?:${actions.join('|')}) [a-z0-9][a-z0-9/.-]*$`).test(text);

export const targetsOf = (interventions: readonly Intervention[] | undefined, action: Action): string[] =>
  (interventions ?? []).flatMap((each) =>
    each.startsWith(`${action} `) ? each.slice(action.length + 1) : [],
  );

/** These only send the Pod another way, so the story goes on with them. The others end with their scene. */
export const isLasting = (intervention: Intervention): boolean => /^(?:cordon|assign) /.test(intervention);

/** A Pod that was running before the scheduler stopped, and the requests that we sent it afterward. */
export interface OlderPod {
  readonly node: string;
  readonly clientNode: string;
  readonly requests: readonly { readonly at: number; readonly isAnswered: boolean }[];
}

/** What came of `kill` or `cut`. Times are microseconds after Enter. */
export interface Aftermath {
  readonly at: number;
  /** When the container ran again, or when the node was marked NotReady. */
  readonly noticedAt?: number;
  /** When the Pod's deletion began, and the node of the Pod that replaced it. */
  readonly evictedAt?: number;
  readonly replacedOn?: string;
  /** The stored Pod at the end. */
  readonly status: string;
  readonly restarts: number;
  readonly ip?: string;
}
