import { containersOf } from '../../../../../explain/questions/containers.ts';
import { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import type { StopEvents } from '../../stop-events.ts';
import { type Facts, proofs, stages } from './facts.ts';
import { stopNames } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, { container }: Facts): StopEvents {
  const { events } = truncateAtDeletion(run, pod);
  const containers = containersOf(run, pod, container).map(({ data }) => data.id);
  const id = ofKind(events, 'runc.answered').findLast(
    ({ data }) => data.operation === 'create' && containers.includes(data.container),
  )?.data.container;
  const calls = ofKind(events, 'runc.called', 'runc.syscall', 'runc.answered').filter(
    ({ data }) => data.container === id,
  );
  const changes = stages.map((stage) => [
    stopNames[stage],
    ofKind(calls, 'runc.syscall').find(({ data }) => proofs[stage].test(data.call)),
  ]);
  const [created] = ofKind(calls, 'runc.answered');
  const lastState = ofKind(events, 'container.state').findLast(({ data }) => data.id === id);
  return {
    Process: calls[0],
    ...Object.fromEntries(changes),
    Wait: created,
    Start: lastState,
    // The error only shows in `kubectl describe` once the kubelet has reported it.
    Error: events.at(-1),
  };
}
