import type { ChapterLog, ChapterRow } from '../../../compact/chapters/chapter-log.ts';
import type { FullRun } from '../../../explain/bring/full-answer.ts';
import type { CardView } from '../../../explain/chapters/card-view.ts';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import type { ChapterFiles } from '../../../explain/chapters/files.ts';
import type { Shot } from '../../../explain/chapters/shot.ts';
import type { MomentRange } from '../../../explain/chapters/stops.ts';
import type { SandboxFailure } from '../../../runtime/failure.ts';
import type { ShownLog } from '../../widgets/cluster/shown-log.ts';
import type { RunMap } from '../../widgets/player/run-map.tsx';

/**
 * `card` is the run with the reader's commands, and `test` is one of a task's tests. The others belong to a section
 * of the text: a `passage` has a cue above the card, and a `closing` has one below it.
 */
export type RunKind = 'opening' | 'passage' | 'card' | 'test' | 'experiment' | 'guess' | 'closing' | 'trip';

export interface MappedRun extends FullRun {
  readonly map: RunMap;
}

/** The run that a chapter's picture, log and record show. */
export interface PicturedRun extends ShownLog<ChapterLog> {
  readonly kind: RunKind;
  /** Why we couldn't make the run. The log is empty then. */
  readonly failure?: SandboxFailure | undefined;
  /** The files that ran. The build leaves them out. */
  readonly files?: ChapterFiles;
  /** The files in this run that have the reader's edits. */
  readonly edited: readonly ChapterFile[];
  /** How many of the log's commands aren't the reader's, if those aren't the chapter's commands. */
  readonly fixedCount?: number;
  /** After an edit: the same commands' log without that edit. */
  readonly bookLog?: ChapterLog | undefined;
  /** The rows that `bookLog` doesn't have. */
  readonly differing?: ReadonlySet<ChapterRow> | undefined;
  /** Says which of the reader's files didn't run, and why. */
  readonly note?: string | undefined;
  /** The caption where the picture comes to rest. */
  readonly summary?: string | undefined;
  /**
   * The picture rests at `to`, or without a range, at the end of the run. A passage plays from `from`. At the card,
   * `from` is the event that the caption is about, which the resting picture still points out.
   */
  readonly range?: MomentRange | undefined;
  readonly shot?: Shot | undefined;
  /** The Pod that the caption is about, if its events don't say so. */
  readonly pod?: string | undefined;
  /** Set if this is the full cluster's run. `log` is then that cluster's, and its rows have no events. */
  readonly full?: MappedRun | undefined;
  /** Whether the reader has switched from the full cluster's run to this compact one. */
  readonly isCompactSide?: boolean;
  /** Whether the reader has just typed a command. The log then shows its answer, wherever the picture rests. */
  readonly hasNewAnswer?: boolean;
  /** The frame with an edit's cause. */
  readonly cause?: CardView['cause'] | undefined;
}
