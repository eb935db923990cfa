/** A busy day's drawing: the cluster without the reader's plugin and with it, and three figures under both. */
import type { ComponentChildren } from 'preact';
import { type DrawingProps, HEIGHT, WIDE } from '../../../close-up.ts';
import { OpenHint } from '../../../kit/openable.tsx';
import { At, slot } from '../../../kit/place.tsx';
import { Text } from '../../../kit/text.tsx';
import { Box, Reason } from '../../../kit/things.tsx';
import { ClusterSide, PodBlock } from './cluster-side.tsx';
import { appsOf, type Day, figuresOf } from './facts.ts';

const MARGIN = 5;
const LEGEND = 14;
const FIRST_FIGURE = 279;
const FIGURE_HEIGHT = 23;

export function DayDrawing({ facts: day, progress, width }: DrawingProps<Day>): ComponentChildren {
  const apps = appsOf(day);
  const half = (width - 3 * MARGIN) / 2;
  const legendWidth = Math.min(width - 100, 56 * apps.length);
  const error = day.pods.find((pod) => pod.error)?.error;
  return (
    <>
      {apps.map((app, index) => (
        <At key={app} spot={[slot(index - 0.5, apps.length, 20, 20 + legendWidth), LEGEND]}>
          <PodBlock color={index} width={12} height={12} />
          <Text x={10} anchor="start" width={legendWidth / apps.length - 18} isCode>
            {app}
          </Text>
        </At>
      ))}
      <OpenHint>
        <Text x={width - 14} y={LEGEND} anchor="end" tone="reader">
          {width === WIDE ? 'Click a Pod ↓' : 'Tap a Pod ↓'}
        </Text>
      </OpenHint>
      {(['without', 'with'] as const).map((side, index) => (
        <At key={side} spot={[MARGIN + index * (half + MARGIN), 0]}>
          <ClusterSide day={day} side={side} width={half} arrived={progress('Pods')} />
        </At>
      ))}
      {error ? (
        <At spot={[width / 2, HEIGHT - MARGIN]} opacity={progress('Totals')}>
          <Reason width={width - 2 * MARGIN}>{error}</Reason>
        </At>
      ) : (
        <FigureRows day={day} width={width} shown={progress('Totals')} />
      )}
    </>
  );
}

function FigureRows({ day, width, shown }: { day: Day; width: number; shown: number }): ComponentChildren {
  const sides = [figuresOf(day, 'without'), figuresOf(day, 'with')];
  const apps = appsOf(day).length;
  const rows = [
    { label: 'nodes in use', values: sides.map(({ emptyNodes }) => day.nodes.length - emptyNodes.length) },
    { label: 'Pods that didn’t fit', values: sides.map(({ pending }) => pending.length) },
    {
      label: 'apps survive losing a zone',
      values: sides.map(({ atRisk }) => apps - atRisk.length),
      outOf: apps,
    },
  ];
  const offset = Math.max(width / 4, 126);
  return rows.map(({ label, values: [before = 0, now = 0], outOf }, row) => {
    const isBetter = outOf ? now > before : now < before;
    const tone = now === before ? 'quiet' : isBetter ? 'good' : 'bad';
    const unit = outOf ? `/${outOf}` : '';
    return (
      <At key={label} spot={[width / 2, FIRST_FIGURE + row * FIGURE_HEIGHT]}>
        <Text color="var(--ink)">{label}</Text>
        <At opacity={shown}>
          <Text x={-offset} size={17} tone="quiet" isBold>
            {before + unit}
          </Text>
          <At spot={[offset, 0]}>
            {now !== before && <Box tone={tone} width={48} height={20} stroke="var(--solid)" />}
            <Text size={17} tone={tone} isBold>
              {now + unit}
            </Text>
          </At>
        </At>
      </At>
    );
  });
}
