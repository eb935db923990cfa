/**
 * Marks links in the table of contents with the reader's progress on steps, goals, exercises and questions.
 */
import { effect } from '@preact/signals';
import { QUESTIONS_PER_CHAPTER } from '../../../explain/progress-keys.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { describeSolved, stepsRead } from './steps-read.ts';

/** Each link's label as the build wrote it, such as "Step 14: Score". */
const labels = new WeakMap<Element, string | null>();

// The links are static HTML from Astro, so set data attributes on them for the style sheets to display.
effect(() => {
  const marker = pageProgress().marker.value;
  const read = stepsRead(marker);
  for (const link of document.querySelectorAll<HTMLElement>('a[data-to-exercise]'))
    link.toggleAttribute('data-solved', (link.dataset['toExercise'] ?? '') in marker.solved);
  for (const link of document.querySelectorAll<HTMLElement>('a[data-to-step], a[data-to-questions]')) {
    const step = Number(link.dataset['toStep']);
    const questions = link.dataset['toQuestions'];
    const keys = Object.keys(marker.solved).filter((key) =>
      questions ? key.startsWith(questions) : marker.solved[key] === step,
    );
    const solved = describeSolved(keys) || (marker.warmUps?.includes(step) ? 'task done' : '');
    if (questions) link.toggleAttribute('data-unfinished', keys.length < QUESTIONS_PER_CHAPTER);
    link.toggleAttribute('data-read', read.includes(step));
    if (solved) link.dataset['solved'] = solved;
    else delete link.dataset['solved'];
    const label = labels.get(link) ?? link.ariaLabel;
    labels.set(link, label);
    if (label) link.ariaLabel = [label, read.includes(step) && 'read', solved].filter(Boolean).join(', ');
  }
});
