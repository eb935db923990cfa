import type { Cause } from '../why/causes/cause.ts';
import type { NodeObstacle } from '../why/causes/stages.ts';

/** Why a story stops early. */
export interface StoryVerdict extends Cause {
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
  /** Whether the reader stopped the story on purpose, with an intervention. */
  readonly isIntended?: boolean;
  /** A word or two for a label, such as `ErrImagePull`. */
  readonly label: string;
  readonly at: number;
}
