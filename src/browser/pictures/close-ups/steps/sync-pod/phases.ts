/** Splits a Pod's startup time into phases. Each phase lasts until the next one begins. */
import type { Pod, TraceEvent } from '#engine';
import { sandboxOf } from '../../../../../explain/questions/containers.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';

/**
 * The phases, in order. `init` covers preparing and running the init containers, `container` is
 * CreateContainer, and `process` is StartContainer.
 */
export const phaseNames = ['volumes', 'sandbox', 'init', 'image', 'container', 'process'] as const;

export interface StartupPhase {
  readonly name: (typeof phaseNames)[number];
  readonly millis: number;
  /** Whether the run ended during this phase. */
  readonly isOpen: boolean;
}

export const totalMillis = (phases: readonly StartupPhase[]): number =>
  phases.reduce((sum, { millis }) => sum + millis, 0);

const phaseOf: Readonly<Record<string, StartupPhase['name']>> = {
  RunPodSandbox: 'sandbox',
  PullImage: 'image',
  CreateContainer: 'container',
};

/**
 * Measures the phases from when the kubelet received the Pod. The times of several containers are added up.
 */
export function readPhases(run: Run, { metadata, spec }: Pod, received: TraceEvent): StartupPhase[] {
  const key = `${metadata.namespace}/${metadata.name}`;
  const later = run.events.slice(received.id);
  const states = ofKind(later, 'container.state').filter(({ data }) => data.pod === key);
  const syncs = ofKind(later, 'sync.finished').filter(({ data }) => data.pod === key);
  const creations = spec.containers.map(({ name }) =>
    states.find(({ data }) => data.container === name && data.state === 'created'),
  );
  const lastCreation = Math.max(...creations.map((event) => event?.id ?? Number.POSITIVE_INFINITY));
  const finished = syncs.find(({ id }) => id > lastCreation) ?? syncs.find(({ data }) => data.error);
  const end = finished ?? later.at(-1) ?? received;
  const initialized = initializedAt(spec, states);

  const calls = ofKind(later, 'cri.called').flatMap(({ id, at, data }) => {
    const name = phaseOf[data.method];
    if (!name || sandboxOf(data)?.uid !== metadata.uid) return [];
    return { id, at, name: name !== 'sandbox' && id < initialized ? ('init' as const) : name };
  });
  const starts = [
    { id: received.id, at: received.at, name: 'volumes' as const },
    ...calls,
    ...creations.flatMap((event) => (event ? { id: event.id, at: event.at, name: 'process' as const } : [])),
  ]
    .filter(({ id }) => id <= end.id)
    .sort((a, b) => a.id - b.id);

  const micros = new Map<StartupPhase['name'], number>();
  for (const [index, { name, at }] of starts.entries())
    micros.set(name, (micros.get(name) ?? 0) + (starts[index + 1] ?? end).at - at);
  return [...micros].map(([name, sum]) => ({
    name,
    millis: Math.round(sum / 1000),
    isOpen: !finished && name === starts.at(-1)?.name,
  }));
}

/** Returns the ID of the event at which the last init container succeeded or, if it's a sidecar, started. */
function initializedAt(spec: Pod['spec'], states: readonly TraceEvent<'container.state'>[]): number {
  const last = spec.initContainers?.at(-1);
  if (!last) return 0;
  const done = states.find(
    ({ data }) =>
      data.container === last.name &&
      (last.restartPolicy === 'Always' ? data.state === 'running' : data.exitCode === 0),
  );
  return done?.id ?? Number.POSITIVE_INFINITY;
}
