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
  return cell.text.value === cell.source.original ? undefined : { label: 'Reset', press: () => reset(cell) };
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

async function reset(cell: Cell): Promise<void> {
  await cell.write(cell.source.original, 'reset');
  cell.showStatusText('Reset to the original', 'done');
}
