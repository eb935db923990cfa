import type { Blame, Cause } from '../why/causes/cause.ts';
import type { NodeObstacle } from '../why/causes/stages.ts';

/** Why a story stops early. Its sentences have `code` in backticks. */
export interface StoryVerdict {
  readonly obstacle:
    | 'input'
    | 'rejection'
    | 'storage'
    | 'no watcher'
    | 'no pod'
    | 'no node'
    | 'no kubelet'
    | NodeObstacle
    | 'service';
  /** One of the reader's interventions stops the story. */
  readonly isIntended?: boolean;
  readonly causes: readonly Cause[];
  readonly blame: Blame;
  /** A word or two for a label, such as `ErrImagePull`. */
  readonly label: string;
  /** Kubernetes' own message. */
  readonly message: string;
  readonly reason: string;
  readonly fix: string;
  readonly container?: string;
  readonly at: number;
}
