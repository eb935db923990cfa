/**
 * Finds the reader's position on a step's page: the section (opening, what-if, card or ending), and the cue,
 * which is a paragraph that advances the picture.
 */
import { type PagePart, whatIfPart } from '../../pictures/close-ups/shown-run.ts';
import { middleOfText } from './middle-of-text.ts';

/**
 * A what-if's section ends at the next what-if, heading, outside cue or ending. It starts at its answer, or at
 * its button once that's been pressed. Some what-ifs start earlier: see `findLeadIn`.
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

interface Section {
  readonly start: Element;
  readonly whatIf: HTMLElement | undefined;
}

/** Leaves out the heading that leads from one what-if to the next, so that the picture keeps the first. */
const listSections = (): Section[] =>
  queryVisible(SECTION_STARTS)
    .filter((start, index, all) => !start.matches('h2') || !all[index + 1]?.closest('.what-if'))
    .map((start) => {
      const whatIf = start.closest<HTMLElement>('.what-if') ?? undefined;
      return { start: findLeadIn(whatIf) ?? start, whatIf };
    });

/**
 * Returns the paragraph that introduces a what-if, or the heading right above that paragraph, if the picture
 * changes there. It does for a preview, and for an open answer, which can be read as soon as it's on the screen.
 */
function findLeadIn(whatIf: Element | undefined): Element | undefined {
  if (!whatIf?.matches('.lesson > :is(.open, [data-preview])')) return undefined;
  let paragraph = whatIf.previousElementSibling;
  while (paragraph && !paragraph.matches('p, h2, .what-if')) paragraph = paragraph.previousElementSibling;
  // A cue's paragraph has its own picture.
  if (!paragraph?.matches('p:not([data-cue] + *)')) return undefined;
  return paragraph.matches('h2 + p') ? (paragraph.previousElementSibling ?? undefined) : paragraph;
}

/** Returns the top of the first text that moves the picture, in px from the top of the screen. */
export const topOfFirstMove = (): number =>
  Math.min(
    topOf(queryVisible('.lesson :is([data-cue] + *, .what-if.open .told, .what-if.asked)')[0]),
    topOf(findLeadIn(queryAll('.what-if:is(.open, [data-preview])')[0])),
  );

/** Returns the what-if whose section contains a line, in px from the top of the screen. */
export const whatIfAt = (line: number): HTMLElement | undefined =>
  listSections().findLast(({ start }) => topOf(start) <= line)?.whatIf;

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
 * both in px from the top of the screen. Returns undefined if a what-if follows that starts at its answer.
 */
export function findTextAfter(whatIf: Element): { top: number; takeover: number } | undefined {
  const sections = listSections();
  const next = sections[sections.findLastIndex((section) => section.whatIf === whatIf) + 1]?.start;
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
  const passed = listSections().filter(({ start }) => topOf(start) <= line);
  return passed.flatMap(({ whatIf }, index) => {
    const answer = whatIf?.matches('.lesson > *') && whatIf.querySelector('.told');
    const later = passed.slice(index + 1);
    if (!answer || later.length === 0) return [];
    const [top, bottom] = [topOf(answer), bottomOf(answer)];
    const isBeforeCue = later.some((each) => each.whatIf || !each.start.matches('h2'));
    // Anything but a heading needs its own picture while it's on the screen, so it can't wait as long.
    const isVisible = isBeforeCue
      ? top > covered - LINE_HEIGHT
      : bottom - covered > Math.min((bottom - top) / 3, 3 * LINE_HEIGHT);
    return isVisible ? { end: topOf(later[0]?.start), isBeforeCue } : [];
  });
}

/** The first paragraph of a what-if's answer. */
export const answerOf = (whatIf: Element | undefined): Element | null | undefined =>
  whatIf?.querySelector('.told > :not([data-cue])');

/** Whether a line, in px from the top of the screen, is above the answer of a what-if that has a preview. */
export const isInPreview = (whatIf: Element | undefined, line: number): boolean =>
  !!whatIf?.matches('[data-preview]:not(.asked)') && line < topOf(whatIf.querySelector('.told'));

export const whatIfOf = (part: PagePart | undefined): HTMLElement | undefined =>
  queryAll('.what-if').find((_, index) => whatIfPart(index) === part);

/**
 * Returns the active `<Cue>` for a reading position, `line` px from the top of the screen, or the what-if whose
 * preview it's in. If there's neither, returns whether the picture should be at its start or its end.
 */
export function cueAt(line: number, part: PagePart): HTMLElement | 'start' | 'end' {
  if (part === 'card' || part === '#ending') return 'end';
  const whatIf = whatIfOf(part);
  if (whatIf && isInPreview(whatIf, line)) return whatIf;
  const cues = whatIf ? queryAll('[data-cue]', whatIf) : queryAll('.lesson > [data-cue]');
  const reached = cues.findLast((cue) => topOf(cue.nextElementSibling) <= line);
  return reached ?? (whatIf ? (cues[0] ?? 'end') : 'start');
}
