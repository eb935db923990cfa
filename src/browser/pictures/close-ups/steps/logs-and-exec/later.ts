/** Finds what changes in the cluster after the last kubectl command that step 29 draws. */
import { nameOf, ofKind, PODS, type Run } from '../../../../../explain/questions/run.ts';
import { readSituationAt, type Situation } from './situation.ts';

export interface LaterChanges {
  readonly situation: Situation;
  /** One clause for each change, such as "the kubelet stops". */
  readonly changes: readonly string[];
}

/**
 * Returns what changed between the event `eventId` and the end of the run, or undefined if nothing did.
 * `drawn` is the state that the picture shows at that event.
 */
export function readLaterChanges(
  run: Run,
  key: string,
  eventId: number,
  drawn: Situation,
): LaterChanges | undefined {
  const from = readSituationAt(run, key, eventId, drawn);
  const to = readSituationAt(run, key, run.events.length, drawn);
  const wasDeleted = ofKind(run.events.slice(eventId), 'etcd.deleted').some(
    ({ data }) => data.key === PODS + key,
  );
  const ofPod =
    wasDeleted && to.pod !== 'gone' ? [`a new Pod replaces ${nameOf(key)}`] : describePodChanges(from, to);
  const changes = [...describeComponentChanges(from, to), ...ofPod].filter((change) => change !== false);
  // `readSituationAt` only sees injected faults, and misses a kubelet that a bad config stopped. So keep the
  // drawn value unless a fault changed it.
  const { hasKubelet } = from.hasKubelet === to.hasKubelet ? drawn : to;
  return changes.length > 0 ? { situation: { ...to, hasKubelet }, changes } : undefined;
}

const nodeChangeText = { up: 'comes back', off: 'loses its power', 'cut off': 'loses its network' } as const;

function describeComponentChanges(from: Situation, to: Situation): (string | false)[] {
  const change = (
    name: string,
    runs: 'hasServer' | 'hasEtcd' | 'hasKubelet' | 'hasRuntime',
  ): string | false => from[runs] !== to[runs] && `${name} ${to[runs] ? 'starts again' : 'stops'}`;
  const isSameNode = from.nodeName === to.nodeName;
  const staysOn = isSameNode && from.node !== 'off' && to.node !== 'off';
  return [
    change('the API server', 'hasServer'),
    change('etcd', 'hasEtcd'),
    isSameNode && from.node !== to.node && `${to.nodeName} ${nodeChangeText[to.node]}`,
    staysOn && change('the kubelet', 'hasKubelet'),
    staysOn && change('containerd', 'hasRuntime'),
  ];
}

const processChangeText = {
  none: 'is created',
  running: 'starts',
  exited: 'stops',
  replaced: 'restarts',
} as const;

function describePodChanges(from: Situation, to: Situation): (string | false)[] {
  const removal = from.file === 'there' && to.file === 'gone' && `${to.fileName} is removed`;
  if (from.pod === to.pod)
    return [from.process !== to.process && `the container ${processChangeText[to.process]}`, removal];
  if (to.pod === 'stored') return ['the Pod is created'];
  return [
    to.pod === 'gone' ? 'the Pod is deleted' : 'the Pod is marked for deletion',
    to.file === 'there' ? `${to.fileName} is still there` : removal,
  ];
}
