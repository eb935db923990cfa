import type { Run } from '../../../../../explain/questions/run.ts';
import { endOfGate, type StopEvents } from '../../stop-events.ts';
import { indexRequestsByLabel } from '../gate/requests.ts';
import { labelOf } from './facts.ts';

export function findStopEvents(run: Run, subject: string): StopEvents {
  const { received, events = [] } = indexRequestsByLabel(run, labelOf).get(subject) ?? {};
  const decided = endOfGate(events, 'authentication');
  return { Sent: received, Signature: received, Token: received, Name: decided, Answer: decided };
}
