/**
 * Checks whether `one-pod extender` can serve a file's scheduler plugins. Shared by that command and the
 * workbench, so that they agree.
 */

import { formatList } from '@one-pod/simulator/display/listed.ts';
import type { PluginUses } from '@one-pod/simulator/workbench/comparison/plugin-uses.ts';

const SERVED_POINTS = ['PreFilter', 'Filter', 'PreScore', 'Score'];

/** Whether kube-scheduler accepts a value as a plugin's weight. It treats 0 as 1. */
export const isWeight = (value: unknown): value is number =>
  Number.isSafeInteger(value) && Number(value) >= 0;

export const describeInvalidWeight = (file: string, weight: string): string =>
  `The weight in ${file} is ${weight}. It has to be a positive whole number: export const weight = 3.`;

/** Explains why the extender can't serve the plugins, and how to fix that. Returns undefined if it can. */
export function describeExtenderRefusal(plugins: PluginUses, file: string): string | undefined {
  const mistakes = plugins.flatMap(({ name, points }) => {
    const others = points.filter((point) => !SERVED_POINTS.includes(point));
    return others.length > 0 ? `${name} uses ${formatList(others, 'and', Infinity)}.` : [];
  });
  if (mistakes.length > 0)
    return `${mistakes.join(' ')} This extender can only serve PreFilter, Filter, PreScore, Score and NormalizeScore. Remove the other methods, or build your plugin into kube-scheduler.`;
  if (plugins.every(({ points }) => points.every((point) => point === 'PreScore')))
    return `${file} has no plugin that filters or scores. Export one: export const plugin = { name: 'Yours', score(pod, node) { … } }.`;
  const wrong = plugins.find(({ weight }) => !isWeight(weight));
  return wrong && describeInvalidWeight(file, `${wrong.weight}`);
}
