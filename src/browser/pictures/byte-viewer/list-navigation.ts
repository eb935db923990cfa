/** Helpers for navigating a list by pointer or keyboard. Each item has its index in `data-index`. */

/** Page Up and Page Down move by this many rows. */
const PAGE_ROWS = 8;

/** The index of the item that an event happened in. */
export function indexAt({ target }: Event): number | undefined {
  const index = (target as Element).closest<HTMLElement>('[data-index]')?.dataset['index'];
  return index === undefined ? undefined : Number(index);
}

/**
 * Handles a navigation key in a grid of `count` items, and returns the new index. Returns undefined for other
 * keys.
 */
export function indexAfterKey(
  event: KeyboardEvent,
  index: number,
  count: number,
  columns = 1,
): number | undefined {
  const step = {
    ArrowLeft: -1,
    ArrowRight: 1,
    ArrowUp: -columns,
    ArrowDown: columns,
    PageUp: -PAGE_ROWS * columns,
    PageDown: PAGE_ROWS * columns,
    Home: -count,
    End: count,
  }[event.key];
  if (step === undefined || event.altKey || event.metaKey) return undefined;
  event.preventDefault();
  return Math.max(0, Math.min(count - 1, index + step));
}

/** Scrolls a pane to one of its items, unless the item is in view. Nothing outside the pane moves. */
export function scrollToItem(pane: HTMLElement | null, index: number): void {
  const item = pane?.querySelector(`[data-index="${index}"]`)?.getBoundingClientRect();
  if (!pane || !item) return;
  const { top, bottom, height } = pane.getBoundingClientRect();
  if (item.top < top || item.bottom > bottom) pane.scrollTop += item.top - top - height / 3;
}
