import type { Run } from '../../../../../explain/questions/run.ts';
import { endOfGate, later, type StopEvents } from '../../stop-events.ts';
import { subjectsByLabel } from './facts.ts';

export function findStopEvents(run: Run, subject: string): StopEvents {
  const { asked, create, kubelet } = subjectsByLabel(run).get(subject) ?? {};
  const [podDecision, kubeletDecision, decision] = [create, kubelet, asked].map(
    (request) => request && endOfGate(request.events, 'authorization'),
  );
  const question = create ? later(asked?.received) : asked?.received;
  return {
    Start: (create ?? asked)?.received,
    Pod: podDecision,
    Kubelet: later(kubeletDecision),
    Secret: later(kubelet?.events.at(-1)),
    Ask: question,
    Doors: question,
    Answer: create ? later(decision) : decision,
  };
}
