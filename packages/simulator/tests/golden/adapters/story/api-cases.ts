/**
 * Compares a replay's API server activity with the recording: requests, Pod states and Events. Most items are
 * grouped into lanes (see lanes.ts), and their order is only compared within a lane.
 */
import type { Comparison } from '../../adapter.ts';
import { compareLanes } from './lanes.ts';
import { normalizeMessage, normalizeObject, normalizePatch, normalizeWaiting } from './normalize.ts';
import type { Playback } from './playback.ts';
import {
  type Entry,
  entriesOf,
  hasRetries,
  type Json,
  type RecordedRequest,
  type Recording,
  requestsOf,
  writeVerbs,
} from './recording.ts';

interface Write {
  readonly at: number;
  readonly user: string;
  readonly verb: string;
  readonly resource: string;
  readonly status: number | undefined;
  readonly flowSchema: string | undefined;
  readonly priorityLevel: string | undefined;
}

/**
 * Whether to compare a write. Skips heartbeats, streams such as exec, and writes that raced with a deletion.
 * Also skips what was only partly recorded: repeated Events, ResourceSlices, and controllers' writes to
 * anything but Pods and Nodes.
 */
const isCompared = ({ user, verb, resource, status }: Omit<Write, 'at'>): boolean =>
  (/^(kubernetes-admin|system:kube-scheduler|system:node:.*)$/.test(user) ||
    (/^(pods|nodes)/.test(resource) && verb !== 'deletecollection' && status !== 409)) &&
  writeVerbs.includes(verb) &&
  !/^(leases|resourceslices|pods\/(exec|attach|portforward))$/.test(resource) &&
  !(resource === 'nodes/status' && verb === 'patch') &&
  !(resource === 'events' && verb === 'patch') &&
  !(status === 404 && user.startsWith('system:'));

/** Whether an Event is a kubelet's warning about the recording machine: cgroup v1 or an unmeasured disk. */
const isAboutMachine = (reason: unknown): boolean =>
  reason === 'CgroupV1' || reason === 'InvalidDiskCapacity';

const recordedWrites = (recording: Recording): Write[] =>
  requestsOf(recording)
    .filter(({ request }) => !isAboutMachine(request?.['reason']))
    .map(({ at, user, verb, resource, status, apf }) => ({
      at,
      user,
      verb,
      resource,
      status,
      flowSchema: apf?.flowSchema,
      priorityLevel: apf?.priorityLevel,
    }))
    .filter(isCompared);

function engineWrites({ cluster: { trace } }: Playback): Write[] {
  const audited = trace.ofKind('request.audited');
  const classified = new Map(trace.ofKind('request.classified').map(({ data }) => [data.request, data]));
  const statuses = new Map(
    audited.flatMap(({ data }) => (data.stage === 'ResponseComplete' ? [[data.request, data.code]] : [])),
  );
  return audited.flatMap(({ at, data: { stage, user, verb, resource, request } }) => {
    const write = {
      at: at / 1_000,
      user,
      verb,
      resource,
      status: statuses.get(request),
      flowSchema: classified.get(request)?.flowSchema,
      priorityLevel: classified.get(request)?.priorityLevel,
    };
    return stage === 'RequestReceived' && isCompared(write) ? [write] : [];
  });
}

/** Compares each write's user, verb, resource, status and FlowSchema, with one lane per writing goroutine. */
export function compareApiWrites(played: Playback): Comparison {
  // Separate goroutines write Events, write Nodes, and request tokens (while mounting a volume).
  const inLane = ({ at, ...write }: Write) => ({
    at,
    lane: /^(events|nodes|serviceaccounts\/token)$/.test(write.resource)
      ? `${write.user} ${write.resource}`
      : write.user,
    what: write,
  });
  return compareLanes(
    played.recording,
    recordedWrites(played.recording).map(inLane),
    engineWrites(played).map(inLane),
    ['request.audited', 'request.classified'],
  );
}

/**
 * Compares the overall order of all writes. For a single `kubectl run`, the real order was the same in 58 of
 * 60 runs (`writeOrder` in timings.json).
 */
