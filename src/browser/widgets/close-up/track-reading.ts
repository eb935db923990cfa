/**
 * Updates the reading line, our estimate of where on the screen the reader is looking, from the page's layout
 * and scrolling.
 */

import { middleOfText } from './middle-of-text.ts';
import { ReadingLine } from './reading-line.ts';
import { queryVisible, topOf } from './reading-position.ts';

export interface ReadingTracker {
  /** The line's distance from the top of the screen, in px. */
  line(): number;
  startAt(paragraph: Element): void;
}

/** How far into a paragraph the line starts, in px, so that a small accidental scroll doesn't move it out. */
const INSIDE = 12;

export function trackReading(): ReadingTracker {
  const readingLine = new ReadingLine();
  let last = { line: 0, scrolled: scrollY };
  let isPaging = false;
  addEventListener('keydown', ({ key }) => (isPaging = key === 'PageDown' || key === ' '));
  for (const type of ['wheel', 'pointerdown', 'click', 'input'])
    addEventListener(type, () => (isPaging = false), { passive: true, capture: true });

  return {
    line() {
      const middle = middleOfText();
      const moved = scrollY - last.scrolled;
      const isInText = topOf(document.getElementById('try-it')) > middle;
      // After Page Down, reading resumes at the top paragraph. Mid-scroll, that's text already read, so never
      // move the line back in the text.
      if (isPaging && moved > 0 && isInText)
        readingLine.startAt(Math.max(Math.min(topParagraph() + INSIDE, middle), last.line - moved), scrollY);
      else if (Math.abs(moved) > innerHeight / 2 || (isPaging && moved > 0)) readingLine.reset();
      const firstCue = topOf(queryVisible('.lesson :is([data-cue] + *, .what-if.open .told)')[0]);
      last = { line: readingLine.update({ scrolled: scrollY, middle, firstCue }), scrolled: scrollY };
      return last.line;
    },
    startAt(paragraph) {
      last = { line: topOf(paragraph) + INSIDE, scrolled: scrollY };
      readingLine.startAt(last.line, scrollY);
    },
  };
}

/** The top of the first paragraph that neither the header nor a pinned picture covers. */
function topParagraph(): number {
  const covered = Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop);
  return topOf(
    queryVisible(':is(.lesson, .told) > :is(p, h2)').find((each) => topOf(each) + INSIDE >= covered),
  );
}
