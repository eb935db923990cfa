import { criCallsFor } from '../../../../../explain/questions/containers.ts';
import { aboutPod, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import type { StopEvents } from '../../stop-events.ts';
import type { Facts } from './facts.ts';

export function findStopEvents(run: Run, pod: string, { sandbox, previous, error, pair }: Facts): StopEvents {
  if (pair)
    return {
      First: { id: pair.starts[0] },
      Second: { id: pair.starts[1] },
      Result: run.events.at(-1),
    };
  const allCalls = criCallsFor(run, pod, 'RunPodSandbox');
  if (error) return { Request: allCalls[0]?.called, Error: run.events.at(-1) };
  const calls = allCalls.filter(({ answer }) => answer?.response);
  const [call, nextCall] = calls.slice(previous ? -2 : -1);
  const pause = call?.events.at(-1);
  if (!call || !pause) return {};
  const states = ofKind(aboutPod(run, pod), 'container.state').filter(
    ({ id }) => id > pause.id && (!nextCall || id < nextCall.called.id),
  );
  const starts = (previous ?? sandbox).containers.map(({ name }) =>
    states.find(({ data }) => data.container === name && data.state === 'running'),
  );
  const exits = states.filter(({ data }) => data.state === 'exited');
  const end = run.events.at(-1);
  return {
    Request: call.called,
    Network: ofKind(call.events, 'cni.answered').at(-1),
    pause,
    Join: starts.at(-1),
    Exit: exits.at(-1),
    Again: end,
    Remove: end,
  };
}
