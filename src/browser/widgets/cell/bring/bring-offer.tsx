/** The button "Bring my scheduler.ts", which appears below a step's title, and above its card's tabs. */
import type { VNode } from 'preact';
import { useRef } from 'preact/hooks';
import type { Cell } from '../cell.ts';
import { NoticeView } from '../notices.tsx';
import type { Bringer, Offer } from './bringer.ts';

const labelOf = ({ files }: Offer): string =>
  files.length > 1 ? 'Bring both files' : `Bring my ${files[0]}`;

export function BringOffer({ bringer }: { readonly bringer: Bringer }): VNode | null {
  const { offer } = bringer;
  if (!offer) return null;
  const press = async (button: HTMLElement): Promise<void> => {
    const card = button.closest('.card');
    await bringer.bring(offer.files);
    // Move the focus away if the button disappears.
    if (!bringer.offer) card?.querySelector<HTMLElement>('[role="tab"]')?.focus();
  };
  return (
    <div class="rule-boxes">
      {offer.reason}
      <button type="button" onClick={({ currentTarget }) => void press(currentTarget)}>
        {labelOf(offer)}
      </button>
    </div>
  );
}

interface TitleOfferProps {
  readonly cell: Cell;
  readonly bringer: Bringer;
  /** Makes the step's picture show the card's run. */
  showCard(): void;
}

/** The offer below the title. After a press, it repeats the card's notice, which screen readers get from the card. */
export function TitleOffer({ cell, bringer, showCard }: TitleOfferProps): VNode {
  const box = useRef<HTMLElement>(null);
  const { offer } = bringer;
  const hasNotice = cell.notices.byName.value['bring'] !== undefined;
  // Each button disappears when it's pressed, so the box takes the focus, and stays even if it's empty.
  const handlePress = ({ target }: Event): void => {
    if (!(target instanceof HTMLButtonElement)) return;
    box.current?.focus({ preventScroll: true });
    showCard();
  };
  const run = (): void => {
    cell.draft.allowRuns();
    // Run as the picture's controls do, because the card's own Run would scroll down to its output.
    void cell.run({ trigger: 'control' });
  };
  return (
    // Without a name, Orca reads the box's text when it gets the focus, and then the card's notice again.
    <section
      ref={box}
      class="title-offer"
      aria-label={offer || hasNotice ? 'Your files' : undefined}
      tabIndex={-1}
      onClickCapture={handlePress}
    >
      <NoticeView notices={cell.notices} name="bring" />
      {offer && !offer.isFollowUp && !hasNotice && (
        <>
          {offer.reason}
          <button type="button" onClick={() => void bringer.bring(offer.files)}>
            {labelOf(offer)}
          </button>
        </>
      )}
      {hasNotice && cell.origin.value.waitsForRun && (
        <>
          Code from a link, a handout or a file waits for Run.
          <button type="button" onClick={run}>
            Run
          </button>
        </>
      )}
    </section>
  );
}
