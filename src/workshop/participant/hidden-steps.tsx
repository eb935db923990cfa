/**
 * Hides the steps and mysteries that the instructor has left out, and makes Back and Next skip them. A hidden
 * step's page still opens, with a note. The links are static HTML from Astro, so this edits the DOM directly.
 */

import { mount } from '../../browser/base/dom/mount.ts';
import type { ContentChoice } from '../protocol/lesson.ts';

/** A page in the book's table of contents. */
interface BookPage {
  readonly link: HTMLAnchorElement;
  readonly name: string;
  /** Step numbers: [14] for step 14's page, or all of a chapter's steps for its opening and its questions. */
  readonly steps: readonly number[];
}

const queryAll = <Found extends HTMLElement>(selector: string, within: ParentNode = document): Found[] => [
  ...within.querySelectorAll<Found>(selector),
];
const numberOf = (link: HTMLElement): number => Number(link.dataset['toStep']);
const leaveOut = (part: Element | null, isLeftOut: boolean): void =>
  void part?.toggleAttribute('data-left-out', isLeftOut);

/** Returns a function that applies the instructor's choice to this page, replacing any earlier choice. */
export function createChoiceApplier(): (choice: ContentChoice) => void {
  // The five chapters come before all of these pages, so a detour neither skips one nor leads to one.
  const pages = queryAll<HTMLAnchorElement>('.contents-menu .steps a:not(.to-puzzles)').map(pageOf);
  const currentPage = pages.find(({ link }) => link.ariaCurrent && link.dataset['toStep']);
  const pageAt = ({ pathname }: HTMLAnchorElement): BookPage | undefined =>
    pages.find(({ link }) => link.pathname === pathname);
  const pagers = queryAll<HTMLAnchorElement>('a[rel="prev"], a[rel="next"]').map((link) => ({
    link,
    stop: pageAt(link),
    href: link.href,
    label: [...link.childNodes],
  }));
  let removeNote = (): void => {};

  return ({ hiddenSteps, hiddenMysteries }) => {
    const isHidden = (page: BookPage | undefined): page is BookPage =>
      page !== undefined && page.steps.length > 0 && page.steps.every((step) => hiddenSteps.includes(step));
    /**
     * Returns a link to the nearest visible page before or after `hidden`. Part 2's first page,
     * the puzzles and the night are never hidden.
     */
    const findDetour = (hidden: BookPage, isBack: boolean): { href: string; label: string } => {
      const ordered = isBack ? pages.toReversed() : pages;
      const { link, name } = ordered.slice(ordered.indexOf(hidden)).find((page) => !isHidden(page)) ?? hidden;
      return { href: link.href, label: isBack ? `←\u00a0Back to ${name}` : `Next: ${name}\u00a0→` };
    };
    hideLinks({ hiddenSteps, hiddenMysteries });
    // Hide the steps' sections in the single-page version of the book.
    for (const link of queryAll<HTMLAnchorElement>('section.step > h2 > a'))
      leaveOut(link.closest('section'), isHidden(pageAt(link)));

    for (const { link, stop: page, href, label } of pagers) {
      const detour = isHidden(page) ? findDetour(page, link.rel === 'prev') : undefined;
      link.href = detour?.href ?? href;
      // Keep the labels in the header, which only say "Back" and "Next".
      if (!link.closest('.bar')) link.replaceChildren(...(detour ? [detour.label] : label));
    }

    removeNote();
    if (!isHidden(currentPage)) return;
    const { href, label } = findDetour(currentPage, false);
    removeNote = mount(
      <p class="class-left-out">
        Your instructor left this step out of the class. <a href={href}>{label}</a>
      </p>,
      (host) => document.querySelector('main > header')?.append(host),
    );
  };
}

function hideLinks({ hiddenSteps, hiddenMysteries }: ContentChoice): void {
  const isHidden = (link: HTMLElement): boolean => hiddenSteps.includes(numberOf(link));
  for (const link of queryAll('a[data-to-step]')) leaveOut(link.closest('li'), isHidden(link));
  for (const part of queryAll('.steps > section > .group, .contents > section')) {
    const links = queryAll('a[data-to-step]', part.closest('section') ?? part);
    leaveOut(part, links.length > 0 && links.every(isHidden));
  }
  for (const part of queryAll('[data-to-mystery]'))
    leaveOut(part.closest('li') ?? part, hiddenMysteries.includes(part.dataset['toMystery'] ?? ''));
}

function pageOf(link: HTMLAnchorElement): BookPage {
  const steps = queryAll('a[data-to-step]', link.parentElement ?? link).map(numberOf);
  return { link, steps, name: link.dataset['toStep'] ? `step ${numberOf(link)}, ${link.title}` : link.text };
}
