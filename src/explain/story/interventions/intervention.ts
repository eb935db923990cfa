/**
 * Interventions are what a reader can do to the cluster by clicking the story's picture. They're strings such
 * as `stop kube-scheduler`, which also appear in links.
 */

/**
 * The kinds of intervention:
 * - `stop COMPONENT` stops it before kubectl runs. The registry stops just before the Pod's image is pulled.
 * - `pause COMPONENT` stops it too, but restarts it a few seconds after kubectl.
 * - `as USER` sends the document as that user.
 * - `cordon NODE` keeps the Pod off a node, and `assign NODE` puts it there.
 * - `kill CONTAINER` and `cut NODE` kill a container or disconnect a node once the Pod runs.
 */
export const actions = ['stop', 'pause', 'as', 'cordon', 'assign', 'kill', 'cut'] as const;

export type Action = (typeof actions)[number];

export type Intervention = `${Action} ${string}`;

export const SCHEDULER = 'kube-scheduler';
export const CONTROLLERS = 'kube-controller-manager';
export const API_SERVER = 'kube-apiserver';

/**
 * Whether a value is a valid intervention. The target must be a plain name, so that it's safe in a command
 * line.
 */
export const isIntervention = (text: unknown): text is Intervention =>
  typeof text === 'string' && new RegExp(`^(?:${actions.join('|')}) [a-z0-9][a-z0-9/.-]*$`).test(text);

export const targetsOf = (interventions: readonly Intervention[] | undefined, action: Action): string[] =>
  (interventions ?? []).flatMap((each) =>
    each.startsWith(`${action} `) ? each.slice(action.length + 1) : [],
  );

/**
 * Whether an intervention stays in effect after its scene. `cordon` and `assign` do, because they only change
 * the Pod's node.
 */
export const isLasting = (intervention: Intervention): boolean => /^(?:cordon|assign) /.test(intervention);

/** A Pod that was running before the scheduler stopped, and the requests that we sent it afterward. */
export interface OlderPod {
  readonly node: string;
  readonly clientNode: string;
  readonly requests: readonly { readonly at: number; readonly isAnswered: boolean }[];
}

/** The result of `kill` or `cut`. Times are in microseconds since the command started. */
export interface Aftermath {
  readonly at: number;
  /** When the container ran again, or when the node was marked NotReady. */
  readonly noticedAt?: number;
  /** When the Pod's deletion began. */
  readonly evictedAt?: number;
  /** The node of the replacement Pod. */
  readonly replacedOn?: string;
  /** The Pod's final STATUS in `kubectl get pods`. */
  readonly status: string;
  readonly restarts: number;
  readonly ip?: string;
}
