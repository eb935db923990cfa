/** Saves a card's latest edit in sessionStorage, so that the pages of later steps can show its effects. */
import { effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import { lowerFirst } from '../../../state/change/sentence.ts';
import type { FollowedEdit } from '../../../state/run/edit-follower.ts';
import { type RememberedStep, readRememberedEdit, rememberEdit } from '../../../state/run/remembered-edit.ts';
import type { Cell } from '../../cell/cell.ts';
import type { EditTracker } from './edit-tracker.ts';

type StepUrlLookup = (step: number) => string;

/**
 * Remembers each edit that affects later steps, and forgets it as soon as the card's text changes. Returns
 * the number of the step whose remembered edit this card has replaced, if any.
 */
export function rememberEdits(
  cell: Cell,
  tracker: EditTracker,
  urlOf: StepUrlLookup,
): ReadonlySignal<number | undefined> {
  const replacedStep = signal<number | undefined>(undefined);
  cell.text.subscribe((text) => {
    const remembered = readRememberedEdit();
    if (remembered?.key === cell.source.key && remembered.code !== text) rememberEdit(undefined);
  });
  effect(() => {
    const edit = tracker.isStale.value ? undefined : tracker.edit.value;
    // Opening saved work also runs the card, but that isn't a new edit.
    if (!edit?.later.length || !cell.runs.wasUsedByReader) return;
    const previous = readRememberedEdit();
    if (previous && previous.step !== cell.step) replacedStep.value = previous.step;
    untracked(() => rememberCardEdit(cell, edit, urlOf, false));
  });
  return replacedStep;
}

export function rememberCardEdit(
  { step, source: { key }, text, draft }: Cell,
  { later, edited }: FollowedEdit,
  urlOf: StepUrlLookup,
  showsEdited: boolean,
): void {
  const steps: Record<number, RememberedStep> = {};
  for (const { step: first, lastStep, summary, outlined, container, position } of later)
    for (let number = first; number <= lastStep; number++)
      steps[number] = { effect: lowerFirst(summary), url: urlOf(number), outlined, container, position };
  rememberEdit({
    step,
    url: `${location.pathname}#${key}`,
    key,
    code: text.peek(),
    savedText: draft.savedText,
    program: edited.program,
    pod: edited.life.key,
    steps,
    showsEdited,
  });
}
