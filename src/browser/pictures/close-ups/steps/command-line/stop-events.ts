import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import { eventsOfCommand } from '../client/commands.ts';

export function findStopEvents(run: Run, command: string): StopEvents {
  const events = eventsOfCommand(run, command);
  const [built] = ofKind(events, 'object.built');
  const sent = ofKind(events, 'request.sent').find(({ data }) => data.method === 'POST');
  return {
    Typed: justBefore(built),
    Template: justBefore(built),
    Name: built,
    Image: built,
    Flags: built,
    Send: sent,
  };
}
