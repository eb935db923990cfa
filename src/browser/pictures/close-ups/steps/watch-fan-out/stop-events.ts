import { podCreationEventsOf } from '../../../../../explain/questions/requests.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';
import { stopNames } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, { writes }: Facts): StopEvents {
  const changes = ofKind(run.events, 'etcd.put', 'etcd.deleted');
  // Several writes can share a stop, which then ends with the last of them.
  const deliveries = stopNames(writes).map((name, index) => {
    const change = changes.find(({ data }) => data.revision === writes[index]?.resourceVersion);
    return [name, change];
  });
  return {
    Open: justBefore(podCreationEventsOf(run, pod)[0]),
    ...Object.fromEntries(deliveries),
    Later: run.events.at(-1),
  };
}
