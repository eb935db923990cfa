/** What a close-up's frame draws, and what its controls can do. */
import type { ComponentChildren } from 'preact';
import type { RunLabel } from './close-up-state.ts';
import type { Setting, Settings } from './settings.ts';
import type { StageProps } from './stage.tsx';

/** The props of `Frame`. Those without a comment are documented in `CloseUpState`. */
export interface FrameProps extends StageProps {
  /** The top row. Defaults to `EmbedTop`. */
  readonly top?: ComponentChildren;
  /** Content that replaces everything below the top row, such as a later step's picture. */
  readonly body?: ComponentChildren;
  /** The settings that the lesson's text has introduced so far. Only set on a step's page. */
  readonly usedSettings?: readonly Settings[] | undefined;
  readonly original: string;
  readonly program: string;
  readonly label?: RunLabel | undefined;
  /** Whether the picture shows something other than the result of the controls' current values. */
  readonly isElsewhere?: boolean | undefined;
  readonly isPending?: boolean;
  /** Stops the pending run. Only set while the picture shows that run's partial results. */
  readonly stop?: (() => void) | undefined;
  /** The clock hasn't reached the end of a new run yet. */
  readonly isReplaying?: boolean;
  /** The reader is working with the picture, so a screen reader should read its captions. */
  readonly hasFocus?: boolean;
  /** Which of an embed's goals is shown at first, counted from 0. */
  readonly firstGoal?: number;
  /** The handlers for the controls. Undefined in a static, prerendered picture. */
  readonly actions?: FrameActions;
}

export interface FrameActions {
  set(name: string, value: Setting): void;
  pick(subject: string): void;
  reset(): void;
}
