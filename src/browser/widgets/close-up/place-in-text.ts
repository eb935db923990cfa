/** Finds where on a step's page the reader is: in which part, and at which of its cued paragraphs. */
import { ENDING, MORE, OPENING, type Part, whatIfPart } from '../../pictures/close-ups/shown-run.ts';

/** Less than this, in px, and the reader is still on the step's question. */
const AT_THE_TOP = 8;

const all = (selector: string, within: ParentNode = document): HTMLElement[] => [
  ...within.querySelectorAll<HTMLElement>(selector),
];
const topOf = (element: Element | null | undefined): number =>
  element?.getBoundingClientRect().top ?? Number.POSITIVE_INFINITY;
const bottomOf = (element: Element | null | undefined): number =>
  element?.getBoundingClientRect().bottom ?? 0;

/** The middle of the screen, or of what a pinned picture leaves of it. */
export function readingLine(): number {
  const picture = document.querySelector<HTMLElement>('one-pod-close-up');
  const isPinned = picture && getComputedStyle(picture).position === 'sticky';
  return (innerHeight + (isPinned ? picture.offsetHeight : 0)) / 2;
}

/** The part of a program's card. */
export const partOfCard = ({ id }: Element, card: Part): Part =>
  id === card.key ? card : { ...MORE, key: id };

export function partAt(line: number, card: Part): Part {
  const isAbove = (element: Element | null | undefined): boolean => topOf(element) <= line;
  if (!isAbove(document.getElementById('try-it'))) {
    // A pressed what-if lasts until the next one, or the next heading.
    const last = all('main :is(h2, .what-if.asked)').findLast(isAbove);
    return last?.matches('.what-if') ? whatIfPart(all('.what-if').indexOf(last)) : OPENING;
  }
  if (bottomOf(document.getElementById(card.key)) > line) return card;
  const ending = document.querySelector('.step-ending');
  if (!all('main h2').some((heading) => isAbove(heading) && topOf(heading) > topOf(ending))) return ENDING;
  // A program begins with the paragraph that introduces it.
  const program = all('one-pod-cell:not(details:not([open]) *)').find((cell) => {
    const whole = cell.closest('.exercise') ?? cell;
    return isAbove(whole.previousElementSibling ?? whole) && bottomOf(whole) > line;
  });
  return program ? partOfCard(program, card) : MORE;
}

/** The element that a part begins with, if the reader can work with that part from afar. */
export const elementOf = ({ key }: Part): Element | undefined =>
  document.getElementById(key) ?? all('.what-if').find((_, index) => whatIfPart(index).key === key);

/** The `<Cue>` that a part's picture follows. Without one, the picture is at its start or at its end. */
export function cueAt(line: number, part: Part): HTMLElement | 'start' | 'end' {
  const hasReached = (cue: HTMLElement): boolean => topOf(cue.nextElementSibling) <= line;
  const whatIf = elementOf(part)?.closest('.what-if');
  if (whatIf) {
    const cues = all('[data-cue]', whatIf);
    return cues.findLast(hasReached) ?? cues[0] ?? 'end';
  }
  if (part.key !== OPENING.key && part.key !== ENDING.key) return 'end';
  const isOpening = part.key === OPENING.key;
  const tryIt = topOf(document.getElementById('try-it'));
  const own = all('main [data-cue]:not(.what-if *)');
  const cues = own.filter((cue) => topOf(cue.nextElementSibling) < tryIt === isOpening);
  const reached = cues.filter(hasReached);
  if (!isOpening) return reached.at(-1) ?? cues[0] ?? 'end';
  // If the ending has cues too, the last stops wait for those.
  if (bottomOf(own.at(-1)?.nextElementSibling) < line) return 'end';
  return reached.at(scrollY < AT_THE_TOP ? 0 : -1) ?? 'start';
}
