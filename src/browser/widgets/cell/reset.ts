/** A card's Reset button. After a change that replaced the text, the same button undoes that change. */
import type { Cell } from './cell.ts';
import type { CardAction } from './notices.tsx';
import { isStepProgram } from './source.ts';

/** Returns the button's current action, Reset or Undo, or undefined if there's nothing to revert. */
export function resetActionOf(cell: Cell): CardAction | undefined {
  const customAction = cell.extensions.get('resetSlide') ?? cell.extensions.get('resetAction');
  if (customAction) return customAction();
  if (cell.origin.value.kind === 'submission') return undefined;
  const { undoable } = cell.draft;
  if (undoable && !hasSeparateUndo(cell))
    return { label: undoable === 'reset' ? 'Undo reset' : 'Undo', press: () => undo(cell) };
  const text = cell.extensions.get('resetText')?.value ?? cell.source.original;
  const isUnchanged = [text, cell.source.original].includes(cell.text.value);
  return isUnchanged ? undefined : { label: 'Reset', press: () => reset(cell, text) };
}

/** Whether Reset has to stay, because a step's card has taken in a text, such as with "Update from step 7". */
const hasSeparateUndo = ({ draft, source }: Cell): boolean =>
  draft.undoable === 'restored' && isStepProgram(source);

/**
 * Whether to show Undo next to Reset. On a later visit, that's only for a handout or a file that has replaced
 * the reader's own code.
 */
export function offersUndo(cell: Cell): boolean {
  const { kind } = cell.origin.value;
  return (
    hasSeparateUndo(cell) && (kind === 'outside' || (kind === 'own' && cell.draft.wasChangedOnThisVisit))
  );
}

export async function undo(cell: Cell): Promise<void> {
  await cell.write(cell.draft.replacedText, 'undone');
  cell.showStatusText('Your program is back', 'done');
}

async function reset(cell: Cell, text: string): Promise<void> {
  const isOriginal = text === cell.source.original;
  // A draft doesn't save the text of a change with the reason `reset`.
  await cell.write(text, isOriginal ? 'reset' : 'restored');
  cell.showStatusText(isOriginal ? 'Reset to the original' : 'Reset to this page’s start', 'done');
}
