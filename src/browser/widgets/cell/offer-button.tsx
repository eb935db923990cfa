/** A card's button that disappears once it's pressed, such as Undo. It hands the focus to Run. */
import type { VNode } from 'preact';
import type { CardAction } from './notices.tsx';

export function OfferButton({ label, press }: CardAction): VNode {
  const handleClick = (button: HTMLElement): void => {
    button.closest('one-pod-cell')?.querySelector<HTMLElement>('.run')?.focus();
    press();
  };
  return (
    <button type="button" onClick={({ currentTarget }) => handleClick(currentTarget)}>
      {label}
    </button>
  );
}
