/** What a close-up's frame draws, and what its controls can do. */
import type { ComponentChildren } from 'preact';
import type { Label } from './close-up-state.ts';
import type { Setting, Settings } from './settings.ts';
import type { StageProps } from './stage.tsx';

/** `CloseUpState` explains most of these. */
export interface FrameProps extends StageProps {
  /** By default, it's an embed's. */
  readonly top?: ComponentChildren;
  /** On a step's page, the settings that the text has used so far. */
  readonly usedSettings?: readonly Settings[] | undefined;
  readonly original: string;
  readonly program: string;
  readonly label?: Label | undefined;
  /** The picture shows another run than the one that the controls' values make. */
  readonly isElsewhere?: boolean | undefined;
  readonly isPending?: boolean;
  /** Set while the picture is filling in with the pending run. */
  readonly stop?: (() => void) | undefined;
  /** The clock hasn't reached the end of a new run yet. */
  readonly isReplaying?: boolean;
  /** The reader is working with the picture, so a screen reader should read its captions. */
  readonly hasFocus?: boolean;
  /** Which of an embed's goals is shown at first, counted from 0. */
  readonly firstGoal?: number;
  /** Undefined in a still picture. */
  readonly actions?: Actions;
}

export interface Actions {
  set(name: string, value: Setting): void;
  pick(subject: string): void;
  reset(): void;
}
