/** Why a story stops early. Its sentences have `code` in backticks. */
export interface StoryVerdict {
  readonly obstacle:
    | 'input'
    | 'rejection'
    | 'no pod'
    | 'no node'
    | 'no kubelet'
    | 'volume'
    | 'sandbox'
    | 'pull'
    | 'config'
    | 'init'
    | 'crash'
    | 'probe'
    | 'service';
  /** The reader's mistake, something that their own cluster may have and this one doesn't, or a limit of the engine. */
  readonly blame: 'mistake' | 'missing' | 'not simulated';
  /** A word or two for a label, such as `ErrImagePull`. */
  readonly label: string;
  /** Kubernetes' own message. */
  readonly message: string;
  readonly reason: string;
  readonly fix: string;
  readonly container?: string;
  /** YAML with empty stand-ins for the objects that the Pod needs. */
  readonly standIns?: string;
  readonly at: number;
}
