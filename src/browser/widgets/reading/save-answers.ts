/** Saves the right answer to a chapter's question, and shows it again on the next visit. */
import { readMarker } from '../../state/saved-work/marker.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';

export function saveAnswers(question: HTMLElement): void {
  const key = question.dataset['question'] ?? '';
  const right = question.querySelector('.right input') as HTMLInputElement;
  right.addEventListener('change', () => noteSolved(key, 0));
  // The reader may have answered before this script loaded.
  if (right.checked) noteSolved(key, 0);
  else if (key in readMarker().solved) right.checked = true;
}
