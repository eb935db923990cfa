/**
 * Calls the reader's custom metrics (the `figures` option) with the nodes at the end of a comparison's day.
 */
import { NodeInfo, podInfoOf } from '../../plugin-api/scheduling/node-info.ts';
import { explainNaN } from '../../scheduler/isolation/explain-nan.ts';
import { host } from '../../sim/host.ts';
import type { ComparisonOptions, DayOutcome } from './comparison.ts';
import type { Workload } from './workload.ts';

export type CustomMetrics = NonNullable<ComparisonOptions['figures']>;

export function measureCustomMetrics(
  figures: CustomMetrics,
  workload: Workload,
  { places }: Pick<DayOutcome, 'places'>,
): Record<string, number> {
  const entries = Object.entries(figures).map(([name, figure]) => {
    const nodes = workload.nodes.map((node) => new NodeInfo(node));
    for (const [index, pod] of workload.pods.entries()) {
      const node = nodes[Number(places[index])];
      node?.addPod({ ...podInfoOf(pod), pod: { ...pod, spec: { ...pod.spec, nodeName: node.name } } });
    }
    host.entering(name);
    const value = figure(nodes);
    if (!Number.isFinite(value)) {
      const error = new TypeError(
        `The metric "${name}" returned ${String(value)}, but it has to return a number.`,
      );
      const hint = typeof value === 'number' && explainNaN({ nodes }, (inputs) => figure(inputs.nodes));
      throw Object.assign(error, hint && { hint });
    }
    return [name, value];
  });
  return Object.fromEntries(entries);
}
