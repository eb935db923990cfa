/** Shortens a long list, with a button that shows the rest. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

interface Fold<T> {
  readonly shown: readonly T[];
  readonly button: ComponentChildren;
}

/**
 * Returns the visible items, and a button that toggles the rest. `noun` is a plural, as in "Show all 12
 * changes".
 */
export function useFold<T>(items: readonly T[], limit: number, noun = ''): Fold<T> {
  const [isOpen, setOpen] = useState(false);
  return {
    shown: isOpen ? items : items.slice(0, limit),
    button: items.length > limit && (
      <button type="button" class="request-more" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {isOpen ? 'Show fewer' : `Show all ${items.length}`} {noun}
      </button>
    ),
  };
}
