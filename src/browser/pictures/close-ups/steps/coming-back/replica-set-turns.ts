/** The turns in which the ReplicaSet controller changed Pods. Writes with the same watch event as their cause are one turn. */
import type { KubeObject, Pod, ReplicaSet, TraceEvent } from '#engine';
import { causesOf, ofKind, type Run } from '../../../../../programs/questions/run.ts';
import { objectsOf } from '../../../../../programs/questions/versions.ts';
import { answerTo, type Change, type Finding, ownerOf, type Turn } from './turn.ts';

export const MANAGER = 'kube-controller-manager';
const CONTROLLER = 'replicaset-controller';

type Write = TraceEvent<'request.sent'>;

export function replicaSetTurns(run: Run): Turn[] {
  const requests = new Set(
    ofKind(run.events, 'request.authenticated')
      .filter(({ data }) => data.user.endsWith(`:${CONTROLLER}`))
      .map(({ data }) => data.request),
  );
  const turns = new Map<number, Turn>();
  for (const write of ofKind(run.events, 'request.sent')) {
    const { request, method, path } = write.data;
    if (!requests.has(request) || method === 'GET' || !/\/pods(?:\/|$)/.test(path)) continue;
    const start = startOf(run, write);
    const subject = () => setBehind(run, write);
    const finding = () => findingOf(run, subject(), start, write);
    const turn: Turn = turns.get(start.id) ?? {
      controller: CONTROLLER,
      isOwn: false,
      start,
      writes: [],
      subject,
      finding,
      next: () => afterWrites(run, subject(), turn),
    };
    turn.writes.push(write);
    turns.set(start.id, turn);
  }
  return [...turns.values()];
}

/** The watch event that put the key into the queue. A retry starts with its own first write. */
function startOf(run: Run, write: Write): TraceEvent {
  let first: TraceEvent = write;
  for (const cause of causesOf(run, write)) {
    if (cause.kind === 'watch.sent') return cause;
    if (cause.kind === 'response.received' && cause.data.status >= 400) break;
    if (cause.kind === 'request.sent' && cause.actor === MANAGER) first = cause;
  }
  return first;
}

function setBehind(run: Run, { id, data: { path, body } }: Write): ReplicaSet | undefined {
  const pod = objectsOf<Pod>(run, 'Pod', id).find(({ metadata }) =>
    path.endsWith(`/${metadata.namespace}/pods/${metadata.name}`),
  );
  const uid = (ownerOf(body) ?? ownerOf(pod))?.uid;
  return objectsOf<ReplicaSet>(run, 'ReplicaSet', id).find(({ metadata }) => metadata.uid === uid);
}

const matches = ({ metadata: { labels } }: KubeObject, { spec }: ReplicaSet): boolean =>
  Object.entries(spec?.selector?.matchLabels ?? {}).every(([key, value]) => labels?.[key] === value);

/** The Pods that count as the ReplicaSet's, just before an event. */
function countOf(run: Run, set: ReplicaSet, before: number): NonNullable<Finding['count']> {
  const { uid, namespace } = set.metadata;
  const found = objectsOf<Pod>(run, 'Pod', before).filter(
    (pod) =>
      pod.metadata.namespace === namespace &&
      (ownerOf(pod)?.uid ?? uid) === uid &&
      matches(pod, set) &&
      !pod.metadata.deletionTimestamp &&
      !['Succeeded', 'Failed'].includes(pod.status?.phase ?? ''),
  );
  return { wanted: set.spec?.replicas ?? 1, found: found.map(({ metadata }) => metadata.name ?? '') };
}

function afterWrites(run: Run, set: ReplicaSet | undefined, { writes }: Turn): Finding | undefined {
  const last = writes
    .flatMap((write) => answerTo(run, write) ?? [])
    .findLast(({ data }) => data.status < 400);
  return set && last && { changes: [], count: countOf(run, set, last.id) };
}

function findingOf(run: Run, set: ReplicaSet | undefined, start: TraceEvent, firstWrite: Write): Finding {
  if (!set) return { changes: [] };
  const { uid } = set.metadata;
  const [key = '', label] = Object.entries(set.spec?.selector?.matchLabels ?? {})[0] ?? [];
  // While the controller is paused, changes pile up.
  const since = pauseAround(run, start)?.id ?? start.id;
  const changes = new Map<string, Change>();
  for (const { data } of ofKind(run.events.slice(since - 1, firstWrite.id), 'watch.sent')) {
    const { object, type, watcher } = data;
    if (watcher !== `system:${MANAGER}`) continue;
    const {
      kind,
      metadata: { name = '', labels },
    } = object;
    if (object.metadata.uid === uid || (kind === 'Pod' && (ownerOf(object)?.uid ?? uid) === uid))
      changes.set(name, { kind, name, what: whatOf(type, object, set), label: labels?.[key] });
  }
  return { changes: [...changes.values()], count: countOf(run, set, firstWrite.id), label };
}

function whatOf(type: string, object: KubeObject, set: ReplicaSet): Change['what'] {
  if (type === 'DELETED') return 'gone';
  if (object.metadata.deletionTimestamp) return 'terminating';
  if (type === 'ADDED') return 'new';
  return object.kind !== 'Pod' || matches(object, set) ? 'changed' : 'relabeled';
}

/** The event that stopped kube-controller-manager, if it was still stopped at this one. */
export function pauseAround(run: Run, { id }: TraceEvent): TraceEvent | undefined {
  const last = ofKind(run.events.slice(0, id), 'fault.began', 'fault.ended').findLast(
    ({ data }) => 'component' in data && data.component === MANAGER,
  );
  return last?.kind === 'fault.began' ? last : undefined;
}
