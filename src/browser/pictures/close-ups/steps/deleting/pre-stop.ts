/** Works out how a container's preStop hook ended. */
import type { Container, TraceEvent } from '#engine';
import { sleepSecondsOf } from '../../../../../explain/manifest/commands.ts';
import { readCriCall } from '../../../../../explain/questions/containers.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';

export interface PreStop {
  /** `cut off` means that the kubelet stopped waiting, because the grace period was over. */
  readonly outcome: 'finished' | 'failed' | 'cut off';
  /** How long the hook would take by itself. Only known for a hook that just sleeps. */
  readonly seconds: number | undefined;
}

/** Returns how the hook ended before `signal`, the container's stop signal. Undefined if no hook ran. */
export function readPreStop(
  run: Run,
  container: Container,
  signal: TraceEvent<'container.signaled'>,
  graceSeconds: number,
): PreStop | undefined {
  const hook = container.lifecycle?.preStop;
  if (!hook) return undefined;
  const command = hook.exec?.command;
  const sleep = hook.sleep?.seconds ?? sleepSecondsOf(command ?? []);
  const seconds = Number.isFinite(sleep) ? sleep : undefined;
  if (!command) {
    if (seconds && seconds > graceSeconds) return { outcome: 'cut off', seconds };
    return { outcome: hasFailureEvent(run, signal) ? 'failed' : 'finished', seconds };
  }
  const untilSignal: Run = { ...run, events: run.events.slice(0, signal.id) };
  const call = ofKind(untilSignal.events, 'cri.called').findLast(({ data }) => {
    const { containerId, cmd } = Object(data.request);
    return containerId === signal.data.id && `${cmd}` === `${command}`;
  });
  if (!call) return undefined;
  if (!readCriCall(untilSignal, call).answer) return { outcome: 'cut off', seconds };
  return { outcome: hasFailureEvent(run, signal) ? 'failed' : 'finished', seconds };
}

function hasFailureEvent(
  { events }: Run,
  { data: { pod, container } }: TraceEvent<'container.signaled'>,
): boolean {
  return ofKind(events, 'etcd.put').some(({ data: { key, value } }) => {
    const { reason, involvedObject } = Object(value);
    return (
      key.startsWith(`/registry/events/${pod}.`) &&
      reason === 'FailedPreStopHook' &&
      involvedObject.fieldPath?.endsWith(`{${container}}`)
    );
  });
}
