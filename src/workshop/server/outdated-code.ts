/**
 * Marks a participant's failing submission as outdated if they've solved the task since, so that the class
 * doesn't take it for their final answer.
 */
import type { CatalogTask } from '../agenda/catalog.ts';
import { chapterOfCard } from '../protocol/chapter-cards.ts';
import type { Participant } from '../protocol/participant.ts';
import { isPassing, type Submission } from '../protocol/shared-code.ts';

export function markIfOutdated<Sent extends Submission>(
  submission: Sent,
  participants: readonly Participant[],
  tasks: readonly CatalogTask[] = [],
): Sent {
  // Never mark passing code, which can arrive just before the report that the task is solved.
  if (isPassing(submission.verdict)) return submission;
  // Outside the chapters, failing code doesn't always show which goal it was meant for, so any of them counts.
  const others = chapterOfCard(submission.cell) ? [] : tasks.filter(({ cell }) => cell === submission.cell);
  const keys = [submission.task, ...others.map(({ key }) => key)];
  const author = participants.find(({ number }) => number === submission.participant);
  const isOutdated = author?.solved.some(({ cell, at }) => keys.includes(cell) && at >= submission.at);
  return isOutdated ? { ...submission, isOutdated } : submission;
}
