/**
 * A panel that lists a scheduler comparison's metrics, or breaks one down by Pod, app or node. It's HTML
 * instead of SVG, so that text wraps and rows scroll.
 */

import { formatShortNumber, meanOf } from '@one-pod/simulator/workbench/comparison/figures.ts';
import {
  formatMetricNumber,
  formatMetricValue,
  metricOf,
} from '@one-pod/simulator/workbench/comparison/metrics.ts';
import type { ComponentChildren, RenderableProps } from 'preact';
import { useContext, useLayoutEffect, useRef } from 'preact/hooks';
import { formatCount } from '../../../../../../explain/wording/format-count.ts';
import { VIEW_SEPARATOR } from '../../../close-up.ts';
import { PickContext } from '../../../kit/openable.tsx';
import { DayBars } from './day-bars.tsx';
import { type DayFacts, encodeDayView, type OpenFigure } from './facts.ts';
import { compareCustomFirst } from './figure-layout.ts';
import { describeVerdict } from './figure-rows.tsx';
import type { LabelCounts } from './labels.ts';

interface PanelProps {
  readonly day: DayFacts;
  /**
   * Handles Back and Escape. The default returns to the drawing, and focuses the button that opened the
   * panel.
   */
  readonly onClose?: () => void;
}

/** Renders the panel, with `children` after its title. */
export function FigurePanel({ day, onClose, children }: RenderableProps<PanelProps>): ComponentChildren {
  const { open, unfolded = [] } = day;
  const pick = useContext(PickContext);
  const back = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => back.current?.focus({ preventScroll: true }), []);
  const returnToDrawing = (): void => {
    const stage = back.current?.closest('.close-up-stage');
    const view = encodeDayView(day.number, day.resource, open?.index ?? 'all');
    pick?.(VIEW_SEPARATOR + encodeDayView(day.number, day.resource));
    const buttons = [...(stage?.querySelectorAll<SVGElement>('[data-view]') ?? [])];
    requestAnimationFrame(() =>
      buttons.find(({ dataset }) => dataset['view'] === view)?.focus({ preventScroll: true }),
    );
  };
  const close = onClose ?? returnToDrawing;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape comes from the button inside.
    <div class="close-up-panel figures" onKeyDown={({ key }) => key === 'Escape' && close()}>
      <div class="close-up-back">
        <button ref={back} type="button" class="tool" onClick={close}>
          <span aria-hidden="true">←</span> Back
        </button>
        <b>{open?.name ?? 'All metrics'}</b>
        {children}
      </div>
      <div class="figure-columns">
        <span>{!open && 'The average, and each day'}</span>
        <span>Default scheduler</span>
        <span>With {day.ruleName}</span>
      </div>
      {open && <Members day={day} open={open} />}
      {unfolded.toSorted(compareCustomFirst).map((each) => (
        <Figure key={each.index} day={day} open={each} />
      ))}
      {day.averageLabels?.map((counts) => (
        <Label key={counts.label} {...counts} />
      ))}
    </div>
  );
}

interface Props {
  readonly day: DayFacts;
  readonly open: OpenFigure;
}

function Figure({ day, open }: Props): ComponentChildren {
  const row = day.series[open.index];
  if (!row) return null;
  const [tone, verdictText] = describeVerdict(row);
  return (
    <details class="figure-row">
      <summary>
        <span>
          <b>{row.name}</b> <small data-tone={tone}>{verdictText}</small>
        </span>
        {(['without', 'with'] as const).map((side) => (
          <span key={side}>
            {formatMetricValue(row, meanOf(row[side]))}
            {metricOf(row).unit === 'dollars' && ' a day'}
            <DayBars row={row} side={side} days={day.plannedDays} />
          </span>
        ))}
      </summary>
      <Members day={day} open={open} />
    </details>
  );
}

function Label({ label, values }: LabelCounts): ComponentChildren {
  return (
    <details class="figure-row">
      <summary>
        <span class="whole-row">
          <b>Each app’s Pods by {label}</b>
        </span>
      </summary>
      {values.map(({ name, nodes, apps }) => (
        <div key={name}>
          <p>
            {name} ({formatCount(nodes, 'node')}), on an average day:{apps.length === 0 && ' no Pods'}
          </p>
          {apps.map((each) => (
            <div key={each.app} class="figure-member">
              <span translate={false}>{each.app}</span>
              <span>{formatShortNumber(each.without)}</span>
              <span>{formatShortNumber(each.with)}</span>
            </div>
          ))}
        </div>
      ))}
    </details>
  );
}

function Members({ day, open }: Props): ComponentChildren {
  const [rows, none] = metricOf(open).listing;
  return (
    <>
      <p>{open.members.length > 0 ? `${rows}:` : none}</p>
      {open.members.map((member) => (
        <div key={member.name} class="figure-member">
          <span translate={false}>{member.name}</span>
          <span>{formatMetricNumber(open, member.without)}</span>
          <span>{formatMetricNumber(open, member.with)}</span>
          {member.note && (
            <span class="reason" translate={false}>
              {member.note}
            </span>
          )}
        </div>
      ))}
    </>
  );
}
