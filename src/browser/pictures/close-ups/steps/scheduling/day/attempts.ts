/**
 * Converts one day (round) of a scheduler comparison into a `Run`, which the Filter and Score close-ups can
 * draw.
 */

import type { AttemptEvent } from '@one-pod/simulator/workbench/comparison/trace-events.ts';
import type { Comparison, TraceEvent, UntracedWrite } from '#engine';
import { nameOf, ofKind, PODS, type Run } from '../../../../../../explain/questions/run.ts';

export const attemptsOf = (run: Run, day: number): string | undefined =>
  ofKind(run.events, 'comparison.day')[day - 1]?.data.attempts;

export function buildDayRun({ nodes, pods, days }: Comparison, attempts = '[]'): Run {
  const events = (JSON.parse(attempts) as AttemptEvent[]).map(
    (event, index) =>
      ({
        id: index + 1,
        at: 0,
        actor: 'kube-scheduler',
        step: 14,
        basis: 'modelled',
        source: '',
        ...event,
      }) as TraceEvent,
  );
  const write = (after: number, key: string, value: object): UntracedWrite => ({
    after,
    kv: { key, value, createRevision: 1, modRevision: 1, version: 1 },
  });
  const byKey = new Map(pods.map((pod) => [pod.key, pod]));
  const writePod = (after: number, key: string, nodeName?: string): UntracedWrite => {
    const { requests = {}, nodeSelector } = byKey.get(key) ?? {};
    const quantities = Object.entries(requests).map(([name, amount]) => [
      name,
      name === 'cpu' ? `${amount}m` : `${amount}`,
    ]);
    const containers = [{ resources: { requests: Object.fromEntries(quantities) } }];
    const metadata = { name: nameOf(key), namespace: key.split('/')[0] };
    return write(after, PODS + key, {
      kind: 'Pod',
      metadata,
      spec: { containers, nodeName, nodeSelector },
      status: {},
    });
  };
  const fixedOn = (index: number): string | undefined =>
    nodes[Number(days[0]?.without.places[index])]?.metadata.name;
  const untraced = [
    ...nodes.map((node) => write(0, `/registry/minions/${node.metadata.name}`, node)),
    ...pods.flatMap(({ key, isFixed }, index) => (isFixed ? writePod(0, key, fixedOn(index)) : [])),
    ...ofKind(events, 'cycle.started', 'pod.assumed').map(({ id, data }) =>
      writePod(id - 1, data.pod, 'node' in data ? data.node : undefined),
    ),
  ];
  return { events, untraced };
}
