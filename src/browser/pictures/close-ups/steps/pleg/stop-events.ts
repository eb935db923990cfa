import type { Run } from '../../../../../explain/questions/run.ts';
import { lastEventBy, type StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';
import { stops } from './stops.tsx';

export function findStopEvents(run: Run, _pod: string, facts: Facts): StopEvents {
  return Object.fromEntries(
    stops(facts).map(({ name, beats }) => [name, lastEventBy(run, beats.at(-1)?.at ?? 0)]),
  );
}
