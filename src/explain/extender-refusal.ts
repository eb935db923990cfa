/** Which plugins `one-pod extender` can't serve. The command and the workbench both ask here, so they agree. */
import type { PluginUses } from '../engine/workbench/comparison/plugin-uses.ts';

const SERVED_POINTS = ['PreFilter', 'Filter', 'PreScore', 'Score'];

/** Whether kube-scheduler takes it. A weight of 0 means 1. */
export const isWeight = (value: unknown): value is number =>
  Number.isSafeInteger(value) && Number(value) >= 0;

export const wrongWeight = (file: string, weight: string): string =>
  `The weight in ${file} is ${weight}. It has to be a positive whole number: export const weight = 3.`;

/** Says what's wrong and what to do. It's undefined if the extender can serve these plugins. */
export function extenderRefusal(plugins: PluginUses, file: string): string | undefined {
  const mistakes = plugins.flatMap(({ name, points }) => {
    const others = points.filter((point) => !SERVED_POINTS.includes(point));
    return others.length > 0 ? `${name} uses ${new Intl.ListFormat('en').format(others)}.` : [];
  });
  if (mistakes.length > 0)
    return `${mistakes.join(' ')} This extender can only serve PreFilter, Filter, PreScore, Score and NormalizeScore. Remove the other methods, or build your plugin into kube-scheduler.`;
  if (plugins.every(({ points }) => points.every((point) => point === 'PreScore')))
    return `${file} has no plugin that filters or scores. Export one: export const plugin = { name: 'Yours', score(pod, node) { … } }.`;
  const wrong = plugins.find(({ weight }) => !isWeight(weight));
  return wrong && wrongWeight(file, `${wrong.weight}`);
}
