/** What changes after the last command that step 29 draws. */
import { nameOf, ofKind, PODS, type Run } from '../../../../../explain/questions/run.ts';
import { type Situation, situationAt } from './situation.ts';

export interface Later {
  readonly situation: Situation;
  /** Clauses, such as "the kubelet stops". */
  readonly changes: readonly string[];
}

/** `drawn` is the situation that the picture shows for the command that ends at `eventId`. */
export function laterOf(run: Run, key: string, eventId: number, drawn: Situation): Later | undefined {
  const from = situationAt(run, key, eventId, drawn);
  const to = situationAt(run, key, run.events.length, drawn);
  const wasDeleted = ofKind(run.events.slice(eventId), 'etcd.deleted').some(
    ({ data }) => data.key === PODS + key,
  );
  const ofPod =
    wasDeleted && to.pod !== 'gone' ? [`a new Pod replaces ${nameOf(key)}`] : podChanges(from, to);
  const changes = [...componentChanges(from, to), ...ofPod].filter((change) => change !== false);
  // Only a refused call reveals a kubelet that's down because of its own settings.
  const { hasKubelet } = from.hasKubelet === to.hasKubelet ? drawn : to;
  return changes.length > 0 ? { situation: { ...to, hasKubelet }, changes } : undefined;
}

const nodeWords = { up: 'comes back', off: 'loses its power', 'cut off': 'loses its network' } as const;

function componentChanges(from: Situation, to: Situation): (string | false)[] {
  const change = (
    name: string,
    runs: 'hasServer' | 'hasEtcd' | 'hasKubelet' | 'hasRuntime',
  ): string | false => from[runs] !== to[runs] && `${name} ${to[runs] ? 'starts again' : 'stops'}`;
  const isSameNode = from.nodeName === to.nodeName;
  const staysOn = isSameNode && from.node !== 'off' && to.node !== 'off';
  return [
    change('the API server', 'hasServer'),
    change('etcd', 'hasEtcd'),
    isSameNode && from.node !== to.node && `${to.nodeName} ${nodeWords[to.node]}`,
    staysOn && change('the kubelet', 'hasKubelet'),
    staysOn && change('containerd', 'hasRuntime'),
  ];
}

const processWords = {
  none: 'is created',
  running: 'starts',
  exited: 'stops',
  replaced: 'restarts',
} as const;

function podChanges(from: Situation, to: Situation): (string | false)[] {
  const removal = from.file === 'there' && to.file === 'gone' && `${to.fileName} is removed`;
  if (from.pod === to.pod)
    return [from.process !== to.process && `the container ${processWords[to.process]}`, removal];
  if (to.pod === 'stored') return ['the Pod is created'];
  return [
    to.pod === 'gone' ? 'the Pod is deleted' : 'the Pod is marked for deletion',
    to.file === 'there' ? `${to.fileName} is still there` : removal,
  ];
}
