import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import type { StopEvents } from '../../stop-events.ts';
import { eventsOfCommand } from '../client/commands.ts';
import type { Facts } from './facts.ts';

export function findStopEvents(run: Run, command: string, { isMisled, isRejected }: Facts): StopEvents {
  const events = eventsOfCommand(run, command);
  // kubectl loads its kubeconfig and builds the Pod in the same instant.
  const loaded = ofKind(events, 'object.built')[0] ?? events[0];
  // If kubectl calls the wrong cluster, or is rejected, the last stop shows what came of the command.
  const called =
    isMisled || isRejected
      ? ofKind(events, 'response.received').at(-1)
      : ofKind(events, 'connection.opened')[0];
  return { Files: loaded, Context: loaded, Cluster: loaded, Call: called };
}
