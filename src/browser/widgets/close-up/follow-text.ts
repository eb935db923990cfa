/** Moves the picture along with the text: to the run of the part that's being read, and to its paragraph's stop. */
import { batch } from '@preact/signals';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import { MORE, type Part } from '../../pictures/close-ups/shown-run.ts';
import type { StepRuns } from '../../pictures/close-ups/step-runs.ts';
import { cueAt, elementOf, partAt, partOfCard, readingLine } from './place-in-text.ts';

/** A smaller move, in px, is a finger or a trackpad that slipped. */
const SCROLL_MIN = 24;

const placeOfPage = (): { y: number; height: number } => ({ y: scrollY, height: document.body.offsetHeight });

/** Returns a function that moves the picture to the stop of the paragraph that's being read. */
export function followText(runs: StepRuns, playback: Playback): () => void {
  let followed: ReturnType<typeof cueAt> = 'start';
  /** Where the page was when the reader last worked with a part. */
  let usedAt = placeOfPage();
  const noteUse = (): void => void (usedAt = placeOfPage());

  const showCue = (how: 'move' | 'cut' = 'move'): void => {
    const cue = cueAt(readingLine(), runs.shown.peek().part);
    if (followed instanceof Element) followed.removeAttribute('data-followed');
    followed = cue;
    if (cue instanceof Element) cue.setAttribute('data-followed', '');
    const start = playback.clock.stops.peek()[0]?.name;
    playback.show(cue === 'start' ? start : cue === 'end' ? undefined : cue.dataset['cue'], how);
  };

  /** A part that's still below the middle stays in use while the reader scrolls down to it. */
  const hasLeft = (used: Part, line: number): boolean => {
    const top = elementOf(used)?.getBoundingClientRect().top ?? 0;
    const isComing = scrollY > usedAt.y && top > line && top < innerHeight;
    // When a card grows, the browser may scroll to keep the page still. That isn't the reader moving on.
    const grown = Math.abs(document.body.offsetHeight - usedAt.height);
    return Math.abs(scrollY - usedAt.y) > SCROLL_MIN + grown && !isComing;
  };

  const follow = (): void => {
    if (runs.isProjected.peek()) return;
    const [line, used, before] = [readingLine(), runs.used.peek(), runs.state.peek()];
    const part = partAt(line, runs.cardPart);
    batch(() => {
      if (part.key !== runs.reading.peek().key) runs.reading.value = part;
      if (used && hasLeft(used, line)) runs.used.value = undefined;
    });
    if (runs.state.peek() !== before) showCue('cut');
    else if (cueAt(line, runs.shown.peek().part) !== followed) showCue();
  };

  const followProjector = (): void => {
    const card = document.querySelector('one-pod-cell[data-projected]');
    batch(() => {
      runs.isProjected.value = document.documentElement.hasAttribute('data-projector');
      runs.reading.value = card ? partOfCard(card, runs.cardPart) : MORE;
      runs.used.value = undefined;
    });
    follow();
  };

  runs.used.subscribe(noteUse);
  for (const type of ['click', 'keydown', 'input', 'drop'])
    document.addEventListener(
      type,
      ({ target }) => {
        const card = target instanceof Element && target.closest('one-pod-cell');
        if (!card) return;
        noteUse();
        if (runs.used.peek()?.key !== card.id) runs.used.value = partOfCard(card, runs.cardPart);
      },
      { capture: true },
    );
  new ResizeObserver(noteUse).observe(document.body);
  addEventListener('scroll', follow, { passive: true });
  addEventListener('resize', follow);
  document.addEventListener('toggle', follow, { capture: true });
  addEventListener('projected', followProjector);
  followProjector();
  return showCue;
}
