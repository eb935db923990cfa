/**
 * The live state of a class: the current agenda row, the votes, who's online, and their activities. Only
 * presence is in memory, because the participants' pages resend it after a restart.
 */
import type { TaskState } from '../../explain/task-status.ts';
import { CONTEST_TASK_ID } from '../agenda/catalog.ts';
import { isCustom, isCustomKey, isPoll } from '../agenda/questions.ts';
import { isContestGoal, selectContestEntries } from '../protocol/contest-entries.ts';
import type { ContentChoice } from '../protocol/lesson.ts';
import type { Participant } from '../protocol/participant.ts';
import type { MomentSource, Room, RoomMember, RoomMoment, Seat } from '../protocol/room.ts';
import { NO_ACTIVITY } from './activity-store.ts';
import type { ClassStore } from './class-store.ts';
import { type ClassResponse, errorResponse } from './http-helpers.ts';
import { computePlaces } from './places.ts';
import type { ActivityRequest, VoteRequest } from './request-schemas.ts';
import type { RoomPosition } from './room-position.ts';
import type { RowLookup } from './row-lookup.ts';
import { saveIfPossible } from './store-errors.ts';
import { SeatStreams } from './streams.ts';

/**
 * How long a participant can be silent before counting as offline. Allows for a page load or a briefly locked
 * phone.
 */
const OFFLINE_MS = 30_000;
/** The same limit for a hidden tab, whose timers a browser may only run once a minute. */
const HIDDEN_OFFLINE_MS = 90_000;

interface Presence {
  /** When the participant counts as offline, unless one of their tabs reports before then. */
  offlineAt: number;
  /** The IDs of the tasks whose programs the participant has edited since they last sent code. */
  readonly editedTasks: Set<string>;
}

export class LiveRoom {
  readonly #store: ClassStore;
  readonly #position: RoomPosition;
  readonly #rows: RowLookup;
  readonly #elapsed: () => number;
  readonly #startedAt: number;
  readonly #streams = new SeatStreams();
  /** Each participant's presence, by their number. */
  readonly #presences = new Map<number, Presence>();

  /** @param elapsed a monotonic clock, in milliseconds */
  constructor(store: ClassStore, position: RoomPosition, rows: RowLookup, elapsed: () => number) {
    this.#store = store;
    this.#position = position;
    this.#rows = rows;
    this.#elapsed = elapsed;
    this.#startedAt = elapsed();
  }

  get moment(): RoomMoment {
    return this.#position.moment;
  }

