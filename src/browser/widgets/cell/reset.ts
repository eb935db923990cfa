/** A card's Reset button. After a change that replaced the text, the same button undoes that change. */
import type { Cell } from './cell.ts';
import type { Action } from './notices.tsx';

/** Undefined if there's nothing to go back to. */
export function resetActionOf(cell: Cell): Action | undefined {
  const ofPage = cell.extensions.get('resetAction');
  if (ofPage) return ofPage();
  if (cell.origin.value.kind === 'submission') return undefined;
  const { undoable } = cell.draft;
  if (undoable) return { label: undoable === 'reset' ? 'Undo reset' : 'Undo', press: () => undo(cell) };
  return cell.text.value === cell.source.original ? undefined : { label: 'Reset', press: () => reset(cell) };
}

export async function undo(cell: Cell): Promise<void> {
  await cell.write(cell.draft.replacedText, 'undone');
  cell.say('Your program is back', 'done');
}

async function reset(cell: Cell): Promise<void> {
  await cell.write(cell.source.original, 'reset');
  cell.say('Reset to the original', 'done');
}
