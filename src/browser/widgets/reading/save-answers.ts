/** Saves the right answer to a chapter's question, and shows it again on the next visit. */
import { readMarker } from '../../state/saved-work/marker.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';
import { noteUsedSolution } from '../../state/saved-work/used-solutions.ts';

export function saveAnswers(question: HTMLElement): void {
  const key = question.dataset['question'] ?? '';
  const right = question.querySelector('.right input') as HTMLInputElement;
  // Record wrong answers too, so that a class's results can show whether the first try was right.
  const save = (): void => (right.checked ? noteSolved(key, 0) : noteUsedSolution(key));
  question.addEventListener('change', save);
  // The reader may have answered before this script loaded.
  if (question.querySelector(':checked')) save();
  else if (key in readMarker().solved) right.checked = true;
}