  /** What's hidden from the class. That never includes a mystery that's the current task. */
  get choice(): ContentChoice {
    const { hiddenSteps, hiddenMysteries } = this.#store.choice;
    return { hiddenSteps, hiddenMysteries: hiddenMysteries.filter((id) => `mysteries/${id}` !== this.#task) };
  }

  /** The titles of the tasks and questions that the class has been given, including the current row's. */
  get assigned(): Record<string, string> {
    const task = this.#task;
    const row = task ? this.#rows.linkOf(this.moment) : this.#rows.questionOf(this.moment);
    // A task without an automatic check, such as the contest, has no key.
    const key = row?.key ?? task;
    const all = { ...this.#store.assigned, ...(row && key && { [key]: row.title.replaceAll('`', '') }) };
    // While the instructor edits an open question, each half-typed version is a new question.
    const counts = (each: string): boolean => !isCustomKey(each) || this.#store.votes.votesOn(each).size > 0;
    return Object.fromEntries(Object.entries(all).filter(([each]) => counts(each)));
  }

  /** Saves `assigned`, because a server that restarts hours later doesn't resume the current row. */
  saveAssigned(): void {
    saveIfPossible(() => this.#store.assign(this.assigned));
  }

  /** Returns a participant's last state in each task that they've started, by the task's key. */
  statesOf(number: number): Map<string, TaskState> {
    const started = [...this.#store.activities.of(number)].filter(([, { state }]) => state !== 'not started');
    return new Map(
      started.map(([id, { state }]) => [this.#rows.linkOf({ kind: 'task', id })?.key ?? id, state]),
    );
  }

  move(moment: RoomMoment, source: MomentSource | undefined, now: number): ClassResponse {
    if (!this.#position.accepts(moment, source))
      return errorResponse(409, 'The room follows another window.');
    if (!this.#rows.has(moment)) return errorResponse(400, 'The class has no such row.');
    saveIfPossible(() => this.#saveWhatWasShown());
    this.#position.set(moment, source);
    saveIfPossible(() => this.#saveCustomQuestion(now));
    this.saveAssigned();
    this.broadcast();
    return { status: 204 };
  }

  /** Runs when the room leaves a row, so that it also covers the people who joined during that row. */
  #saveWhatWasShown(): void {
    const { question } = this.#rows.buildSharedSeat(this.moment);
    if (question?.answer) this.#store.votes.markAnswerSeen(question.key);
    this.saveAssigned();
    // Hiding a mystery again would close it for those who are still working. A rehearsal leaves it hidden.
    if (this.#task?.startsWith('mysteries/') && this.#store.size > 0) this.#store.saveChoice(this.choice);
  }

  /** Saves the current question if it's from the instructor's agenda, so that the results can list it. */
  #saveCustomQuestion(now: number): void {
    const question = this.#rows.questionOf(this.moment);
    if (question && isCustom(question)) this.#store.votes.saveCustomQuestion(question, now);
  }

  broadcast(): void {
    this.#streams.sendUpdates(this.#createSeatLookup());
  }

  /**
   * Records that a participant is online. An open stream doesn't prove that, as it stays open if the network
   * drops.
   */
  markOnline(number: number, forMs = OFFLINE_MS): Presence {
    const presence = this.#presences.get(number) ?? { offlineAt: 0, editedTasks: new Set() };
    presence.offlineAt = Math.max(presence.offlineAt, this.#elapsed() + forMs);
    this.#presences.set(number, presence);
    return presence;
  }

  openStream(number: number): ClassResponse {
    this.markOnline(number);
    const seat = this.#createSeatLookup()(number);
    return {
      status: 200,
      type: 'text/event-stream',
      stream: (response) => this.#streams.add(number, response, seat),
    };
  }

  vote(participant: number, { question: id, choice }: VoteRequest, now: number): ClassResponse {
    this.markOnline(participant);
    const moment = this.moment;
    const question = this.#rows.questionOf(moment);
    if (!question || question.id !== id || !('isOpen' in moment && moment.isOpen))
      return errorResponse(409, 'This vote is closed.');
    const chosen = question.choices[choice];
    if (!chosen) return errorResponse(400, 'The question has no such choice. The first choice is 0.');
    const vote = { participant, question: question.key, choice };
    // The database may have been locked or cleared since the room reached this question.
    this.#saveCustomQuestion(now);
    if (isPoll(question)) this.#store.votes.save(vote);
    else this.#store.votes.cast(vote, chosen.isRight, now);
    this.saveAssigned();
    this.#streams.sendUpdates(this.#createSeatLookup(), participant);
    return { status: 204 };
  }

  /**
   * Records a participant's activity on the current task. A stale report about another task only marks them
   * online.
   */
  recordActivity(number: number, report: ActivityRequest, now: number): ClassResponse {
    const { task, earlierTask, hasEdited, isHidden } = report;
    const presence = this.markOnline(number, isHidden ? HIDDEN_OFFLINE_MS : OFFLINE_MS);
    if (task !== this.#task) return { status: 204 };
    if (earlierTask !== undefined && !this.#rows.has({ kind: 'task', id: earlierTask }))
      return errorResponse(400, 'The class has no such task.');
    if (hasEdited) presence.editedTasks.add(task);
    if (!report.activity) return { status: 204 };
    const { activities } = this.#store;
    const saved = activities.of(number);
    if (earlierTask !== (saved.get(task)?.earlierTask ?? undefined))
      activities.update(number, task, { earlierTask: earlierTask ?? null });
    const id = earlierTask ?? task;
    const before = saved.get(id)?.state ?? 'not started';
    // A page that has just opened doesn't know of earlier work. All it can tell is that an error is gone.
    const afterReload = before === 'has an error' ? 'trying' : before;
    const state = report.activity === 'not started' ? afterReload : report.activity;
    if (state !== before) activities.update(number, id, { state, since: now });
    return { status: 204 };
  }

  recordSubmission(number: number): void {
    this.#presences.get(number)?.editedTasks.clear();
  }

  /**
   * Clears a participant's presence and closes their streams, because someone who joins later can reuse the
   * number.
   */
  forget(number: number): void {
    this.#presences.delete(number);
    this.#streams.end(number);
  }

  forgetEveryone(): void {
    this.#presences.clear();
    this.#streams.end();
  }

  overview(now: number): Room {
    const question = this.#rows.questionOf(this.moment);
    const votes = question ? this.#store.votes.votesOn(question.key) : new Map<number, number>();
    const participants = this.#store.participants();
    const done = new Set(question ? votes.keys() : this.#finishers(participants));
    return {
      moment: this.moment,
      browserId: this.#position.browserId,
      people: participants.map(({ number, joined }) => ({
        number,
        ...(done.has(number) ? { activity: 'done' } : this.#describeProgress(number, joined, now)),
        ...(this.#presences.get(number)?.editedTasks.has(this.#task ?? '') && { hasEdited: true }),
      })),
      votes: question?.choices.map((_, at) => [...votes.values()].filter((each) => each === at).length) ?? [],
    };
  }

  /** Says how a participant who isn't done is doing, and during a task, for how long. */
  #describeProgress(number: number, joined: number, now: number): Omit<RoomMember, 'number'> {
    const task = this.#task;
    const offlineMs =
      this.#elapsed() - (this.#presences.get(number)?.offlineAt ?? this.#startedAt + OFFLINE_MS);
    if (!task) return { activity: offlineMs >= 0 ? 'offline' : 'not started' };
    if (offlineMs >= 0) return { activity: 'offline', seconds: Math.floor(offlineMs / 1000) };
    const activities = this.#store.activities.of(number);
    const earlier = activities.get(task)?.earlierTask ?? undefined;
    const { state, since } = activities.get(earlier ?? task) ?? NO_ACTIVITY;
    // Clamp to 0, because the computer's clock can be set back.
    const ms = Math.max(0, now - (since ?? Math.max(this.#position.taskStartedAt, joined)));
    const earlierTitle = earlier && this.#rows.linkOf({ kind: 'task', id: earlier })?.title;
    return { activity: state, seconds: Math.floor(ms / 1000), earlierTitle };
  }

  get #task(): string | undefined {
    return this.#position.task;
  }

  /** Returns the numbers of the participants who have finished the current task. */
  #finishers(participants: readonly Participant[]): number[] {
    const key = this.#rows.linkOf(this.moment)?.key;
    if (this.#task === CONTEST_TASK_ID || isContestGoal(key))
      return selectContestEntries(this.#store.code.submissions()).map(({ participant }) => participant);
    return participants
      .filter(({ solved }) => solved.some(({ cell }) => cell === key))
      .map(({ number }) => number);
  }

  /**
   * Returns a function that builds a participant's `Seat`. Queries the database once, up front, for everyone.
   */
  #createSeatLookup(): (number: number) => Seat {
    const { votes, ranking, code } = this.#store;
    const row = this.#rows.buildSharedSeat(this.moment);
    const choices = row.question && votes.votesOn(row.question.key);
    const places =
      row.moment.kind === 'end'
        ? computePlaces(ranking.read(), selectContestEntries(code.submissions()))
        : undefined;
    return (number) => ({ ...row, vote: choices?.get(number), place: places?.get(number) });
  }
}
