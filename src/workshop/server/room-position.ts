/**
 * Tracks which agenda row the class (the room) is at, and which browser it follows. An instructor may have
 * the presenter open in several browsers, each on a different slide.
 */
import { isDeepStrictEqual } from 'node:util';
import { CONTEST_TASK_ID } from '../agenda/catalog.ts';
import type { MomentSource, RoomMoment } from '../protocol/room.ts';
import type { ClassStore, SavedPosition } from './class-store.ts';
import { saveIfPossible } from './store-errors.ts';

/** How long after the last move a restarted server resumes the position, instead of starting over. */
const RESUME_MS_MAX = 2 * 60 * 60_000;

function taskIdOf(moment: RoomMoment): string | undefined {
  if (moment.kind === 'finale') return CONTEST_TASK_ID;
  return moment.kind === 'task' ? moment.id : undefined;
}

export class RoomPosition {
  readonly #store: ClassStore;
  readonly #now: () => number;
  #current: SavedPosition | undefined;

  constructor(store: ClassStore, now: () => number) {
    this.#store = store;
    this.#now = now;
    const saved = store.position;
    if (saved && now() - saved.at < RESUME_MS_MAX) this.#current = saved;
  }

  get moment(): RoomMoment {
    return this.#current?.moment ?? { kind: 'pause' };
  }

  /** The ID of the task that the room is working on. */
  get task(): string | undefined {
    return taskIdOf(this.moment);
  }

  /** When the room reached its current task, in milliseconds since 1970. */
  get taskStartedAt(): number {
    return this.#current?.taskStartedAt ?? this.#current?.at ?? 0;
  }

  /** The ID of the browser that the room follows. */
  get browserId(): string | undefined {
    return this.#current?.source?.browserId;
  }

  /** Whether the room should follow a request. One without a source, as from a script, always moves it. */
  accepts(moment: RoomMoment, source: MomentSource | undefined): boolean {
    if (!source) return true;
    const followed = this.#current?.source;
    // The presenter and the projector both send each move, so one window's request can arrive late.
    if (source.browserId === followed?.browserId) return source.movedAt >= followed.movedAt;
    if (source.isMove) return true;
    // Just opening the presenter only takes over if the room has no position yet, and if participants
    // wouldn't notice: the row is a pause, or nobody has joined.
    return !this.#current && (isDeepStrictEqual(moment, { kind: 'pause' }) || this.#store.size === 0);
  }

  set(moment: RoomMoment, source: MomentSource | undefined): void {
    const isSaved = source?.browserId === this.browserId && isDeepStrictEqual(moment, this.#current?.moment);
    const at = this.#now();
    const taskStartedAt = taskIdOf(moment) === this.task ? this.taskStartedAt : at;
    const position = { moment, source, at, taskStartedAt };
    this.#current = position;
    if (!isSaved) saveIfPossible(() => this.#store.savePosition(position));
  }
}
