/**
 * Lists, below a scheduler comparison's charts, where each app's Pods ran, grouped by the node labels that
 * the reader's plugin reads. Long lists are cut short, and the "All metrics" panel has the rest.
 */

import { formatList } from '@one-pod/simulator/display/listed.ts';
import type { Side } from '@one-pod/simulator/workbench/comparison/figures.ts';
import type { VNode } from 'preact';
import type { DayFacts } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import type { LabelValue } from '../../../pictures/close-ups/steps/scheduling/day/labels.ts';

const LABELS_MAX = 2;
const VALUES_MAX = 6;
const APPS_MAX = 5;

export function ByLabel({ day }: { readonly day: DayFacts }): VNode {
  const sides: Side[] = day.outcome === 'unmoved' ? ['without'] : ['without', 'with'];
  return (
    <>
      {day.labels.slice(0, LABELS_MAX).map(({ label, values }) => (
        <div key={label} class="day-labels">
          <p>
            Pods by their node’s <code>{label}</code>
            {values.length > VALUES_MAX && ` (“All metrics” has all ${values.length} values)`}
          </p>
          {sides.map((side) => (
            <ul key={side} aria-label={side === 'with' ? `With ${day.ruleName}` : 'Default scheduler'}>
              {values.slice(0, VALUES_MAX).map((value) => (
                <li key={value.name}>
                  <b translate={false}>{value.name}:</b> {formatPodCounts(value, side)}
                </li>
              ))}
            </ul>
          ))}
        </div>
      ))}
    </>
  );
}

/** Formats the Pod counts for one label value, such as "10 web and 3 db". */
function formatPodCounts({ apps }: LabelValue, side: Side): string {
  const present = apps.filter((app) => app[side] > 0).sort((a, b) => b[side] - a[side]);
  const others = present.splice(present.length > APPS_MAX ? APPS_MAX - 1 : APPS_MAX);
  const counts = present.map((each) => `${each[side]}\u00a0${each.app}`);
  if (others.length > 0) counts.push(`${others.reduce((sum, app) => sum + app[side], 0)} of other apps`);
  return formatList(counts) || 'no Pods';
}
