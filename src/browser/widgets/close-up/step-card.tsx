/** A step's own card, whose runs the close-up draws. */
import { signal } from '@preact/signals';
import { CardButtons, CardText, CardTypeProblem } from '../cell/card.tsx';
import { CardCalls, CardResult } from '../cell/card-output.tsx';
import { type CellElement, createCell, showCard } from '../cell/cell-element.tsx';
import type { CardKind } from '../cell/kind.ts';
import { connectSuggestion, drawReferenceLink } from '../cell/suggestion.tsx';
import type { OtherRules } from '../rules/rule-boxes.tsx';

export const STEP_CARD: CardKind = {
  isPictured: true,
  prefersContainer: true,
  callCovers: '.close-up-place',
};

/** The other steps' rules that the card can run with. Undefined until the reader has one, and its code has loaded. */
export const otherRules = signal<OtherRules | undefined>(undefined);

/** Ticks the same rules in one of the book's texts as in the card's. */
export const withCurrentTicks = (text: string): string => otherRules.peek()?.withTicks(text) ?? text;

export function openStepCard(element: CellElement): void {
  const cell = createCell(element, STEP_CARD);
  showCard(element, ({ colors }) => {
    const { drawBoxes, hint, findOutdatedCopy } = otherRules.value ?? {};
    return (
      <>
        <CardText cell={cell} colors={colors}>
          {drawReferenceLink(element)}
        </CardText>
        <CardCalls cell={cell} />
        <CardButtons cell={cell} drawBelow={drawBoxes} />
        <CardTypeProblem cell={cell} />
        <CardResult cell={cell} dock="while typing" hint={hint} findOutdatedCopy={findOutdatedCopy} />
      </>
    );
  });
  // The card always shows its task, so only hide the button.
  connectSuggestion(element, '.change button', withCurrentTicks);
}