export function compareApiWriteOrder(played: Playback): Comparison {
  const formatWrite = ({ user, verb, resource }: Write): string => `${user} ${verb} ${resource}`;
  return {
    expected: recordedWrites(played.recording).map(formatWrite),
    actual: engineWrites(played).map(formatWrite),
    confirms: ['request.audited'],
  };
}

interface PodState {
  readonly at: number;
  readonly name: string;
  readonly type: string;
  readonly object: Json;
}

/** Compares every stored version of each Pod, in order. */
export function comparePodStates({ recording, cluster }: Playback): Comparison {
  const engineStates: PodState[] = [];
  for (const { at, kind, data } of cluster.trace.ofKind('etcd.put', 'etcd.deleted')) {
    const name = /^\/registry\/pods\/[^/]+\/(.*)$/.exec(data.key)?.[1];
    if (name === undefined) continue;
    const last = engineStates.findLast((state) => state.name === name)?.object;
    const state =
      kind === 'etcd.put'
        ? { type: data.version === 1 ? 'ADDED' : 'MODIFIED', object: data.value as Json }
        : { type: 'DELETED', object: last ?? {} };
    engineStates.push({ at: at / 1_000, name, ...state });
  }
  return compareLanes(recording, recordedStates(recording).map(podLane), engineStates.map(podLane), [
    'etcd.put',
  ]);
}

/** Compares the Pod events on the kubelet's watch, which only sees a Pod once it's bound. */
export function compareWatchEvents({ recording, cluster }: Playback): Comparison {
  const bound = new Set<string>();
  const expected = recordedStates(recording)
    .filter(({ object }) => (object['spec'] as Json | undefined)?.['nodeName'] !== undefined)
    .map((state) => {
      const type = bound.has(state.name) ? state.type : 'ADDED';
      if (type === 'DELETED') bound.delete(state.name);
      else bound.add(state.name);
      return { ...state, type };
    });
  const actual = cluster.trace
    .ofKind('watch.sent')
    .filter(({ data }) => data.watcher.startsWith('system:node:') && data.object.kind === 'Pod')
    .map(({ at, data: { type, object } }) => ({
      at: at / 1_000,
      name: object.metadata.name ?? '',
      type,
      object: object as unknown as Json,
    }));
  return compareLanes(recording, expected.map(podLane), actual.map(podLane), ['watch.sent']);
}

const podLane = ({ at, name, type, object }: PodState) => {
  // etcd does not store the resourceVersion.
  const metadata = { ...(object['metadata'] as Json), resourceVersion: '' };
  return {
    at,
    lane: name,
    what: { type, object: normalizeObject(normalizeWaiting({ ...object, metadata })) },
  };
};

/**
 * Returns the full Pod for each recorded watch event. Shorter recordings only have the whole object in the
 * first event, and the changed parts in later ones.
 */
function recordedStates(recording: Recording): PodState[] {
  const last = new Map<string, Json>();
  return (entriesOf(recording, 'watch-event') as (Entry & PodState & { object?: Json })[]).map((entry) => {
    const parts = ['metadata', 'spec', 'status'].filter((part) => entry[part] !== undefined);
    const changed = Object.fromEntries(parts.map((part) => [part, entry[part]]));
    const object = entry.object ?? { ...last.get(entry.name), ...changed };
    last.set(entry.name, object);
    return { at: entry.at, name: entry.name, type: entry.type, object };
  });
}

export const statusPatchesOf = (recording: Recording): RecordedRequest[] =>
  requestsOf(recording).filter(
    ({ verb, resource, status }) => verb === 'patch' && resource === 'pods/status' && status !== 404,
  );

/** Compares the bodies of Pod status patches, with one lane per Pod. */
export function compareStatusPatches({ recording, cluster }: Playback): Comparison {
  const gone = new Set(
    cluster.trace
      .ofKind('response.received')
      .flatMap(({ data }) => (data.status === 404 ? [data.request] : [])),
  );
  const expected = statusPatchesOf(recording).map(({ at, uri, request }) => ({
    at,
    lane: uri.split('?')[0] ?? '',
    what: normalizePatch(request),
  }));
  const actual = cluster.trace
    .ofKind('request.sent')
    .filter(
      ({ data: { method, path, request } }) =>
        method === 'PATCH' && /\/pods\/[^/]+\/status$/.test(path) && !gone.has(request),
    )
    .map(({ at, data: { path, body } }) => ({ at: at / 1_000, lane: path, what: normalizePatch(body) }));
  return compareLanes(recording, expected, actual, ['request.sent', 'status.generated']);
}

