import type { Pod } from '#engine';
import { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { podCreationEventsOf, requestBehind } from '../../../../../explain/questions/requests.ts';
import { aboutPod, isCreation, ofKind, ofRequest, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';

export function findStopEvents(run: Run, pod: string): StopEvents {
  const untilDeletion = truncateAtDeletion(run, pod);
  const stored = writesOf(run, pod).findLast(isCreation);
  const request = stored ? ofRequest(run, requestBehind(run, stored) ?? 0) : podCreationEventsOf(run, pod);
  const writes = writesOf(untilDeletion, pod).filter(({ id }) => id >= (stored?.id ?? 0));
  const bound = writes.find(({ data }) => (data.value as Pod).spec.nodeName);
  const containers = (stored?.data.value as Pod | undefined)?.spec.containers.map(({ name }) => name) ?? [];
  const started = ofKind(aboutPod(run, pod), 'container.state').find(
    ({ id, data }) =>
      id > (stored?.id ?? 0) && data.state === 'running' && containers.includes(data.container),
  );
  const end = untilDeletion.events.at(-1);
  return {
    Start: justBefore(request[0]),
    Record: stored,
    Answer: request.at(-1),
    // A Pod that names its own node is bound from the start.
    Scheduler: bound === stored ? undefined : (bound ?? end),
    Kubelet: started,
    Status: end,
    Deleted: run.events.at(-1),
  };
}
