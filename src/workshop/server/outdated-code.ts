/**
 * Marks a participant's failing submission as outdated if they've solved the task since, so that the class
 * doesn't take it for their final answer.
 */
import type { CatalogTask } from '../agenda/catalog.ts';
import type { Participant } from '../protocol/participant.ts';
import type { Submission } from '../protocol/shared-code.ts';

/** Matches the verdict of code that solves an exercise, a challenge or a goal. */
const PASSING_VERDICT = /^(?:Solved|Reached goal)\b/;

export function markIfOutdated<Sent extends Submission>(
  submission: Sent,
  participants: readonly Participant[],
  tasks: readonly CatalogTask[] = [],
): Sent {
  // Never mark passing code, which can arrive just before the report that the task is solved.
  if (PASSING_VERDICT.test(submission.verdict)) return submission;
  // Failing code doesn't always show which of its card's goals it was meant for, so any of them counts.
  const keys = [
    submission.task,
    ...tasks.filter(({ cell }) => cell === submission.cell).map(({ key }) => key),
  ];
  const author = participants.find(({ number }) => number === submission.participant);
  const isOutdated = author?.solved.some(({ cell, at }) => keys.includes(cell) && at >= submission.at);
  return isOutdated ? { ...submission, isOutdated } : submission;
}
