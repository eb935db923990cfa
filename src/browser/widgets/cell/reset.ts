/** A card's Reset and Undo buttons. Right after a change that replaced the text, Undo takes the place of Reset. */
import { withChangedFiles } from '../../../runtime/card-text.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import type { Cell } from './cell.ts';
import type { CardAction } from './notices.tsx';
import { isStepProgram } from './source.ts';

/** Returns the first button's action, Reset or Undo, or undefined if there's nothing to revert. */
export function resetActionOf(cell: Cell): CardAction | undefined {
  const customAction = cell.extensions.get('resetSlide') ?? cell.extensions.get('resetAction');
  if (customAction) return customAction();
  if (cell.origin.value.kind === 'submission') return undefined;
  const { replacement } = cell.draft;
  if (replacement?.isNewest && !keepsReset(cell))
    return { label: replacement.reason === 'reset' ? 'Undo reset' : 'Undo', press: () => undo(cell) };
  const text = resetTextOf(cell);
  const isUnchanged = [text, cell.source.original].includes(cell.text.value);
  return isUnchanged ? undefined : { label: 'Reset', press: () => reset(cell, text) };
}

const resetTextOf = ({ extensions, source }: Cell): string =>
  extensions.get('resetText')?.value ?? source.staticText ?? source.original;

/** Whether Reset has to stay, because a step's card has taken in a text, such as with "Update from step 7". */
const keepsReset = ({ draft, source }: Cell): boolean =>
  draft.replacement?.reason === 'restored' && isStepProgram(source);

/** Whether the last replacement gave files their first text again. */
export function wasReset(cell: Cell): boolean {
  const [{ replacement }, text] = [cell.draft, resetTextOf(cell)];
  return !!replacement && withChangedFiles(text, replacement.before, replacement.after) === text;
}

/**
 * Returns the Undo button next to Reset. After a reset, it stays for the whole visit. After another change, it
 * stays until the reader edits a replaced file.
 */
export function undoActionOf(cell: Cell): CardAction | undefined {
  const [{ replacement }, origin, text] = [cell.draft, cell.origin.value, cell.text.value];
  if (!replacement || isForeign(origin) || cell.extensions.get('resetSlide')) return undefined;
  const { before, after, isNewest, isFromThisVisit } = replacement;
  const press = (): void => undo(cell);
  // On a later visit, that's only for a handout or a file that has replaced the reader's own code.
  if (isNewest)
    return keepsReset(cell) && (isFromThisVisit || origin.kind === 'outside')
      ? { label: 'Undo', press }
      : undefined;
  if (!isFromThisVisit || before === after) return undefined;
  if (wasReset(cell)) return { label: 'Undo reset', press };
  return withChangedFiles(text, before, after) === text ? { label: 'Undo', press } : undefined;
}

/** Restores the files that the last replacement changed. */
export function undo(cell: Cell): void {
  const { replacement } = cell.draft;
  if (!replacement) return;
  const { before, after, isNewest } = replacement;
  cell.write(isNewest ? before : withChangedFiles(cell.text.peek(), after, before), 'undone');
  cell.showStatusText('Your program is back', 'done');
}

function reset(cell: Cell, text: string): void {
  const isOriginal = text === cell.source.original;
  // A draft doesn't save the text of a change with the reason `reset`.
  cell.write(text, isOriginal ? 'reset' : 'restored');
  cell.showStatusText(isOriginal ? 'Reset to the original' : 'Reset to this page’s start', 'done');
}
