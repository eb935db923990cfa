/** Saved work and links can have a program that runs its day on two whole clusters. This reads it as a comparison of one day. */
import type { Comparison, DayOutcome, Node, Pod } from '#engine';
import { podRequests } from '../../../../../../engine/plugin-api/scheduling/pod-requests.ts';
import { figuresOf } from '../../../../../../engine/workbench/comparison/figures.ts';
import { ofKind, type Run } from '../../../../../../explain/questions/run.ts';
import { cyclesOf } from '../../../../../../explain/questions/scheduling.ts';
import { objectsOf } from '../../../../../../explain/questions/versions.ts';
import { podsBefore } from '../cpu.ts';
import { ruledOutByReader, scoreEffectOf } from '../effect.ts';

/** A template's annotation is the same for all of its Pods, so it can't say where each one went. */
const firstNodeOf = ({ metadata }: Pod): string | undefined =>
  metadata.ownerReferences ? undefined : metadata.annotations?.['without-your-plugin'];

export function olderDayOf(run: Run): Comparison | undefined {
  const stored = [...podsBefore(run, Number.POSITIVE_INFINITY)].filter(
    ([, pod]) => firstNodeOf(pod) !== undefined,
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
  const hasPluginActed = cyclesOf(run).some(
    (cycle) => ruledOutByReader(cycle).length > 0 || (scoreEffectOf(cycle)?.kind ?? 'equal') !== 'equal',
  );
  const outcome = (nodeOf: (pod: Pod) => string | undefined, waiting: string[] = []): DayOutcome => {
    const places = stored.map(
      ([key, pod]) => indexes.get(nodeOf(pod)) ?? (waiting.includes(key) ? 'waiting' : 'pending'),
    );
    return { places, figures: figuresOf({ nodes, pods }, places), hasPluginActed };
  };
  const assumed = ofKind(run.events, 'pod.assumed').map(({ data }) => data.pod);
  const error = ofKind(run.events, 'cycle.failed').find(({ data }) => data.reason === 'SchedulerError')?.data
    .message;
  const day = {
    order: [...pods.keys()],
    without: outcome(firstNodeOf),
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
