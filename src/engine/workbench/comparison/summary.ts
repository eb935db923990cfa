/** A comparison as a table. */
import type { View } from '../../display/display.ts';
import type { Comparison } from './comparison.ts';
import { meanOf, type Series, type Side, seriesOf, shortNumber } from './figures.ts';
import { findingOf, inDays, shiftWords } from './finding.ts';
import { membersOf } from './members.ts';
import { shiftOf } from './shift.ts';

/** What makes the two sides differ. A plugin that treats all nodes alike gets no credit. */
export function ruleNameOf({ isConfigured, days }: Comparison): string {
  if (!isConfigured) return 'your plugin';
  return days.some((day) => day.with.hasPluginActed) ? 'your changes' : 'your configuration';
}

/** What `display(comparison.findings)` shows. */
export function findingsOf(comparison: Comparison): View {
  const [unfit] = membersOf(comparison, 'pending').sort((a, b) => b.with - a.with);
  const reason = unfit?.with
    ? ` With ${ruleNameOf(comparison)}, ${unfit.name} lacks a node on ${unfit.with} of ${inDays(comparison.days.length)}: ${unfit.note.replace(/ (?:no new claims to deallocate, )?preemption: .*/, '')}`
    : '';
  const [title, shift] = [findingOf(comparison), shiftOf(comparison)];
  const moved = shift && !title.includes(shiftWords(shift)) ? ` ${shiftWords(shift)}.` : '';
  return {
    ...tableOf(seriesOf(comparison)),
    title,
    caption: `Each day places the Pods from scratch, but a real scheduler never moves a running Pod.${moved}${reason}`,
  };
}

/** What `display(comparison)` shows. Saved programs print this, so it stays as it is. */
export function countsOf(comparison: Comparison): View {
  const { days } = comparison;
  const fits = (side: Side): number => days.filter((day) => day[side].figures.pending === 0).length;
  const waits = days.filter((day) => day.with.figures.waiting > 0).length;
  const count = `Every Pod fits on ${fits('with')} of ${inDays(days.length)}, and on ${fits('without')} without ${ruleNameOf(comparison)}.`;
  const caption = waits > 0 ? `${count} On ${inDays(waits)}, a Pod is still held back.` : count;
  return {
    ...tableOf(seriesOf(comparison, 'appsAtRisk')),
    caption: days.at(-1)?.with.error ? findingOf(comparison) : caption,
  };
}

function meanAndRange(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)].map(shortNumber);
  return least === most ? `${least}` : `${shortNumber(meanOf(values))} (${least}–${most})`;
}

const tableOf = (series: readonly Series[]): View & { kind: 'table' } => ({
  kind: 'table',
  columns: ['mean (range)', 'without', 'with', 'verdict'].map((title) => ({ title })),
  rows: series.map(({ name, verdict, ...sides }) => [
    { text: name },
    { text: meanAndRange(sides.without) },
    { text: meanAndRange(sides.with) },
    { text: verdict, tone: verdict === 'better' ? 'good' : verdict === 'worse' ? 'bad' : 'muted' },
  ]),
});
