/** What the trace says about a Pod's deletion. Times are in milliseconds since the API server accepted the request. */
import type { Pod, TraceEvent } from '#engine';
import { podsOf } from '../../../../../explain/questions/requests.ts';
import { aboutPod, nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { msOf } from '../pod-status/spans.ts';
import { type PreStop, readPreStop } from './pre-stop.ts';

type Signaled = TraceEvent<'container.signaled'>['data'];

export interface Signal extends Pick<Signaled, 'signal' | 'effect' | 'processes'> {
  readonly at: number;
}

export interface Facts {
  readonly pod: string;
  readonly graceSeconds: number;
  readonly finalizers: readonly string[];
  readonly preStop: PreStop | undefined;
  /** The container's name, if it's a sidecar, which only gets its signal after the other containers end. */
  readonly sidecar: string | undefined;
  /**
   * The stop signal, usually SIGTERM. With several containers, it's the signal to the one that ended last.
   */
  readonly stop: Signal | undefined;
  readonly killedAt: number | undefined;
  /** The state of the shell's `trap` handler when SIGKILL arrived. */
  readonly trap: Signaled['trap'];
  readonly exit: { readonly at: number; readonly code: number } | undefined;
  /** Whether the kubelet has asked the API server to remove the Pod. */
  readonly isConfirmed: boolean;
  readonly goneAt: number | undefined;
  /** When the run ends. */
  readonly endAt: number;
}

export const deletedPods = (run: Run): string[] => podsOf(run).filter((pod) => findDeletionWrite(run, pod));

/** The write that gave the Pod its `deletionTimestamp`. */
export const findDeletionWrite = (run: Run, key: string): TraceEvent<'etcd.put'> | undefined =>
  writesOf(run, key).find(({ data }) => (data.value as Pod).metadata.deletionTimestamp);

export function read(run: Run, key: string): Facts | undefined {
  const mark = findDeletionWrite(run, key);
  if (!mark) return undefined;
  const { metadata, spec } = mark.data.value as Pod;
  if (!spec.nodeName) return undefined;
  const since = (event: TraceEvent): number => msOf(event) - msOf(mark);
  const later: Run = { ...run, events: run.events.slice(mark.id - 1) };
  const writes = writesOf(later, key).filter(({ data }) => (data.value as Pod).metadata.uid === metadata.uid);
  const gone = ofKind(later.events, 'etcd.deleted').find(({ data }) => data.key === mark.data.key);

  const events = aboutPod(later, key);
  const signals = ofKind(events, 'container.signaled');
  const exits = ofKind(events, 'container.state').filter(({ data }) => data.state === 'exited');
  const exitOf = (id: string | undefined) => exits.find(({ data }) => data.id === id);
  const endOf = ({ data }: (typeof signals)[number]): number => exitOf(data.id)?.id ?? Number.MAX_VALUE;
  const stop = signals.toSorted((a, b) => endOf(b) - endOf(a))[0];
  const id = stop?.data.id;
  const kill = signals.find(({ data }) => data.id === id && data.signal === 'SIGKILL');
  const exit = exitOf(id);
  const sidecar = spec.initContainers?.find(
    ({ name, restartPolicy }) => name === stop?.data.container && restartPolicy === 'Always',
  );
  const container = sidecar ?? spec.containers.find(({ name }) => name === stop?.data.container);
  const graceSeconds = metadata.deletionGracePeriodSeconds ?? 0;

  return {
    pod: nameOf(key),
    graceSeconds,
    finalizers: (writes.at(-1)?.data.value as Pod | undefined)?.metadata.finalizers ?? [],
    preStop: stop && container && readPreStop(run, container, stop, graceSeconds),
    sidecar: sidecar?.name,
    stop: stop && {
      at: since(stop),
      signal: stop.data.signal,
      effect: stop.data.effect,
      processes: stop.data.processes,
    },
    killedAt: kill && since(kill),
    trap: kill?.data.trap,
    exit: exit && { at: since(exit), code: exit.data.exitCode ?? 0 },
    isConfirmed: ofKind(later.events, 'request.sent').some(
      ({ actor, data }) =>
        actor.startsWith('kubelet/') &&
        data.method === 'DELETE' &&
        data.path.endsWith(`/pods/${metadata.name}`),
    ),
    goneAt: gone && since(gone),
    endAt: since(run.events.at(-1) ?? mark),
  };
}

export const formatWholeSeconds = (ms: number): string => `${Math.round(ms / 1000)}\u00a0s`;
