/**
 * A presentation's state: its agenda, its slide and its clock. The presenter's and the projector's windows
 * share this state, and only change it through `Slideshow`.
 */
import type { SlideOverlay } from '../slides/slide-props.ts';

export interface ShowState {
  readonly version: 2;
  /** A random ID by which the class server tells this browser from the instructor's other browsers. */
  readonly browserId: string;
  /** The ID of one of the book's agendas. */
  readonly agenda: string;
  /** The last valid YAML of each agenda that the instructor has edited, by ID. */
  readonly edited: Readonly<Record<string, string>>;
  /** The instructor's edits to the slides' code, by the URL of the slide's frame. */
  readonly codeEdits?: Readonly<Record<string, string>>;
  /** The current row's key. It's empty until the instructor begins, which stands for the first row. */
  readonly row: string;
  /** The current slide's key within its row. An empty key stands for the row's first slide. */
  readonly slide: string;
  /** The timestamp of the instructor's last move to a slide. Every move increases it. */
  readonly movedAt: number;
  readonly deletedRow?: DeletedRow | undefined;
  readonly overlay?: SlideOverlay | undefined;
  /** Whether the projector shows a black screen. */
  readonly isBlank?: boolean;
  /** The timestamp of a first Next in a task that has time left. A second Next then leaves the task. */
  readonly firstNextAt?: number | undefined;
  readonly joinLine: string;
  /** The network address that the instructor picked for the join slide. */
  readonly joinAddress: string;
  /**
   * The workshop's clock. Undefined until it's started or the row changes, so the presenter can be opened
   * early.
   */
  readonly clock?: Clock | undefined;
  /** The clock's elapsed time when the current row was entered. */
  readonly enteredMs: number;
  /** What has happened in each row, by the row's key. */
  readonly progress: Readonly<Record<string, Partial<RowProgress>>>;
}

/** The current row, if an edit has deleted it. The room stays on that row until the instructor moves on. */
export interface DeletedRow {
  /** The last YAML that had the row, and the row's key there. */
  readonly text: string;
  readonly key: string;
  /** Where the row belongs among the edited agenda's rows. */
  readonly index: number;
}

interface Clock {
  readonly elapsedMs: number;
  /** When the clock was last started, in milliseconds since 1970. Undefined while it's paused. */
  readonly since?: number;
}

export interface RowProgress {
  /** The time spent in the row, not counting the current visit. */
  readonly spentMs: number;
  /** The time that the instructor has added to the plan. It's negative if they've shortened the row. */
  readonly extraMs: number;
  readonly hintsShown: number;
  /** The key of the slide at which the instructor last left the row. Undefined if they never have. */
  readonly lastSlide?: string;
  /** Whether Next and Back pass over the row. */
  readonly isSkipped: boolean;
  /** Whether the room has seen a quiz's answer, which closes its vote for good. */
  readonly isRevealed?: boolean;
  /** The ID that the vote on a custom question had before the agenda was edited. */
  readonly voteId?: string | undefined;
}

/** Returns the state at an agenda's first slide. Preserves the agendas and settings of an earlier state. */
export function createInitialState(agenda: string, earlier: Partial<ShowState> = {}): ShowState {
  return {
    version: 2,
    browserId: earlier.browserId ?? Math.random().toString(36).slice(2),
    agenda,
    edited: earlier.edited ?? {},
    row: '',
    slide: '',
    movedAt: earlier.movedAt ?? 0,
    joinLine: earlier.joinLine ?? '',
    joinAddress: earlier.joinAddress ?? '',
    enteredMs: 0,
    progress: {},
  };
}

export const progressOf = ({ progress }: ShowState, row: string): RowProgress => ({
  spentMs: 0,
  extraMs: 0,
  hintsShown: 0,
  isSkipped: false,
  ...progress[row],
});

export const withProgress = (state: ShowState, row: string, change: Partial<RowProgress>): ShowState => ({
  ...state,
  progress: { ...state.progress, [row]: { ...state.progress[row], ...change } },
});
