/** Saves a card's latest edit in sessionStorage, so that the pages of later steps can show its effects. */
import { effect, untracked } from '@preact/signals';
import { lowerFirst } from '../../../state/change/sentence.ts';
import type { FollowedEdit } from '../../../state/run/edit-follower.ts';
import { type RememberedStep, readRememberedEdit, rememberEdit } from '../../../state/run/remembered-edit.ts';
import type { Cell } from '../../cell/cell.ts';
import type { EditTracker } from './edit-tracker.ts';

/** Remembers each edit that affects later steps, and forgets it as soon as the card's text changes. */
export function rememberEdits(cell: Cell, tracker: EditTracker): void {
  cell.text.subscribe((text) => {
    const remembered = readRememberedEdit();
    if (remembered?.key === cell.source.key && remembered.code !== text) rememberEdit(undefined);
  });
  effect(() => {
    const edit = tracker.isStale.value ? undefined : tracker.edit.value;
    // Opening saved work also runs the card, but that isn't a new edit.
    if (edit?.later.length && cell.runs.wasUsedByReader) untracked(() => rememberCardEdit(cell, edit, false));
  });
}

export function rememberCardEdit(
  { step, source: { key }, text, draft }: Cell,
  { later, edited }: FollowedEdit,
  showsEdited: boolean,
): void {
  const steps: Record<number, RememberedStep> = {};
  for (const { step: first, lastStep, summary, outlined, container, position } of later)
    for (let number = first; number <= lastStep; number++)
      steps[number] = { effect: lowerFirst(summary), outlined, container, position };
  rememberEdit({
    step,
    url: `${location.pathname}#${key}`,
    key,
    code: text.peek(),
    savedText: draft.savedText,
    program: edited.program,
    pod: edited.journey.key,
    steps,
    showsEdited,
  });
}
