/** Turns a timeline into facts that have the same names in every run, such as `pod-1 ready: true`. */
import type { ObjectState, RecordedRun, TimelineEntry } from './recording.ts';

export interface Fact {
  /** What changed, such as `pod-1 ready`. */
  readonly subject: string;
  readonly value: string;
  /** The stable name of the Pod that changed, such as `pod-1`, or undefined for other objects. */
  readonly pod: string | undefined;
  readonly entry: TimelineEntry;
}

/** Fields whose values are names or addresses. Only whether they're set is compared. */
const masked = new Set(['owner', 'node', 'ip', 'clusterIP']);

/** Returns every change in a run, starting at the scenario's first action. */
export function factsOf({ timeline }: RecordedRun): Fact[] {
  const names = assignStableNames(timeline);
  const values = new Map<string, string>();
  const states = new Map<string, ObjectState>();
  const facts: Fact[] = [];
  for (const entry of timeline) {
    const recordChange = (about: string, field: string, value: unknown): void => {
      const name = names.get(about) ?? about.split('/')[0];
      const subject = `${name} ${field}`;
      const text = String(masked.has(field) ? value !== undefined : (value ?? false));
      if (text === (values.get(subject) ?? 'false')) return;
      values.set(subject, text);
      if (entry.at >= 0)
        facts.push({ subject, value: text, pod: about.startsWith('Pod/') ? name : undefined, entry });
    };
    const visitFields = (key: string, state: ObjectState, each: (field: string) => void): void => {
      for (const field of Object.keys({ ...states.get(key), ...state })) each(field);
      states.set(key, state);
    };
    if (entry.kind === 'object') {
      const { object, state } = entry;
      recordChange(object, 'exists', state !== null);
      if (!state) continue;
      if (object.startsWith('EndpointSlice/'))
        visitFields(object, state, (pod) =>
          recordChange(`Pod/${pod}`, 'endpoint', state[pod] === '' ? 'not ready' : state[pod]),
        );
      else visitFields(object, state, (field) => recordChange(object, field, state[field]));
    } else if (entry.kind === 'rules') {
      const state = Object.fromEntries(entry.pods.map((pod) => [pod, true]));
      visitFields('rules', state, (pod) => recordChange(`Pod/${pod}`, 'rule', state[pod]));
      recordChange('Service', 'rejects', entry.pods.length === 0);
    } else if (entry.kind === 'signal') recordChange(`Pod/${entry.pod}`, 'signal', entry.signal);
    else if (entry.kind === 'node' && entry.what !== 'port closed')
      recordChange(`Pod/${entry.pod}`, entry.what, true);
    else if (entry.kind === 'kubelet') recordChange('kubelet', 'stopped', entry.what === 'stop');
  }
  return facts;
}

/**
 * Gives Pods and ReplicaSets stable names, such as `pod-1`, in order of creation. Pods that existed before
 * the first action are numbered in order of deletion.
 */
function assignStableNames(timeline: readonly TimelineEntry[]): Map<string, string> {
  const changes = timeline.filter((entry) => entry.kind === 'object');
  const old = changes.filter(({ at }) => at < 0).map(({ object }) => object);
  const deleted = changes
    .filter(({ state }) => state?.['gracePeriod'] !== undefined)
    .map(({ object }) => object);
  const objects = new Set([
    ...deleted.filter((object) => old.includes(object)),
    ...changes.map(({ object }) => object),
  ]);
  return new Map(
    ['Pod', 'ReplicaSet'].flatMap((kind) =>
      [...objects]
        .filter((object) => object.startsWith(`${kind}/`))
        .map((object, index) => [object, `${kind.toLowerCase()}-${index + 1}`] as const),
    ),
  );
}
