import type { Run } from '../../../../../explain/questions/run.ts';
import { endOfGate, type StopEvents } from '../../stop-events.ts';
import { subjectsByLabel } from './facts.ts';

export function findStopEvents(run: Run, subject: string): StopEvents {
  const { asked, create, kubelet } = subjectsByLabel(run).get(subject) ?? {};
  const [podDecision, kubeletDecision, decision] = [create, kubelet, asked].map(
    (request) => request && endOfGate(request.events, 'authorization'),
  );
  return {
    Start: (create ?? asked)?.received,
    Pod: podDecision,
    Kubelet: kubeletDecision,
    Secret: kubelet?.events.at(-1),
    Ask: asked?.received,
    Doors: asked?.received,
    Answer: decision,
  };
}
