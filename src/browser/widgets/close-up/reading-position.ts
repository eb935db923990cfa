/**
 * Finds the reader's position on a step's page: the section (opening, what-if, card or ending), and the cue,
 * which is a paragraph that advances the picture.
 */
import { type PagePart, whatIfPart } from '../../pictures/close-ups/shown-run.ts';
import { middleOfText } from './middle-of-text.ts';

/**
 * A what-if's section ends at the next what-if, heading, outside cue or ending. It starts at its answer, or at
 * its button once that's been pressed.
 */
const SECTION_STARTS =
  '.lesson :is(h2, .step-ending, .what-if.asked, .what-if:not(.asked) .told, [data-cue]:not(.what-if *) + *)';

/** About one line of text, in px. */
const LINE_HEIGHT = 30;

export const queryAll = (selector: string, within: ParentNode = document): HTMLElement[] => [
  ...within.querySelectorAll<HTMLElement>(selector),
];
export const topOf = (element: Element | null | undefined): number =>
  element?.getBoundingClientRect().top ?? Number.POSITIVE_INFINITY;
const bottomOf = (element: Element | null | undefined): number =>
  element?.getBoundingClientRect().bottom ?? 0;

/** Returns the visible elements that match, leaving out those in a closed `<details>` or a hidden answer. */
export const queryVisible = (selector: string): HTMLElement[] =>
  queryAll(selector).filter((element) => !element.closest('details:not([open])') && element.offsetHeight > 0);

/** Leaves out the heading that leads from one what-if to the next, so that the picture keeps the first. */
const sectionStarts = (): HTMLElement[] =>
  queryVisible(SECTION_STARTS).filter(
    (start, index, all) => !start.matches('h2') || !all[index + 1]?.closest('.what-if'),
  );

/** Returns the what-if whose section contains a line, in px from the top of the screen. */
export const whatIfAt = (line: number): HTMLElement | undefined =>
  sectionStarts()
    .findLast((element) => topOf(element) <= line)
    ?.closest<HTMLElement>('.what-if') ?? undefined;

/** Returns where the text that leads up to a what-if begins: at its heading, or after the what-if before it. */
function findSetup(whatIf: Element): Element | null {
  let before = whatIf.previousElementSibling;
  while (before && !before.matches('h2, .what-if, [data-cue]')) before = before.previousElementSibling;
  if (!before || before.matches('[data-cue]')) return null;
  return before.matches('h2') ? before : before.nextElementSibling;
}

/** Returns the what-if whose setup contains a line, in px from the top of the screen. */
export const whatIfAhead = (line: number): HTMLElement | undefined =>
  queryAll('.lesson > .what-if').find(
    (each) => topOf(findSetup(each)) <= line && line < topOf(answerOf(each)),
  );

export function partAt(line: number, card: Element): PagePart {
  if (topOf(document.getElementById('try-it')) <= line) return bottomOf(card) > line ? 'card' : '#ending';
  const whatIf = whatIfAt(line);
  return whatIf ? whatIfPart(queryAll('.what-if').indexOf(whatIf)) : '#opening';
}

/**
 * Returns the top of the text that ends a what-if's section, and the height at which it takes over the picture,
 * both in px from the top of the screen. Returns undefined if another what-if follows.
 */
export function findTextAfter(whatIf: Element): { top: number; takeover: number } | undefined {
  const starts = sectionStarts();
  const next = starts[starts.findLastIndex((start) => whatIf.contains(start)) + 1];
  if (!next || next.closest('.what-if')) return undefined;
  // Other text waits a little longer than the ending, because a short answer would hardly get its turn.
  const delay = next.matches('.step-ending') ? 0 : (innerHeight - middleOfText()) / 5;
  return { top: topOf(next), takeover: middleOfText() - delay };
}

export interface VisibleAnswer {
  /** Where the what-if's section ends, in px from the top of the screen. */
  readonly end: number;
  /** Whether a cue, another what-if or the ending follows. */
  readonly isBeforeCue: boolean;
}

/**
 * Lists the what-ifs that `line` has passed, but whose answers the reader may still be reading.
 * @param covered how many px at the top of the screen are hidden by the header or a pinned picture
 */
export function findVisibleAnswers(line: number, covered: number): VisibleAnswer[] {
  const passed = sectionStarts().filter((start) => topOf(start) <= line);
  return passed.flatMap((start, index) => {
    const answer = start.closest('.lesson > .what-if')?.querySelector('.told');
    const later = passed.slice(index + 1);
    if (!answer || later.length === 0) return [];
    const [top, bottom] = [topOf(answer), bottomOf(answer)];
    const isBeforeCue = later.some((each) => !each.matches('h2'));
    // Anything but a heading needs its own picture while it's on the screen, so it can't wait as long.
    const isVisible = isBeforeCue
      ? top > covered - LINE_HEIGHT
      : bottom - covered > Math.min((bottom - top) / 3, 3 * LINE_HEIGHT);
    return isVisible ? { end: topOf(later[0]), isBeforeCue } : [];
  });
}

/** The first paragraph of a what-if's answer. */
export const answerOf = (whatIf: Element | undefined): Element | null | undefined =>
  whatIf?.querySelector('.told > :not([data-cue])');

export const whatIfOf = (part: PagePart | undefined): Element | undefined =>
  queryAll('.what-if').find((_, index) => whatIfPart(index) === part);

/**
 * Returns the active `<Cue>` for a reading position, `line` px from the top of the screen. If there's none,
 * returns whether the picture should be at its start or its end.
 */
export function cueAt(line: number, part: PagePart): HTMLElement | 'start' | 'end' {
  if (part === 'card' || part === '#ending') return 'end';
  const whatIf = whatIfOf(part);
  const cues = whatIf ? queryAll('[data-cue]', whatIf) : queryAll('.lesson > [data-cue]');
  const reached = cues.findLast((cue) => topOf(cue.nextElementSibling) <= line);
  return reached ?? (whatIf ? (cues[0] ?? 'end') : 'start');
}
