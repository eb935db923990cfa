/**
 * Supports an older kind of program in saved work and links, which compares schedulers by running two full
 * clusters. Converts its run into a `Comparison` with a single day (round).
 */

import { podRequests } from '@one-pod/simulator/plugin-api/scheduling/pod-requests.ts';
import { computeFigures } from '@one-pod/simulator/workbench/comparison/figures.ts';
import type { Comparison, DayOutcome, Node, Pod } from '#engine';
import { ofKind, type Run } from '../../../../../../explain/questions/run.ts';
import { readCycles } from '../../../../../../explain/questions/scheduling.ts';
import { objectsOf } from '../../../../../../explain/questions/versions.ts';
import { podsBefore } from '../cpu.ts';
import { readScoreEffect, ruledOutByReader } from '../effect.ts';

/**
 * Returns the node that a Pod got without the reader's plugin, from an annotation. Skips a controller's Pods,
 * because they all share their template's annotation.
 */
const baselineNodeOf = ({ metadata }: Pod): string | undefined =>
  metadata.ownerReferences ? undefined : metadata.annotations?.['without-your-plugin'];

export function readLegacyComparison(run: Run): Comparison | undefined {
  const stored = [...podsBefore(run, Number.POSITIVE_INFINITY)].filter(
    ([, pod]) => baselineNodeOf(pod) !== undefined,
  );
  if (stored.length === 0) return undefined;
  const nodes = objectsOf<Node>(run, 'Node');
  const pods = stored.map(([key, pod]) => ({
    key,
    app: pod.metadata.labels?.['app'] ?? pod.spec.containers[0]?.name ?? '',
    requests: Object.fromEntries(podRequests(pod)),
    isFixed: false,
  }));
  const indexes = new Map(nodes.map(({ metadata }, index) => [metadata.name, index]));
  const hasPluginActed = readCycles(run).some(
    (cycle) => ruledOutByReader(cycle).length > 0 || (readScoreEffect(cycle)?.kind ?? 'equal') !== 'equal',
  );
  const outcome = (nodeOf: (pod: Pod) => string | undefined, waiting: string[] = []): DayOutcome => {
    const places = stored.map(
      ([key, pod]) => indexes.get(nodeOf(pod)) ?? (waiting.includes(key) ? 'waiting' : 'pending'),
    );
    return { places, figures: computeFigures({ nodes, pods }, places), hasPluginActed };
  };
  const assumed = ofKind(run.events, 'pod.assumed').map(({ data }) => data.pod);
  const error = ofKind(run.events, 'cycle.failed').find(({ data }) => data.reason === 'SchedulerError')?.data
    .message;
  const day = {
    order: [...pods.keys()],
    without: outcome(baselineNodeOf),
    with: { ...outcome(({ spec }) => spec.nodeName, assumed), ...(error && { error }) },
  };
  return {
    nodes,
    pods,
    seed: 0,
    digest: '',
    isConfigured: false,
    plannedDays: 1,
    days: [day],
    repeats: true,
  };
}
