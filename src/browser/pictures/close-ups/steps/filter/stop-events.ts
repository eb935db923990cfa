import type { Run } from '../../../../../explain/questions/run.ts';
import { decidingCycleOf } from '../../../../../explain/questions/scheduling.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { lastEventBy, type StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';
import { shortNameOf } from './stops.tsx';

/** The time that the scheduler gets to store why a Pod has no node, so that `kubectl describe` shows it. */
const REPORT_MS = 20;

export function findStopEvents(run: Run, pod: string, { plugins, unscheduled }: Facts): StopEvents {
  if (unscheduled) {
    const [stored] = writesOf(run, pod);
    return { Nodes: stored, Result: stored };
  }
  const { started, filtered, selected, failed } = decidingCycleOf(run, pod) ?? {};
  return {
    Nodes: started,
    ...Object.fromEntries(plugins.map((plugin) => [shortNameOf(plugin), filtered])),
    Error: failed,
    Result: failed && !selected ? lastEventBy(run, failed.at / 1000 + REPORT_MS) : filtered,
  };
}