interface ReportedEvent {
  readonly at: number;
  readonly by: string;
  readonly about: string;
  readonly what: Json;
}

/** Compares the creations and updates of Events, with one lane per reporting component and object. */
export function compareEvents({ recording, cluster }: Playback): Comparison {
  const expected = entriesOf(recording, 'event').map(
    ({ at, source, about, fieldPath, type, reason, message, watch }): ReportedEvent => ({
      at,
      by: String(source),
      about: String(about),
      what: { fieldPath, type, reason, message: normalizeMessage(String(message)), watch },
    }),
  );
  const actual = cluster.trace
    .ofKind('etcd.put')
    .filter(({ data }) => data.key.startsWith('/registry/events/'))
    .map(({ at, data: { value, version } }): ReportedEvent => {
      const event = value as Json;
      const about = event['involvedObject'] as Json;
      return {
        at: at / 1_000,
        by: String((event['source'] as Json | undefined)?.['component'] || event['reportingComponent']),
        about: `${about['kind']}/${about['name']}`,
        what: {
          fieldPath: about['fieldPath'],
          type: event['type'],
          reason: event['reason'],
          message: normalizeMessage(String(event['message'])),
          watch: version === 1 ? 'ADDED' : 'MODIFIED',
        },
      };
    });
  // Unrelated Pods may have caused scheduler retries, so ignore whether its Events are new or updated.
  const triedAgain = hasRetries(recording);
  const inLane = ({ at, by, about, what }: ReportedEvent) => ({
    at,
    lane: `${by} ${about} ${goroutineOf(what)}`.trimEnd(),
    what: triedAgain && by === 'default-scheduler' ? { ...what, watch: undefined } : what,
  });
  return compareLanes(
    recording,
    selectComparedEvents(expected).map(inLane),
    selectComparedEvents(actual).map(inLane),
    ['etcd.put'],
  );
}

/** Names the goroutine behind an Event. There's one for stopping each container and mounting each volume. */
function goroutineOf({ message, fieldPath }: Json): string {
  if (String(message).startsWith('Stopping container')) return String(fieldPath);
  return /^MountVolume.SetUp failed for (volume "[^"]*")/.exec(String(message))?.[1] ?? '';
}

/**
 * Selects the Events about Pods, and the kubelet's about its Node. A starting kubelet emits the latter from
 * several goroutines, so each is compared once, in any order.
 */
function selectComparedEvents(reported: readonly ReportedEvent[]): ReportedEvent[] {
  const aboutNode = reported.filter(
    ({ by, about, what }) =>
      by === 'kubelet' &&
      about.startsWith('Node/') &&
      what['watch'] === 'ADDED' &&
      !isAboutMachine(what['reason']),
  );
  return [
    ...reported.filter(({ about }) => about.startsWith('Pod/')),
    ...aboutNode.map((each) => ({ ...each, about: `${each.about} ${each.what['reason']}` })),
  ];
}

/** Compares the etcd versions written for Pods and Events, with one lane per key. */
export function compareEtcdWrites({ recording, cluster }: Playback): Comparison {
  const write = (at: number, key: string, version: unknown) => ({
    at,
    lane: key.replace(/\.[0-9a-f]{16}$/, ''),
    what: version ?? 'deleted',
  });
  // Only the long recordings have the keys of Events.
  const hasEvents = entriesOf(recording, 'etcd-write').some(({ key }) =>
    String(key).startsWith('/registry/events/'),
  );
  const comparedKeys = hasEvents ? /^\/registry\/(pods|events)\// : /^\/registry\/pods\//;
  return compareLanes(
    recording,
    entriesOf(recording, 'etcd-write')
      .filter(({ key }) => comparedKeys.test(String(key)))
      .map(({ at, key, type, version }) => write(at, String(key), type === 'PUT' ? version : undefined)),
    cluster.trace
      .ofKind('etcd.put', 'etcd.deleted')
      .filter(({ data }) => comparedKeys.test(data.key))
      .map(({ at, data }) => write(at / 1_000, data.key, 'version' in data ? data.version : undefined)),
    ['etcd.put'],
  );
}
