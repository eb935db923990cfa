/** Shortens a long list, with a button that shows the rest. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

interface Fold<T> {
  readonly shown: readonly T[];
  readonly button: ComponentChildren;
}

/** @param noun what the button calls the items, in the plural */
export function useFold<T>(items: readonly T[], most: number, noun = ''): Fold<T> {
  const [isOpen, setOpen] = useState(false);
  return {
    shown: isOpen ? items : items.slice(0, most),
    button: items.length > most && (
      <button type="button" class="request-more" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {isOpen ? 'Show fewer' : `Show all ${items.length}`} {noun}
      </button>
    ),
  };
}
