import type { ChapterLog, ChapterRow } from '../../../compact/chapters/chapter-log.ts';
import type { CardView } from '../../../explain/chapters/card-view.ts';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import type { ChapterFiles } from '../../../explain/chapters/files.ts';
import type { Shot } from '../../../explain/chapters/shot.ts';
import type { MomentRange } from '../../../explain/chapters/stops.ts';
import type { ShownLog } from '../../widgets/cluster/shown-log.ts';
import type { Section } from './follow-chapter.ts';

/** The run that a chapter's picture and log show. */
export interface ShownRun extends ShownLog<ChapterLog> {
  /** `card` is the run with the reader's commands. The others belong to a section of the text. */
  readonly kind: Section['kind'];
  /** The files that ran. The build leaves them out. */
  readonly files?: ChapterFiles;
  /** The files in this run that have the reader's edits. */
  readonly edited: readonly ChapterFile[];
  /** How many of the log's commands aren't the reader's, if those aren't the chapter's commands. */
  readonly fixedCount?: number;
  /** The rows that the book's run doesn't have. */
  readonly differing?: ReadonlySet<ChapterRow> | undefined;
  /** Says which of the reader's files didn't run, and why. */
  readonly note?: string | undefined;
  /** The caption where the picture comes to rest. */
  readonly summary?: string | undefined;
  /** The moments that the text or an edit is about. Without them, the picture shows the end of the run. */
  readonly range?: MomentRange | undefined;
  readonly shot?: Shot | undefined;
  /** The frame with an edit's cause. */
  readonly cause?: CardView['cause'] | undefined;
}
