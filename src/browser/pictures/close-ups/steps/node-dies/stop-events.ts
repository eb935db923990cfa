import type { Run } from '../../../../../explain/questions/run.ts';
import { lastEventBy, type StopEvents } from '../../stop-events.ts';
import { msOf } from '../pod-status/spans.ts';
import { type Facts, lastFault } from './facts.ts';

export function findStopEvents(run: Run, node: string, { snapshots }: Facts): StopEvents {
  const fault = lastFault(run, node);
  if (!fault) return {};
  return Object.fromEntries(snapshots.map(({ name, at }) => [name, lastEventBy(run, msOf(fault) + at)]));
}
