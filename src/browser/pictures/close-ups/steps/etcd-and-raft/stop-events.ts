import { podCreationEventsOf, requestBehind } from '../../../../../explain/questions/requests.ts';
import { ofKind, ofRequest, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { justBefore, later, type StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';
import { stops } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, facts: Facts): StopEvents {
  const put =
    facts.storedAt === undefined ? undefined : writesOf(run, pod).findLast(({ data }) => data.version === 1);
  const request = put ? ofRequest(run, requestBehind(run, put) ?? 0) : podCreationEventsOf(run, pod);
  const [response] = ofKind(request, 'response.sent');
  const admitted = request.findLast(
    ({ id }) => id < Math.min(put?.id ?? run.events.length, response?.id ?? run.events.length),
  );
  // The stops' times count from the API server's first call to etcd.
  const zero = put
    ? put.at - (facts.storedAt ?? 0)
    : ((response ?? admitted)?.at ?? 0) - (facts.answer?.at ?? 0);
  // The copy that completes a majority may be saved in the same instant in which the Pod counts as stored.
  const unstored = run.events.slice(0, justBefore(put)?.id);
  const copies = stops(facts).map(({ name, at }) => {
    const events = put && zero + at > put.at ? run.events : unstored;
    return [name, events.findLast((event) => event.at <= zero + at)];
  });
  const end = later(run.events.at(-1));
  return { ...Object.fromEntries(copies), Majority: put, Answer: response, Later: end, Lost: end };
}
