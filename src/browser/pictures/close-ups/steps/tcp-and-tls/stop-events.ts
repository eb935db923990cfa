import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import { eventsOfCommand } from '../client/commands.ts';
import type { Facts } from './facts.ts';

export function findStopEvents(run: Run, command: string, { peer }: Facts): StopEvents {
  const events = eventsOfCommand(run, command);
  // The trace has a single event for the whole handshake.
  const handshake = ofKind(events, 'connection.opened', 'handshake.failed')[0] ?? events.at(-1);
  return {
    Call: justBefore(handshake),
    Error: handshake,
    Certificate: handshake,
    Skip: handshake,
    Dates: handshake,
    Address: handshake,
    Signer: handshake,
    Send: peer === 'server' ? handshake : ofKind(events, 'request.sent').at(-1),
    Relay: ofKind(events, 'response.received').at(-1),
  };
}
