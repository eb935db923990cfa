import type { Pod } from '#engine';
import { podCreationEventsOf } from '../../../../../explain/questions/requests.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { endOfGate, justBefore, type StopEvents } from '../../stop-events.ts';
import { findUndecodablePods } from './facts.ts';

export function findStopEvents(run: Run, pod: string): StopEvents {
  const request = podCreationEventsOf(run, pod);
  const [defaulted] = ofKind(request, 'object.defaulted');
  if (!defaulted) {
    const refusal = findUndecodablePods(run).get(pod)?.refusal;
    return { Sent: justBefore(refusal), Read: refusal };
  }
  const bound = writesOf(run, pod).find(
    ({ id, data }) => id > defaulted.id && (data.value as Pod).spec.nodeName,
  );
  return {
    Sent: justBefore(defaulted),
    Defaults: defaulted,
    Copy: defaulted,
    Admission: endOfGate(request, 'mutation'),
    Check: endOfGate(request, 'validation'),
    Node: bound ?? run.events.at(-1),
  };
}
