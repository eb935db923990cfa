import { requestBehind } from '../../../../../explain/questions/requests.ts';
import { ofKind, ofRequest, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import { changedIn, type Facts, turnsOf } from './facts.ts';
import { findResponse } from './turn.ts';

export function findStopEvents(run: Run, title: string, facts: Facts): StopEvents {
  const turn = turnsOf(run).findLast((each) => each.title === title);
  if (!turn) return {};
  const read = justBefore(turn.writes[0]) ?? turn.start;
  const before = run.events.slice(0, read.id);
  const changes = ofKind(before, 'etcd.put', 'etcd.deleted').filter(({ data }) =>
    changedIn(facts).some(({ name }) => data.key.endsWith(`/${name}`)),
  );
  // Changes pile up while a controller is stopped. Otherwise, the latest one has woken the controller.
  const pause = turn.wasStopped && ofKind(before, 'fault.began').at(-1);
  const firstChange = pause
    ? changes.find(({ id }) => id > pause.id)
    : changes.findLast(({ id }) => id < turn.start.id);
  const [request] = firstChange ? ofRequest(run, requestBehind(run, firstChange) ?? 0) : [];
  const written = turn.writes.flatMap((write) => findResponse(run, write) ?? []).at(-1);
  return {
    Start: justBefore(request ?? turn.start),
    Change: changes.at(-1),
    Watch: read,
    Count: read,
    Read: read,
    Write: written,
    Retry: written,
    Again: facts.next?.call ? { id: facts.next.call } : written,
  };
}
