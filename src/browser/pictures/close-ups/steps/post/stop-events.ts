import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, later, type StopEvents } from '../../stop-events.ts';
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
    Reply: later(replies.at(-1)),
    Again: later(ofKind(second, 'request.sent').at(-1)),
    Done: later(ofKind(second, 'response.received').at(-1)),
  };
}
