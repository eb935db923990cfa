import type { VNode } from 'preact';

export interface SideSwitchProps {
  /** Replaces “Edited”. */
  readonly label?: string;
  /** Replaces “Original”. */
  readonly otherLabel?: string;
  readonly showsEdited: boolean;
  choose(showsEdited: boolean): void;
}

/** The switch "Edited | Original", which chooses between the reader's run and the book's. */
export const SideSwitch = ({
  label = 'Edited',
  otherLabel = 'Original',
  showsEdited,
  choose,
}: SideSwitchProps): VNode => (
  <fieldset class="sides" aria-label="Which run">
    <button type="button" aria-pressed={showsEdited} onClick={() => choose(true)}>
      {label}
    </button>
    <button type="button" aria-pressed={!showsEdited} onClick={() => choose(false)}>
      {otherLabel}
    </button>
  </fieldset>
);
