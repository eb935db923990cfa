/** Marks the sidebar's link to the part of the page that the reader has scrolled to. */

/** A part is being read once its start is this close to the top of the window. */
const READING_LINE = 120;

export function highlightCurrentSection(sidebar: HTMLElement): void {
  const links = [...sidebar.querySelectorAll('a')];
  const hasBegun = ({ hash }: HTMLAnchorElement): boolean => {
    const part = document.getElementById(hash.slice(1))?.getClientRects()[0];
    return part !== undefined && part.top < READING_LINE;
  };
  const mark = (): void => {
    if (getComputedStyle(sidebar).position !== 'fixed') return;
    const current = links.findLast(hasBegun);
    if (current?.ariaCurrent) return;
    for (const link of links) link.ariaCurrent = link === current ? 'location' : null;
    // Scroll the sidebar directly, because scrollIntoView would also move the starting point for the Tab key.
    const top = current?.offsetTop ?? 0;
    if (top < sidebar.scrollTop || top > sidebar.scrollTop + sidebar.clientHeight - READING_LINE)
      sidebar.scrollTop = top - sidebar.clientHeight / 2;
  };
  addEventListener('scroll', mark, { passive: true });
  mark();
}
