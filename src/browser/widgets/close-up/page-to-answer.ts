/**
 * A lesson's what-if questions cover their answers until the reader gets there. This stops Page Down at such
 * an answer, so that it doesn't scroll off the screen unread.
 */
import { topOf } from './reading-position.ts';
import { coveredAnswers } from './reveal-answers.ts';

/**
 * If a key would page past a covered answer, scrolls that answer's what-if to the top of the screen instead,
 * and returns the answer.
 */
export function pageToAnswer(event: KeyboardEvent): Element | undefined {
  if (!isPagingText(event)) return undefined;
  const [answer] = coveredAnswers();
  const barHeight = Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingBottom) || 0;
  if (!answer || topOf(answer) > innerHeight - barHeight) return undefined;
  event.preventDefault();
  answer.parentElement?.scrollIntoView({ block: 'start', behavior: 'instant' });
  return answer;
}

/** Whether a key scrolls the lesson down by a page. In an editor or a dialog, it does something else. */
function isPagingText({ key, target, altKey, ctrlKey, metaKey, shiftKey }: KeyboardEvent): boolean {
  if (altKey || ctrlKey || metaKey || shiftKey || !(target instanceof Element)) return false;
  if (target.matches('.lesson button')) return key === 'PageDown';
  return (key === 'PageDown' || key === ' ') && target.matches('body, main, .lesson a');
}
