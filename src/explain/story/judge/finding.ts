import type { Cause } from '../../why/causes/cause.ts';
import type { StoryVerdict } from '../verdict.ts';

/** A verdict before it has words. */
export interface Finding extends Pick<StoryVerdict, 'obstacle' | 'message' | 'container'> {
  /** Each one adds to those before it, and the last one decides whose problem it is. */
  readonly causes: readonly Cause[];
  /** Sentences from `why` that are only passed on: what's going on, and what to try if no cause says. */
  readonly text?: string;
  readonly hint?: string | undefined;
}

export type TimedFinding = Finding & Pick<StoryVerdict, 'label' | 'at'>;
