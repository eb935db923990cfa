import type { Run } from '../../../../../explain/questions/run.ts';
import { decidingCycleOf } from '../../../../../explain/questions/scheduling.ts';
import type { StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';
import { stopNameOf } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, { plugins }: Facts): StopEvents {
  const { started, filtered, scored, selected, failed } = decidingCycleOf(run, pod) ?? {};
  return {
    Nodes: filtered ?? started,
    ...Object.fromEntries(plugins.map((plugin) => [stopNameOf(plugin), scored])),
    Winner: selected,
    Error: failed,
  };
}
