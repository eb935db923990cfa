/** The line with "Bring my scheduler.ts" above a card's tabs. */
import type { VNode } from 'preact';
import type { Bringer } from './bringer.ts';

export function BringOffer({ bringer }: { readonly bringer: Bringer }): VNode | null {
  const { offer } = bringer;
  if (!offer) return null;
  const press = async (button: HTMLElement): Promise<void> => {
    const card = button.closest('.card');
    await bringer.bring(offer.file);
    // Move the focus away if the button disappears.
    if (!bringer.offer) card?.querySelector<HTMLElement>('[role="tab"]')?.focus();
  };
  return (
    <div class="rule-boxes">
      {offer.reason}
      <button type="button" onClick={({ currentTarget }) => void press(currentTarget)}>
        Bring my {offer.file}
      </button>
    </div>
  );
}
