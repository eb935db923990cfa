/** Decides whether a participant still needs the class bar's link to the current agenda row. */

type Address = Pick<URL, 'pathname' | 'hash'>;

/** Whether the page already shows the link's target. A link to an anchor, such as `#try-it`, stays useful. */
export function isLinkOpen(link: Address, page: Address): boolean {
  if (link.pathname !== page.pathname) return false;
  // All mysteries share one page. A hash without a seed, such as `#refused`, means the seed 1.
  if (link.pathname.endsWith('/mysteries/play/')) return [page.hash, `${page.hash}/1`].includes(link.hash);
  // In a class, the Score workbench shows the contest with or without `#contest`.
  return link.hash === '' || link.hash === '#contest';
}
