import { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import type { StopEvents } from '../../stop-events.ts';
import { type Facts, findProof, findRuncWork, stages } from './facts.ts';
import { stopNames } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, { container, isOutOfMemory }: Facts): StopEvents {
  const untilDeletion = truncateAtDeletion(run, pod);
  const work = findRuncWork(untilDeletion, pod, container);
  if (!work) return {};
  const { events } = untilDeletion;
  const { id } = work.container.data;
  return {
    Process: ofKind(events, 'runc.called').find(({ data }) => data.container === id),
    ...Object.fromEntries(stages.map((stage) => [stopNames[stage], findProof(work, stage)])),
    Wait: work.answer,
    // kubectl only shows OOMKilled once the kubelet has reported it.
    Start: isOutOfMemory
      ? events.at(-1)
      : ofKind(events, 'container.state').findLast(({ data }) => data.id === id),
    // The error only shows in `kubectl describe` once the kubelet has reported it.
    Error: events.at(-1),
  };
}
