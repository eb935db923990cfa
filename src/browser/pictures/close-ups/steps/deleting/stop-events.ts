import { aboutPod, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, lastEventBy, type StopEvent, type StopEvents } from '../../stop-events.ts';
import { msOf } from '../pod-status/spans.ts';
import { type Facts, findDeletionWrite } from './facts.ts';

export function findStopEvents(run: Run, pod: string, facts: Facts): StopEvents {
  const { stop, killedAt, exit, goneAt, endAt } = facts;
  const mark = findDeletionWrite(run, pod);
  if (!mark) return {};
  const after = (millis: number): StopEvent | undefined => lastEventBy(run, msOf(mark) + millis);
  const signal = ofKind(aboutPod(run, pod), 'container.signaled').find(
    (event) => msOf(event) - msOf(mark) === stop?.at,
  );
  const exited = exit && after(exit.at);
  const request = ofKind(run.events.slice(0, mark.id), 'request.sent').findLast(({ data }) =>
    data.path.includes(`/pods/${facts.pod}`),
  );
  return {
    Pod: justBefore(request ?? mark),
    Delete: mark,
    Kubelet: justBefore(signal),
    Signal: signal,
    Wait: stop && after(exit ? (killedAt ?? exit.at) - 1 : endAt),
    Exit: exited,
    Kill: exited,
    // A forced deletion removes the Pod before its process has ended.
    Remove: after(goneAt !== undefined && exit ? Math.max(goneAt, exit.at) : endAt),
  };
}
