/** Makes a card as tall as the window, and its column at least half as wide. enlarge.css does the rest. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';

export function Enlarge(): VNode {
  const [isEnlarged, setEnlarged] = useState(false);
  const toggle = ({ currentTarget }: MouseEvent): void => {
    const card = (currentTarget as Element).closest('one-pod-cell');
    setEnlarged(card?.toggleAttribute('data-enlarged') ?? false);
    // The text above the card wraps differently now.
    card?.scrollIntoView({ block: 'start', behavior: 'instant' });
  };
  return (
    <button type="button" class="enlarge" onClick={toggle}>
      {isEnlarged ? 'Shrink' : 'Enlarge'}
    </button>
  );
}
