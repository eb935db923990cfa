/** The facts in a run's trace that we compare with another run's: its Pods, requests and stored objects. */

import type { TraceEvent } from '#engine';
import { createNameShortener, formatPodName } from '../questions/generated-names.ts';
import { type PodHistory, readContainerHistories, readPodHistories } from '../questions/pod-history.ts';
import { containerStatusesOf, isReady, stuckReason } from '../questions/pod-state.ts';
import { nameOf, ofKind, PODS } from '../questions/run.ts';
import { decisionsOf, type SchedulingCycle } from '../questions/scheduling.ts';
import { listFailures, type PodFailure } from '../why/causes/diagnose-run.ts';
import { describeApiError } from '../wording/describe-api-error.ts';
import { describeCycleFailure, describeNodeRefusals } from '../wording/describe-refusals.ts';
import { type FailedCommand, failedCommandsIn } from './failed-command.ts';

/**
 * The facts about one Pod. If its name is generated, `key` is numbered, as in `default/web-… 2`, so that it
 * can be matched with a Pod of another run.
 */
export interface PodFacts {
  readonly key: string;
  readonly node: string | undefined;
  readonly stage: 'stored' | 'bound' | 'created' | 'running' | 'exited';
  /** Whether the Pod is being deleted. Its containers may still be running. */
  readonly stopping: boolean;
  /** Why a container can't start, such as `CrashLoopBackOff`. */
  readonly stuck: string | undefined;
  readonly failure: PodFailure | undefined;
  /** The exit code of the first container that has exited, other than an init container that's done. */
  readonly exitCode: number | undefined;
  /** The name to use in a sentence, such as "nginx" or "a Pod of web". */
  readonly name: string;
  /** The prefix of a generated name, such as `web` for `web-7887448d46-9bbr2`. */
  readonly family?: string | undefined;
  /** How many events had happened when the scheduler decided, or when the Pod was stored. */
  readonly decidedAt: number;
  readonly points: ReadonlyMap<string, number>;
  /** Why no node could run it. */
  readonly unplaced?: string;
  /** The cluster's time when its first container was running. */
  readonly runningAt: number | undefined;
  /** How often its containers were restarted. */
  readonly restarts: number;
  readonly isReady: boolean;
  readonly containerNames: readonly string[];
}

/** A request from kubectl or from the reader's program. */
export interface RequestFacts {
  /** A key for matching the request across runs: its sender, verb, resource and name. */
  readonly identity: string;
  readonly position: number;
  readonly status: number;
  /** The groups of the user who sent it. */
  readonly groups: readonly string[];
  /** Why it was refused, in a sentence. */
  readonly refused?: string;
}

export interface StoredObject {
  readonly position: number;
  readonly value: unknown;
  readonly isDeleted?: boolean;
}

export interface RunFacts {
  readonly pods: ReadonlyMap<string, PodFacts>;
  /**
   * How many Pods were created for each prefix of generated names, including Pods that were deleted later.
   */
  readonly created: ReadonlyMap<string, number>;
  readonly requests: readonly RequestFacts[];
  readonly evaluations: readonly TraceEvent<'policy.evaluated'>[];
  readonly failedCommands: readonly FailedCommand[];
  /** Each container as containerd last created it, by its Pod and its name. */
  readonly containers: ReadonlyMap<string, TraceEvent<'container.state'>['data']>;
  /** The cluster's time at the last event. */
  readonly end: number;
  /**
   * The last version of each object, by etcd key. Leaves out `bookkeeping` keys and objects with generated
   * names.
   */
  readonly objects: ReadonlyMap<string, StoredObject>;
  /** Abbreviates the run's generated names in a text, such as `web-9bbr2` to `web-…`. */
  readonly shorten: (text: string) => string;
}

/** Keys that components write all the time, whatever the reader does. */
const bookkeeping =
  /^(?!\/registry\/)|^\/registry\/(events|services\/endpoints|leases|minions|masterleases|csinodes|ranges)\//;

interface OpenRequest {
  readonly actor: string;
  verb: string;
  resource: string;
  name: string;
  groups?: readonly string[];
}

