import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { later, type StopEvents } from '../../stop-events.ts';
import { eventsOfCommand } from '../client/commands.ts';
import type { Facts } from './facts.ts';

export function findStopEvents(run: Run, command: string, { isMisled }: Facts): StopEvents {
  const events = eventsOfCommand(run, command);
  // kubectl loads its kubeconfig and builds the Pod in the same instant.
  const loaded = ofKind(events, 'object.built')[0] ?? events[0];
  // If kubectl calls the wrong cluster, the last stop shows what the command did there.
  const called = isMisled
    ? ofKind(events, 'response.received').at(-1)
    : ofKind(events, 'connection.opened')[0];
  return { Files: loaded, Context: loaded, Cluster: loaded, Call: later(called) };
}
