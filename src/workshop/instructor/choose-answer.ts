/** Chooses which of the book's answers would help the author of a submission. */
import { CONTEST_TASK_ID } from '../agenda/catalog.ts';
import { chapterOfCard } from '../protocol/chapter-cards.ts';
import { CONTEST_CELL } from '../protocol/contest-entries.ts';
import type { Room } from '../protocol/room.ts';
import type { BookAnswer, Submission } from '../protocol/shared-code.ts';

export function chooseAnswer(
  answers: readonly BookAnswer[],
  { cell, task, participant }: Submission,
  room: Room | undefined,
): BookAnswer | undefined {
  const forCard = answers.filter((answer) => answer.cell === cell);
  const current = forCard.find(({ id }) => room?.moment.kind === 'task' && id === room.moment.id);
  const isDone = room?.people.some(({ number, activity }) => number === participant && activity === 'done');
  // Outside the chapters, failing code doesn't always show which goal it was meant for, so assume the room's.
  if (current && !isDone && !chapterOfCard(cell)) return current;
  return forCard.find(({ id, key }) => (cell === CONTEST_CELL ? id === CONTEST_TASK_ID : key === task));
}
