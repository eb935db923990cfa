/** A card's Reset button. After a change that replaced the text, the same button undoes that change. */
import type { Cell } from './cell.ts';
import type { CardAction } from './notices.tsx';

/** Returns the button's current action, Reset or Undo, or undefined if there's nothing to revert. */
export function resetActionOf(cell: Cell): CardAction | undefined {
  const customAction = cell.extensions.get('resetAction');
  if (customAction) return customAction();
  if (cell.origin.value.kind === 'submission') return undefined;
  const { undoable } = cell.draft;
  if (undoable) return { label: undoable === 'reset' ? 'Undo reset' : 'Undo', press: () => undo(cell) };
  return cell.text.value === cell.source.original ? undefined : { label: 'Reset', press: () => reset(cell) };
}

export async function undo(cell: Cell): Promise<void> {
  await cell.write(cell.draft.replacedText, 'undone');
  cell.showStatusText('Your program is back', 'done');
}

async function reset(cell: Cell): Promise<void> {
  await cell.write(cell.source.original, 'reset');
  cell.showStatusText('Reset to the original', 'done');
}
