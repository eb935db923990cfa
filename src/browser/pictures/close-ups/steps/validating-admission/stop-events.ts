import { podCreationEventsOf } from '../../../../../explain/questions/requests.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { endOfGate, type StopEvents } from '../../stop-events.ts';
import { type Facts, isClosed } from './facts.ts';
import { EARLIER_STOP, stopOf } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, { gates }: Facts): StopEvents {
  const request = podCreationEventsOf(run, pod);
  const validated = endOfGate(request, 'validation');
  const decided = endOfGate(request, 'policy');
  const results = ofKind(request, 'admission.validated');
  const checks = gates.map((gate) => [
    stopOf(gate),
    results.findLast(({ data }) => (data.hook ?? data.plugin) === gate.name),
  ]);
  const closed = gates.find(isClosed);
  return {
    Start: validated,
    [EARLIER_STOP]: validated,
    ...Object.fromEntries(checks),
    ...(closed && { [stopOf(closed)]: decided }),
    End: decided,
  };
}
