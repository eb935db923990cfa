/** Tells the server that a participant is online, and which state the current task is in. */
import type { ReadonlySignal } from '@preact/signals';
import { unfinishedSeeds } from '../../browser/state/saved-work/mystery-attempts.ts';
import { pageProgress } from '../../browser/state/saved-work/progress.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { CONTEST_TASK_ID } from '../agenda/catalog.ts';
import { sendClassRequest } from '../client/class-api.ts';
import { classKeyOf } from '../protocol/chapter-cards.ts';
import { type ActivityReport, HEARTBEAT_MS, type RowLink, type Seat } from '../protocol/room.ts';
import { findCard } from './find-card.ts';
import { readActivity } from './task-activity.ts';

/**
 * How often to check the card. Half-typed code often fails, so a state only counts if the text hasn't
 * changed since the previous check.
 */
const CHECK_INTERVAL_MS = 2_000;

/** The text that each card last sent to the instructor, or else the text that it first ran on this page. */
const sentTexts = new WeakMap<object, string>();

export const noteSentText = (cell: Cell, text: string): void => void sentTexts.set(cell, text);

/** Starts reporting the participant's activity. Returns a function that stops reporting. */
export function reportActivity(token: string, seat: ReadonlySignal<Seat | undefined>): () => void {
  /** Each card's text at the previous check. */
  const texts = new WeakMap<object, string>();
  /** The room's task, and its card's text when this page first saw that task. */
  let start: { readonly key: string | undefined; readonly text: string } | undefined;
  let last = { report: '{}', at: performance.now() };

  const activityOn = (link: RowLink): ActivityReport => {
    if (!link.cell) return unfinishedSeeds().has(link.key ?? '') ? { activity: 'trying' } : {};
    const cell = findCard(link.cell);
    if (!cell || cell.draft.isOpening.peek()) return {};
    const text = cell.text.peek();
    const isSettled = texts.get(cell) === text && cell.state.tasks.peek().code === text;
    texts.set(cell, text);
    if (!start || start.key !== link.key) start = { key: link.key, text };
    if (cell.state.result.peek() && !sentTexts.has(cell)) noteSentText(cell, text);
    const { marker, usedSolutions } = pageProgress();
    const report = readActivity(
      link,
      { key: classKeyOf(cell.source), statuses: cell.tasks.all.peek(), isEdited: text !== start.text },
      { solved: Object.keys(marker.peek().solved), usedSolutions: usedSolutions.peek() },
    );
    // Keep the last state during an edit, so that typing doesn't restart the time of an error that stays.
    return isSettled ? report : {};
  };

  const checkActivity = (): void => {
    // Report no task from a hidden tab. Its event stream is closed, so `seat` may be stale.
    const { moment, link } = (!document.hidden && seat.peek()) || {};
    const task = moment?.kind === 'task' ? moment.id : moment?.kind === 'finale' && CONTEST_TASK_ID;
    const body =
      task && link
        ? { task, ...activityOn(link), hasEdited: hasEditedSinceSending(link) }
        : document.hidden
          ? { isHidden: true }
          : {};
    const now = { report: JSON.stringify(body), at: performance.now() };
    if (now.report === last.report && now.at - last.at < HEARTBEAT_MS) return;
    last = now;
    void sendClassRequest('PUT', 'activity', token, body);
  };
  const timer = setInterval(checkActivity, CHECK_INTERVAL_MS);
  return () => clearInterval(timer);
}

function hasEditedSinceSending(link: RowLink): boolean {
  const cell = findCard(link.cell);
  return cell !== undefined && sentTexts.has(cell) && sentTexts.get(cell) !== cell.text.peek();
}
