import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import type { StopEvents } from '../../stop-events.ts';
import { type Facts, findAttemptEvents, findBurst, milestonesOf } from './facts.ts';
import { stops } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, facts: Facts): StopEvents {
  const burst = findBurst(run, pod);
  if (!burst) return {};
  const [first] = burst;
  const attempts = burst.map((cycle) => {
    const { assumed, stored } = findAttemptEvents(run, cycle);
    return { Assume: assumed, Refuse: cycle.failed, Store: stored, Undo: cycle.failed };
  });
  const [, ...names] = stops(facts).map(({ name }) => name);
  const milestones = milestonesOf(facts).map(({ kind, attempt }, index) => [
    names[index],
    attempts[facts.attempts.indexOf(attempt)]?.[kind],
  ]);
  return {
    Choose: first.selected ?? first.started,
    ...Object.fromEntries(milestones),
    Node: ofKind(first.events, 'kubelet.pod')[0],
  };
}
