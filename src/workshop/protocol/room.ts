/** Types for the live state of a class: its position in the agenda, and what the participants are doing. */
import type { TaskState } from '../../explain/task-status.ts';
import type { CatalogQuestion, CatalogTask, PrintedCommand, TaskHint } from '../agenda/catalog.ts';
import type { CustomQuestion } from '../agenda/questions.ts';

/** The current agenda row. Anyone can fetch it, except for `custom`, which is the instructor's own text. */
export type RoomMoment =
  /** A row in which the participants have nothing to do. `path` is the page that its slide links to. */
  | { readonly kind: 'pause'; readonly path?: string | undefined }
  | { readonly kind: 'story' | 'end' }
  /** A step or a chapter. */
  | { readonly kind: 'step'; readonly id: string }
  /** `hintsShown` is how many hints the instructor has revealed. The finale's last call has the contest's. */
  | { readonly kind: 'task'; readonly id: string; readonly hintsShown?: number | undefined }
  | { readonly kind: 'finale'; readonly hintsShown?: number | undefined }
  /** `isOpen` is whether votes are accepted, which ends when the answer is shown. */
  | {
      readonly kind: 'question';
      readonly id: string;
      readonly isOpen: boolean;
      readonly custom?: CustomQuestion | undefined;
    };

/** Matches a page's path, such as `3-handoff/#try-it`. No match can lead out of the book's folder. */
export const PAGE_PATH = /^(?:[\w-]+\/)*(?:#[\w./-]+)?$/;

export const withoutCustomText = (moment: RoomMoment): RoomMoment =>
  moment.kind === 'question' ? { kind: moment.kind, id: moment.id, isOpen: moment.isOpen } : moment;

/** Which of the instructor's browsers sent a `RoomMoment`, and why. */
export interface MomentSource {
  readonly browserId: string;
  /** When the instructor last changed the slide in that browser, by its own clock. */
  readonly movedAt: number;
  /** Whether they've just changed the slide. Otherwise, they've only opened the page or edited the agenda. */
  readonly isMove: boolean;
}

/** How someone is doing on the current task. A vote counts as done, and so does sending a plugin to the contest. */
export type ParticipantActivity = TaskState | 'offline';

/** What a participant's page reports during a task. Without an `activity`, the last report still applies. */
export interface ActivityReport {
  readonly activity?: Exclude<TaskState, 'done'> | undefined;
  /** The ID of an earlier puzzle that they're still on. If it's set, `activity` is about that puzzle. */
  readonly earlierTask?: string | undefined;
}

/** How one participant is doing. */
export interface RoomMember {
  readonly number: number;
  readonly activity: ParticipantActivity;
  /** How long they've had that activity. It's only set during a task, until they're done. */
  readonly seconds?: number;
  /** The title of the earlier puzzle that they're still on, which `activity` is then about. */
  readonly earlierTitle?: string | undefined;
  /** Whether they've edited the current task's program since they last sent code. */
  readonly hasEdited?: true;
}

/** The live overview of the class, which only the instructor can fetch. */
export interface Room {
  readonly moment: RoomMoment;
  /** The ID of the browser that the room follows. */
  readonly browserId?: string | undefined;
  readonly people: readonly RoomMember[];
  /** How many votes each choice of the current question has. Empty in any other row. */
  readonly votes: readonly number[];
}

/**
 * The state that the server streams to one participant: the current row's content, and their own vote and
 * rank.
 */
export interface Seat {
  readonly moment: RoomMoment;
  readonly link?: RowLink | undefined;
  /** The task's revealed hints. Undefined until there's one. */
  readonly hints?: readonly TaskHint[] | undefined;
  readonly question?: AskedQuestion | undefined;
  /** The index of the choice that the participant voted for. */
  readonly vote?: number | undefined;
  /** The participant's contest result. This and `publicAddress` are only set in the agenda's last row. */
  readonly place?: ContestPlace | undefined;
  readonly publicAddress?: string | undefined;
}

/** A link to the page for an agenda row: the story, a step or a task. */
export type RowLink = Pick<CatalogTask, 'title' | 'path' | 'key' | 'cell'>;

export interface AskedQuestion extends Pick<CatalogQuestion, 'key' | 'title' | 'code' | 'commands'> {
  readonly choices: readonly string[];
  /** The correct answer and its explanation. Undefined while voting is open. */
  readonly answer?: {
    /** The index of the right choice. */
    readonly right: number;
    /** Why each choice is right or wrong. */
    readonly reasons: readonly string[];
    readonly proof: readonly PrintedCommand[];
  };
}

/** How a participant's plugin did in the finale, or else in practice. */
export interface ContestPlace {
  readonly place: number;
  /** The number of ranked plugins, as in "3rd of 12". */
  readonly of: number;
  /** The plugin's total bill for the three clusters. */
  readonly sum: number;
  /** The default scheduler's total bill. */
  readonly standard: number;
  readonly isFinale: boolean;
}

/** The heartbeat interval, both for the server's event streams and for the participants' activity reports. */
export const HEARTBEAT_MS = 10_000;
