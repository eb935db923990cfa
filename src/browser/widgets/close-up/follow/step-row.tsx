/** The buttons for this step and each later step that an edit affects: a row, or a list on a phone. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { type AffectedStep, pickUnfolded } from '../../../state/change/later-steps/edit-summary.ts';
import type { EditTracker } from './edit-tracker.ts';

interface Props {
  readonly tracker: EditTracker;
  /** The step whose edit the later steps showed before this one. They only show one edit at a time. */
  readonly replacedStep: number | undefined;
  /** Hides the row but keeps its space, so that the drawing holds still while the reader compares two runs. */
  readonly isHidden: boolean;
}

const formatStepRange = ({ step, lastStep }: AffectedStep): string =>
  step === lastStep ? `Step ${step}` : `Steps ${step} to ${lastStep}`;

export function StepRow({ tracker, replacedStep, isHidden }: Props): ComponentChildren {
  const [showsAll, setShowsAll] = useState(false);
  const [edit, selected] = [tracker.edit.value, tracker.selected.value];
  if (!edit) return null;
  const { here, later, emptyNote } = edit;
  const unfolded = pickUnfolded(later, selected);
  const foldedCount = later.length - unfolded.length;
  return (
    <fieldset
      class="step-row"
      aria-label="Steps that your change affects"
      data-stale={tracker.isStale.value || undefined}
      data-hidden={isHidden || undefined}
    >
      {later.length === 0 ? (
        <p>{emptyNote}</p>
      ) : (
        <button type="button" aria-pressed={!selected} onClick={() => tracker.select(undefined)}>
          <small>Here</small> {here?.title ?? 'Your change'}
        </button>
      )}
      {(showsAll ? later : unfolded).map((entry) => (
        <button
          key={entry.step}
          type="button"
          aria-pressed={entry === selected}
          data-fails={entry.verdict && ''}
          onClick={() => tracker.select(entry.step)}
        >
          <small>{formatStepRange(entry)}</small> {entry.title}
        </button>
      ))}
      {foldedCount > 0 && (
        <button type="button" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? 'Fewer' : `${foldedCount} more`}
        </button>
      )}
      {replacedStep && later.length > 0 && (
        <small>Later steps now show this change instead of your change in step {replacedStep}.</small>
      )}
    </fieldset>
  );
}
