import type { VNode } from 'preact';
import type { Experiment } from '../../../explain/chapters/definitions/definition.ts';

interface Props {
  readonly experiment: Pick<Experiment, 'label' | 'max'>;
  readonly position: number;
  /** The build leaves it out, which disables the slider. */
  readonly onMove?: ((position: number) => void) | undefined;
}

export const ExperimentSlider = ({ experiment: { label, max }, position, onMove }: Props): VNode => (
  <label class="experiment-slider" style={{ '--share': position / max }}>
    <span>{label}</span>
    <input
      type="range"
      max={max}
      value={position}
      disabled={!onMove}
      autocomplete="off"
      onInput={({ currentTarget }) => onMove?.(currentTarget.valueAsNumber)}
    />
    <b aria-hidden="true">{position}</b>
  </label>
);
