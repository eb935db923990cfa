import type { Run } from '../../../../../explain/questions/run.ts';
import { lastEventBy, type StopEvents } from '../../stop-events.ts';
import { groupVersionsByAuthor } from './authors.ts';
import type { Facts } from './facts.ts';
import { reportStops } from './stops.tsx';

export function findStopEvents(run: Run, _pod: string, facts: Facts): StopEvents {
  const reports = reportStops(facts).map(({ name, beats }) => [
    name,
    lastEventBy(run, beats.at(-1)?.at ?? 0),
  ]);
  const turns = groupVersionsByAuthor(facts).map(({ stop, versions }) => [
    stop,
    lastEventBy(run, versions.at(-1)?.at ?? 0),
  ]);
  return Object.fromEntries([...reports, ...turns]);
}
