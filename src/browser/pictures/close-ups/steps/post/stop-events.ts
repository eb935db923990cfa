import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import { DISCOVERY_PATH, findDrawnCommands } from './facts.ts';

export function findStopEvents(run: Run, command: string): StopEvents {
  const [first = [], second = []] = findDrawnCommands(run, command).map(({ events }) => events);
  const sent = ofKind(first, 'request.sent');
  const replies = ofKind(first, 'response.received');
  const discovery = sent.findLast(({ data }) => DISCOVERY_PATH.test(data.path));
  return {
    Start: justBefore(sent[0]),
    Discovery: discovery,
    Cache: replies.find(({ data }) => data.request === discovery?.data.request),
    Request: sent.at(-1),
    Reply: replies.at(-1),
    Again: ofKind(second, 'request.sent').at(-1),
    Done: ofKind(second, 'response.received').at(-1),
  };
}
