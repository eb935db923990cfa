/** Shows the night's four outcomes, and plays the selected event in the rehearsal's picture. */
import type { ReadonlySignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { Cell } from '../../../browser/widgets/cell/cell.ts';
import type { EventName, WorkloadReport } from '../core/report.ts';
import { type BadgeProps, EventRows } from '../page/event-rows.tsx';
import { EventAnimation } from '../page/screen.tsx';
import type { Night } from './play.ts';

export interface NightProps {
  readonly cell: Cell;
  readonly night: ReadonlySignal<Night | undefined>;
  readonly event: ReadonlySignal<EventName>;
}

/** Unlike the rehearsal, the night has no minor findings: an event goes well, or it doesn't. */
const chooseBadge = ({ results }: WorkloadReport, event: EventName): BadgeProps =>
  results.some((each) => each.event === event && each.ending === 'ok')
    ? { tone: 'good', mark: 'tick' }
    : { tone: 'bad', mark: 'cross' };

export function Outcomes({ cell, night, event, pick }: NightProps & { pick(event: EventName): void }): VNode {
  const { workload } = night.value ?? {};
  const shots = workload?.results.find((each) => each.event === event.value)?.shots ?? [];
  const isRunning = cell.runs.isBusy.value;
  return (
    <div data-outdated={!cell.state.current.value || undefined}>
      <EventRows {...{ workload, isRunning, pick, chooseBadge }} picked={event.value} />
      <section class="screen" aria-label="The event, played">
        <EventAnimation
          key={`${cell.state.result.value?.run} ${event.value}`}
          shots={shots}
          service={workload?.service}
        />
      </section>
    </div>
  );
}
