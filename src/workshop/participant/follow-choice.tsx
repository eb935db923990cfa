/**
 * Hides the steps and mysteries that the instructor has left out, and makes Back and Next skip them. Their pages still
 * open, with a note. The links are Astro's, so this changes their attributes instead of drawing them again.
 */

import { mount } from '../../browser/base/dom/mount.ts';
import type { Choice } from '../protocol/lesson.ts';

/** A page on the reader's way. */
interface Stop {
  /** Its link in the contents. */
  readonly link: HTMLAnchorElement;
  readonly name: string;
  /** Step numbers: [14] for step 14's page, or all of a chapter's steps for its opening and its questions. */
  readonly steps: readonly number[];
}

const all = <Found extends HTMLElement>(selector: string, within: ParentNode = document): Found[] => [
  ...within.querySelectorAll<Found>(selector),
];
const numberOf = (link: HTMLElement): number => Number(link.dataset['toStep']);
const leaveOut = (part: Element | null, isLeftOut: boolean): void =>
  void part?.toggleAttribute('data-left-out', isLeftOut);

/** Returns a function that applies a choice to this page, in place of the one before. */
export function choiceFollower(): (choice: Choice) => void {
  const stops = all<HTMLAnchorElement>('.steps section a').map(stopOf);
  const here = stops.find(({ link }) => link.ariaCurrent && link.dataset['toStep']);
  const stopAt = ({ pathname }: HTMLAnchorElement): Stop | undefined =>
    stops.find(({ link }) => link.pathname === pathname);
  const pagers = all<HTMLAnchorElement>(
    '.bar a[rel], .pager a, .step-ending a[rel], .exercise > .next a:not([href^="#"])',
  ).map((link) => ({ link, stop: stopAt(link), href: link.href, words: [...link.childNodes] }));
  let removeNote = (): void => {};

  return ({ hiddenSteps, hiddenMysteries }) => {
    const isHidden = (stop: Stop | undefined): stop is Stop =>
      stop !== undefined && stop.steps.length > 0 && stop.steps.every((step) => hiddenSteps.includes(step));
    /** A link to the nearest page that's shown. The prologue and the epilogue always are. */
    const past = (hidden: Stop, isBack: boolean): { href: string; words: string } => {
      const way = isBack ? stops.toReversed() : stops;
      const { link, name } =
        way.slice(way.indexOf(hidden)).find((stop): boolean => !isHidden(stop)) ?? hidden;
      return { href: link.href, words: isBack ? `←\u00a0Back to ${name}` : `Next: ${name}\u00a0→` };
    };
    hideLinks({ hiddenSteps, hiddenMysteries });
    // On the page with the whole book.
    for (const link of all<HTMLAnchorElement>('section.step > h2 > a'))
      leaveOut(link.closest('section'), isHidden(stopAt(link)));

    for (const { link, stop, href, words } of pagers) {
      const detour = isHidden(stop) ? past(stop, link.rel === 'prev') : undefined;
      link.href = detour?.href ?? href;
      // The header only says "Back" and "Next".
      if (!link.closest('.bar')) link.replaceChildren(...(detour ? [detour.words] : words));
    }

    removeNote();
    if (!isHidden(here)) return;
    const { href, words } = past(here, false);
    removeNote = mount(
      <p class="class-left-out">
        Your instructor left this step out of the class. <a href={href}>{words}</a>
      </p>,
      (host) => document.querySelector('main > header')?.append(host),
    );
  };
}

function hideLinks({ hiddenSteps, hiddenMysteries }: Choice): void {
  const isHidden = (link: HTMLElement): boolean => hiddenSteps.includes(numberOf(link));
  for (const link of all('a[data-to-step]')) leaveOut(link.closest('li'), isHidden(link));
  for (const chapter of all('.steps > section, .contents > section')) {
    const links = all('a[data-to-step]', chapter);
    leaveOut(chapter, links.length > 0 && links.every(isHidden));
  }
  for (const part of all('[data-to-mystery]'))
    leaveOut(part.closest('li') ?? part, hiddenMysteries.includes(part.dataset['toMystery'] ?? ''));
}

function stopOf(link: HTMLAnchorElement): Stop {
  const steps = all('a[data-to-step]', link.parentElement ?? link).map(numberOf);
  return { link, steps, name: link.dataset['toStep'] ? `step ${numberOf(link)}, ${link.title}` : link.text };
}
