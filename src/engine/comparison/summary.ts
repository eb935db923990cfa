/** A comparison in one sentence, and as a table. */
import type { View } from '../display/display.ts';
import type { Comparison } from './comparison.ts';
import { meanOf, type Side, seriesOf, shortNumber } from './figures.ts';

/** What makes the two sides differ. A plugin that treats all nodes alike gets no credit. */
export function ruleNameOf({ isConfigured, days }: Comparison): string {
  if (!isConfigured) return 'your plugin';
  return days.some((day) => day.with.hasPluginActed) ? 'your changes' : 'your configuration';
}

const inDays = (count: number): string => (count === 1 ? '1 day' : `${count} days`);

export function sentenceOf(comparison: Comparison): string {
  const { days } = comparison;
  const error = days.at(-1)?.with.error;
  if (error) return `A plugin failed on day ${days.length}, so the comparison stopped there.`;
  const fits = (side: Side): number => days.filter((day) => day[side].figures.pending === 0).length;
  const waits = days.filter((day) => day.with.figures.waiting > 0).length;
  const count = `Every Pod fits on ${fits('with')} of ${inDays(days.length)}, and on ${fits('without')} without ${ruleNameOf(comparison)}.`;
  return waits > 0 ? `${count} On ${inDays(waits)}, a Pod is still held back.` : count;
}

function meanAndRange(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)].map(shortNumber);
  return least === most ? `${least}` : `${shortNumber(meanOf(values))} (${least}–${most})`;
}

export const tableOf = (comparison: Comparison): View => ({
  kind: 'table',
  columns: ['mean (range)', 'without', 'with', 'verdict'].map((title) => ({ title })),
  rows: seriesOf(comparison).map(({ name, verdict, ...sides }) => [
    { text: name },
    { text: meanAndRange(sides.without) },
    { text: meanAndRange(sides.with) },
    { text: verdict, tone: verdict === 'better' ? 'good' : verdict === 'worse' ? 'bad' : 'muted' },
  ]),
  caption: sentenceOf(comparison),
});
