import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import type { StopEvents } from '../../stop-events.ts';
import { type Facts, groupIntoBursts, milestonesOf } from './facts.ts';
import { stops } from './stops.tsx';

const eventKinds = {
  Assume: 'pod.assumed',
  Refuse: 'cycle.failed',
  Store: 'etcd.put',
  Undo: 'cycle.failed',
} as const;

export function findStopEvents(run: Run, pod: string, facts: Facts): StopEvents {
  const [cycle] = groupIntoBursts(run).findLast(([first]) => first.pod === pod) ?? [];
  if (!cycle) return {};
  const [, ...names] = stops(facts).map(({ name }) => name);
  const milestones = milestonesOf(facts).map(({ kind, at }, index) => [
    names[index],
    ofKind(run.events, eventKinds[kind]).findLast((event) => (event.at - cycle.started.at) / 1000 === at),
  ]);
  return {
    Pods: cycle.selected ?? cycle.started,
    ...Object.fromEntries(milestones),
    Node: ofKind(cycle.events, 'kubelet.pod')[0],
  };
}
