/**
 * Reconstructs the reconciles ("turns") in which the built-in ReplicaSet controller changed Pods. Writes
 * caused by the same watch event form one turn.
 */
import type { Pod, ReplicaSet, TraceEvent } from '#engine';
import { causesOf, ofKind, PODS, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';
import { classifyChange, countOf, labelOf } from './replica-set-pods.ts';
import { type Change, type Finding, findResponse, ownerOf, type Turn, titleOf } from './turn.ts';

const MANAGER = 'kube-controller-manager';
const CONTROLLER = 'replicaset-controller';

type Write = TraceEvent<'request.sent'>;

export function readReplicaSetTurns(run: Run): Turn[] {
  const requests = new Set(
    ofKind(run.events, 'request.authenticated')
      .filter(({ data }) => data.user.endsWith(`:${CONTROLLER}`))
      .map(({ data }) => data.request),
  );
  const owners = new Map<string, string>();
  for (const { data } of ofKind(run.events, 'etcd.put')) {
    const owner = ownerOf(data.value);
    if (owner) owners.set(data.key, owner.name);
  }
  const turns = new Map<number, Turn>();
  for (const write of ofKind(run.events, 'request.sent')) {
    const { request, method, path, body } = write.data;
    if (!requests.has(request) || method === 'GET' || !/\/pods(?:\/|$)/.test(path)) continue;
    const start = startOf(run, write);
    const [, namespace, pod] = /namespaces\/([^/]+)\/pods\/?([^/?]*)/.exec(path) ?? [];
    const owner = ownerOf(body)?.name ?? owners.get(`${PODS}${namespace}/${pod}`);
    const subject = () => findOwningSet(run, write);
    const finding = () => findingOf(run, subject(), start, write);
    const turn: Turn = turns.get(start.id) ?? {
      controller: CONTROLLER,
      isOwn: false,
      title: titleOf('ReplicaSet', `${namespace}/${owner}`),
      wasStopped: findActivePause(run, start) !== undefined,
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

/**
 * Finds the event that started a write's turn: the watch event that queued the key, or the first request of a
 * retry.
 */
function startOf(run: Run, write: Write): TraceEvent {
  let first: TraceEvent = write;
  for (const cause of causesOf(run, write)) {
    if (cause.kind === 'watch.sent') return cause;
    if (cause.kind === 'response.received' && cause.data.status >= 400) break;
    if (cause.kind === 'request.sent' && cause.actor === MANAGER) first = cause;
  }
  return first;
}

function findOwningSet(run: Run, { id, data: { path, body } }: Write): ReplicaSet | undefined {
  const pod = objectsOf<Pod>(run, 'Pod', id).find(({ metadata }) =>
    path.endsWith(`/${metadata.namespace}/pods/${metadata.name}`),
  );
  const uid = (ownerOf(body) ?? ownerOf(pod))?.uid;
  return objectsOf<ReplicaSet>(run, 'ReplicaSet', id).find(({ metadata }) => metadata.uid === uid);
}

function afterWrites(run: Run, set: ReplicaSet | undefined, { writes }: Turn): Finding | undefined {
  const last = writes
    .flatMap((write) => findResponse(run, write) ?? [])
    .findLast(({ data }) => data.status < 400);
  return set && last && { changes: [], count: countOf(run, set, last.id) };
}

function findingOf(run: Run, set: ReplicaSet | undefined, start: TraceEvent, firstWrite: Write): Finding {
  if (!set) return { changes: [] };
  const { uid } = set.metadata;
  const [key = '', label] = labelOf(set);
  // Include all changes that piled up while the controller was paused.
  const since = findActivePause(run, start)?.id ?? start.id;
  const changes = new Map<string, Change>();
  for (const { data } of ofKind(run.events.slice(since - 1, firstWrite.id), 'watch.sent')) {
    const { object, type, watcher } = data;
    if (watcher !== `system:${MANAGER}`) continue;
    const {
      kind,
      metadata: { name = '', labels },
    } = object;
    if (object.metadata.uid === uid || (kind === 'Pod' && (ownerOf(object)?.uid ?? uid) === uid))
      changes.set(name, { kind, name, what: classifyChange(type, object, set), label: labels?.[key] });
  }
  return { changes: [...changes.values()], count: countOf(run, set, firstWrite.id), label, labelKey: key };
}

/** Returns the event that stopped kube-controller-manager, if it was still stopped at the given event. */
function findActivePause(run: Run, { id }: TraceEvent): TraceEvent | undefined {
  const last = ofKind(run.events.slice(0, id), 'fault.began', 'fault.ended').findLast(
    ({ data }) => 'component' in data && data.component === MANAGER,
  );
  return last?.kind === 'fault.began' ? last : undefined;
}
