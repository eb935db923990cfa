/**
 * Updates the reading line, our estimate of where on the screen the reader is looking, from the page's layout
 * and scrolling.
 */

import { middleOfText } from './middle-of-text.ts';
import { ReadingLine } from './reading-line.ts';
import {
  findTextAfter,
  findVisibleAnswers,
  isInPreview,
  queryVisible,
  topOf,
  topOfFirstMove,
  whatIfAt,
} from './reading-position.ts';

export interface ReadingTracker {
  /** The line's distance from the top of the screen, in px. */
  line(): number;
  startAt(paragraph: Element): void;
}

/** How far into a paragraph the line starts, in px, so that a small accidental scroll doesn't move it out. */
const INSIDE = 12;

/** How far a brisk turn of the mouse wheel scrolls, in px. */
const WHEEL_TURN = 400;

/** How long the picture has to show an experiment before it counts as seen. One turn of the wheel takes less. */
const SEEN_MS = 300;

/** @param mayLeaveAnswer whether the line may move on while a what-if's answer is still on the screen */
export function trackReading(mayLeaveAnswer: () => boolean): ReadingTracker {
  const readingLine = new ReadingLine();
  let last = { line: middleOfText(), scrolled: scrollY };
  /** The what-if that the line is in, and when the line got there. */
  let entered: { whatIf?: Element | undefined; at: number } = { at: 0 };
  let isPaging = false;
  addEventListener('keydown', ({ key }) => (isPaging = key === 'PageDown' || key === ' '));
  for (const type of ['wheel', 'pointerdown', 'click', 'input'])
    addEventListener(type, () => (isPaging = false), { passive: true, capture: true });

  /** Keeps the line in a what-if while its answer is on the screen, so that the picture doesn't contradict it. */
  const holdInAnswer = (line: number, moved: number): number => {
    const answer = findVisibleAnswers(line, coveredHeight()).find(({ end }) => last.line - moved < end);
    // A leap of over a screen, such as to the card, isn't reading.
    if (!answer || mayLeaveAnswer() || Math.abs(moved) > innerHeight) return line;
    // Drift back from here afterward, because a leap to the middle would skip the next cue.
    if (answer.isBeforeCue) readingLine.startAt(answer.end - INSIDE, scrollY);
    return answer.end - INSIDE;
  };

  /**
   * Moves the line out of its what-if, once the text after it is high enough to take over the picture. An
   * experiment that the reader hasn't had time to see keeps the picture until they scroll again.
   */
  const leaveAnswer = (line: number, moved: number): number => {
    const isSeen = performance.now() - entered.at > SEEN_MS;
    const next = moved > 0 && isSeen && entered.whatIf && findTextAfter(entered.whatIf);
    if (!next || next.top > next.takeover) return line;
    // A button or Page Down can start the line at an answer near the top, which the reader still has to read.
    if (line < next.top && (isPaging || next.top + moved <= next.takeover)) return line;
    // Count the line as already outside, so that `holdInAnswer` lets it go.
    last.line = next.top + moved + 1;
    if (line < next.top) readingLine.startAt(next.top + 1, scrollY);
    return Math.max(line, next.top + 1);
  };

  return {
    line() {
      const middle = middleOfText();
      const moved = scrollY - last.scrolled;
      const isInText = topOf(document.getElementById('try-it')) > middle;
      // After Page Down, reading resumes at the top paragraph. Mid-scroll, that's text already read, so never
      // move the line back in the text.
      if (isPaging && moved > 0 && isInText)
        readingLine.startAt(Math.max(Math.min(topParagraph() + INSIDE, middle), last.line - moved), scrollY);
      else if (isJump(moved) || (isPaging && moved > 0)) readingLine.reset();
      const line = readingLine.update({ scrolled: scrollY, middle, firstCue: topOfFirstMove() });
      last = { line: holdInAnswer(reachAnswer(leaveAnswer(line, moved)), moved), scrolled: scrollY };
      const current = whatIfAt(last.line);
      // Seeing an experiment's preview doesn't count as seeing the experiment.
      const whatIf = isInPreview(current, last.line) ? undefined : current;
      if (whatIf !== entered.whatIf) entered = { whatIf, at: performance.now() };
      return last.line;
    },
    startAt(paragraph) {
      last = { line: topOf(paragraph) + INSIDE, scrolled: scrollY };
      readingLine.startAt(last.line, scrollY);
    },
  };
}

/**
 * Moves the line down to an answer that the next turn of the wheel would push off the screen. That way, each
 * experiment is shown while its answer is in view.
 */
function reachAnswer(line: number): number {
  const reach = scrollY > 0 ? Math.min(coveredHeight() + WHEEL_TURN, 0.6 * innerHeight) : 0;
  const tops = queryVisible('.lesson > .what-if > .told').map(topOf);
  return Math.max(line, ...tops.filter((top) => top <= reach));
}

const isJump = (moved: number): boolean => Math.abs(moved) > innerHeight / 2;

/** The height that the header and a pinned picture cover, in px. */
export const coveredHeight = (): number =>
  Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop);

/** The top of the first paragraph that neither the header nor a pinned picture covers. */
function topParagraph(): number {
  const covered = coveredHeight();
  return topOf(
    queryVisible(':is(.lesson, .told) > :is(p, h2)').find((each) => topOf(each) + INSIDE >= covered),
  );
}
