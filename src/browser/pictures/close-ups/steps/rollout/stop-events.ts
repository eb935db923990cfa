import type { Run } from '../../../../../explain/questions/run.ts';
import { lastEventBy, type StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';
import { stops } from './stops.tsx';

export const findStopEvents = (run: Run, _service: string, facts: Facts): StopEvents =>
  Object.fromEntries(stops(facts).map(({ name, at }) => [name, lastEventBy(run, facts.zero + at)]));
