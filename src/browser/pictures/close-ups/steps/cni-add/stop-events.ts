import { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import { type Facts, findDrawnCall, findDrawnPacket } from './facts.ts';

export function findStopEvents(run: Run, pod: string, { cable, failure }: Facts): StopEvents {
  const untilDeletion = truncateAtDeletion(run, pod);
  const call = findDrawnCall(untilDeletion, pod);
  if (!call) return {};
  const [firstPlugin] = ofKind(call.events, 'cni.called');
  const answers = ofKind(call.events, 'cni.answered');
  const packet = findDrawnPacket(untilDeletion, call, cable);
  return {
    Empty: justBefore(firstPlugin) ?? call.called,
    Plugin: firstPlugin,
    Cable: failure ? answers.at(-1) : answers[0],
    Address: answers.at(-1),
    Exit: answers.at(-1),
    Start: justBefore(packet) ?? untilDeletion.events.at(-1),
    Send: packet,
    Answer: packet,
  };
}