export function readRunFacts(events: readonly TraceEvent[]): RunFacts {
  const run = { events, untraced: [] };
  const shorten = createNameShortener(events);
  const openRequests = new Map<number, OpenRequest>();
  const requests: RequestFacts[] = [];
  for (const [index, event] of events.entries()) {
    const position = index + 1;
    switch (event.kind) {
      case 'request.sent':
        if (event.actor === 'kubectl' || event.actor === 'program')
          openRequests.set(event.data.request, {
            actor: event.actor,
            verb: '',
            resource: '',
            name: '',
          });
        break;
      case 'request.received':
        Object.assign(openRequests.get(event.data.request) ?? {}, {
          verb: event.data.verb,
          resource: event.data.resource,
          name: event.data.name ?? '',
        });
        break;
      case 'request.authenticated':
        Object.assign(openRequests.get(event.data.request) ?? {}, { groups: event.data.groups });
        break;
      case 'response.sent': {
        const request = openRequests.get(event.data.request);
        if (!request) break;
        const { status, message = '' } = event.data;
        const { actor, verb, resource, name, groups = [] } = request;
        requests.push({
          identity: `${actor} ${verb} ${resource} ${shorten(name)}`,
          position,
          status,
          groups,
          ...(status >= 400 && { refused: shorten(describeApiError(status, message, request)) }),
        });
        break;
      }
    }
  }
  const objects = objectsIn(events);
  const familyOf = (key: string): string | undefined => /([^/]+?)-?…$/.exec(shorten(key))?.[1];
  const created = new Map<string, number>();
  for (const key of objects.keys()) {
    const family = key.startsWith(PODS) && familyOf(key);
    if (family) created.set(family, (created.get(family) ?? 0) + 1);
  }
  const decisions = decisionsOf({ events });
  const stored = readPodHistories({ events }, true).filter(({ isRemoved }) => !isRemoved);
  const pods = stored.map((history): PodFacts => {
    const { key, writes, deletion } = history;
    return {
      name: formatPodName(shorten(nameOf(key))),
      family: familyOf(key),
      failure: deletion ? undefined : listFailures(run, history)[0],
      ...decisionFacts(decisions.get(key), writes.at(-1)?.id ?? 0),
      ...readProgress(history),
    };
  });
  const named = [...objects].filter(([key]) => shorten(key) === key);
  return {
    pods: withStableKeys(pods, shorten),
    created,
    requests,
    evaluations: ofKind(events, 'policy.evaluated'),
    failedCommands: failedCommandsIn(events).map((each) => ({ ...each, error: shorten(each.error) })),
    containers: new Map(
      ofKind(events, 'container.state')
        .filter(({ data }) => data.image)
        .map(({ data }) => [`${shorten(data.pod)} ${data.container}`, data]),
    ),
    end: events.at(-1)?.at ?? 0,
    objects: new Map(named),
    shorten,
  };
}

function objectsIn(events: readonly TraceEvent[]): Map<string, StoredObject> {
  const objects = new Map<string, StoredObject>();
  for (const { id, kind, data } of ofKind(events, 'etcd.put', 'etcd.deleted')) {
    if (bookkeeping.test(data.key)) continue;
    const value = 'value' in data ? data.value : objects.get(data.key)?.value;
    objects.set(data.key, { position: id, value, isDeleted: kind === 'etcd.deleted' });
  }
  return objects;
}

/**
 * Indexes Pods by keys that are stable across runs. Pods with generated names are numbered in the order of
 * their nodes, or left out if they're being deleted.
 */
function withStableKeys(pods: readonly PodFacts[], shorten: (text: string) => string): Map<string, PodFacts> {
  const generated = pods
    .filter(({ family, stopping }) => family && !stopping)
    .sort((a, b) => (a.node ?? '~').localeCompare(b.node ?? '~'));
  const numbered = generated.map((pod, at) => {
    const earlier = generated.slice(0, at).filter(({ family }) => family === pod.family);
    return { ...pod, key: `${shorten(pod.key)} ${earlier.length}` };
  });
  return new Map([...pods.filter(({ family }) => !family), ...numbered].map((pod) => [pod.key, pod]));
}

function decisionFacts(
  cycle: SchedulingCycle | undefined,
  storedAt: number,
): Pick<PodFacts, 'decidedAt' | 'points' | 'unplaced'> {
  const { filtered, scored, selected, failed } = cycle ?? {};
  const { nodes = [], totals = [] } = scored?.data ?? {};
  const refused = filtered?.data.feasible.length === 0 && describeNodeRefusals(filtered.data.refused);
  return {
    decidedAt: (failed ?? selected)?.id ?? storedAt,
    points: new Map(nodes.map((node, at) => [node, totals[at] ?? 0])),
    ...(failed && { unplaced: refused || describeCycleFailure(failed.data) }),
  };
}

function readProgress(history: PodHistory): Omit<PodFacts, 'name' | 'failure' | 'decidedAt' | 'points'> {
  const { key, last, events, deletion } = history;
  const states = ofKind(events, 'container.state').filter(({ data }) => data.container !== 'pause');
  const [exitCode] = readContainerHistories(history).flatMap((container) => {
    const code = container.states.at(-1)?.data.exitCode;
    return code === undefined || (container.isInit && code === 0) ? [] : code;
  });
  return {
    key,
    node: last.spec.nodeName,
    stage: states.at(-1)?.data.state ?? (last.spec.nodeName ? 'bound' : 'stored'),
    stopping: deletion !== undefined,
    stuck: stuckReason(last),
    exitCode,
    runningAt: states.find(({ data }) => data.state === 'running')?.at,
    restarts: containerStatusesOf(last).reduce((sum, { restartCount }) => sum + restartCount, 0),
    isReady: isReady(last),
    containerNames: last.spec.containers.map(({ name }) => name),
  };
}
