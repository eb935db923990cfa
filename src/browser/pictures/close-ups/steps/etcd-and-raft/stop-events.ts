import { podCreationEventsOf, requestBehind } from '../../../../../explain/questions/requests.ts';
import { isCreation, ofKind, ofRequest, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';
import { stops } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, facts: Facts): StopEvents {
  const put = facts.storedAt === undefined ? undefined : writesOf(run, pod).findLast(isCreation);
  const request = put ? ofRequest(run, requestBehind(run, put) ?? 0) : podCreationEventsOf(run, pod);
  const [response] = ofKind(request, 'response.sent');
  const admitted = request.findLast(
    ({ id }) => id < Math.min(put?.id ?? run.events.length, response?.id ?? run.events.length),
  );
  // The stops' times count from the API server's first call to etcd.
  const firstCallAt = put
    ? put.at - (facts.storedAt ?? 0)
    : ((response ?? admitted)?.at ?? 0) - (facts.answer?.at ?? 0);
  // The etcd member that completes the majority may save the Pod at the same timestamp as `put`. Stops up to
  // that time must still show the Pod as not stored.
  const eventsBeforePut = run.events.slice(0, justBefore(put)?.id);
  const copies = stops(facts).map(({ name, at }) => {
    const events = put && firstCallAt + at > put.at ? run.events : eventsBeforePut;
    return [name, events.findLast((event) => event.at <= firstCallAt + at)];
  });
  const end = run.events.at(-1);
  return { ...Object.fromEntries(copies), Majority: put, Answer: response, Later: end, Lost: end };
}
