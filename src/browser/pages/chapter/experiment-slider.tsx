/** An experiment's slider. If the experiment has a list of changes, they're tiles above it. */
import type { VNode } from 'preact';
import type { ChangeFate, Experiment } from '../../../explain/chapters/definitions/definition.ts';

interface Props {
  readonly experiment: Pick<Experiment, 'label' | 'max' | 'changes'>;
  readonly position: number;
  /** What became of each change in the latest run. */
  readonly fates?: readonly ChangeFate[] | undefined;
  /** The build leaves it out, which disables the slider. */
  readonly onMove?: ((position: number) => void) | undefined;
}

export const ExperimentSlider = ({
  experiment: { label, max, changes },
  position,
  fates,
  onMove,
}: Props): VNode => (
  <div class="experiment-slider" style={{ '--share': position / max }}>
    <span class="slider-label" aria-hidden="true">
      {label}
    </span>
    {changes && (
      <ol class="change-tiles" role="list" aria-label="The changes" data-break={position > 0 || undefined}>
        {changes.map(({ action, pod }, at) => (
          <li key={at} data-fate={fates?.[at]}>
            {action} <b translate={false}>{pod}</b> <small>{fates?.[at]}</small>
          </li>
        ))}
      </ol>
    )}
    <input
      type="range"
      aria-label={label}
      max={max}
      value={position}
      disabled={!onMove}
      autocomplete="off"
      onInput={({ currentTarget }) => onMove?.(currentTarget.valueAsNumber)}
    />
    <b aria-hidden="true">{position}</b>
  </div>
);
