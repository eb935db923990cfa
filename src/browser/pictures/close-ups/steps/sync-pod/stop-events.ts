import { criCallsFor } from '../../../../../explain/questions/containers.ts';
import { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { aboutPod, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, lastEventBy, type StopEvents } from '../../stop-events.ts';
import { type Facts, firstIncompletePhase } from './facts.ts';
import { totalMillis } from './phases.ts';
import { stopNames } from './stops.tsx';

export function findStopEvents(run: Run, pod: string, facts: Facts): StopEvents {
  const end = truncateAtDeletion(run, pod).events.at(-1);
  const received = ofKind(aboutPod(run, pod), 'kubelet.pod').findLast(({ data }) => data.operation === 'ADD');
  if (!received) return { Watch: end, Pod: end };
  const phaseEnds = facts.phases.map(({ name }, index) => {
    const millis = received.at / 1000 + totalMillis(facts.phases.slice(0, index + 1));
    return [stopNames[name], lastEventBy(run, millis)];
  });
  const firstCall = criCallsFor(run, pod, 'RunPodSandbox').find(({ called }) => called.id > received.id);
  const mounted = justBefore(firstCall?.called);
  const gap = firstIncompletePhase(facts);
  return {
    Watch: facts.isHeard ? received : justBefore(received),
    Pod: facts.rejection ? end : received,
    ...Object.fromEntries(phaseEnds),
    Volumes: mounted,
    Requests: mounted,
    ...(gap && { [stopNames[gap]]: end }),
  };
}
