/** The facts in a run's trace that we compare with another run's: its Pods, requests and stored objects. */

import type { Pod, TraceEvent } from '#engine';
import { type PodProgress, podsAfter } from '../../../explain/questions/pod-progress.ts';
import { containerStatusesOf, isReady } from '../../../explain/questions/pod-state.ts';
import { nameOf, ofKind, PODS } from '../../../explain/questions/run.ts';
import { type Cycle, decisionsOf } from '../../../explain/questions/scheduling.ts';
import { answerWords } from '../../base/words/answer-words.ts';
import { failureWords, refusalsInWords } from '../../base/words/refusal-words.ts';
import { type FailedCommand, failedCommandsIn } from './failed-command.ts';
import { podWords, shortenerOf } from './generated-names.ts';

/** A Pod with a generated name has a `key` such as `default/web-… 2`, so that it has a counterpart in another run. */
export interface PodFacts extends Readonly<PodProgress> {
  /** The Pod's name, as the card's sentence gives it. */
  readonly name: string;
  /** The start of its name, if the rest is generated. */
  readonly family?: string | undefined;
  /** How many events had happened when the scheduler decided, or when the Pod was stored. */
  readonly decidedAt: number;
  readonly points: ReadonlyMap<string, number>;
  /** Why no node could run it. */
  readonly unplaced?: string;
  /** The cluster's time when its first container was running. */
  readonly runningAt?: number;
  /** How often its containers were restarted. */
  readonly restarts: number;
  /** The kernel killed one of its containers for using too much memory. */
  readonly isOomKilled: boolean;
  readonly isReady: boolean;
  /** The containers in its spec. */
  readonly containerNames: readonly string[];
}

/** A request from kubectl or from the reader's program. */
export interface RequestFacts {
  /** The same request has the same identity in another run. */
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
  /** How many Pods each family has had. */
  readonly created: ReadonlyMap<string, number>;
  readonly requests: readonly RequestFacts[];
  readonly failedCommands: readonly FailedCommand[];
  /** Each container as containerd last created it, by its Pod and its name. */
  readonly containers: ReadonlyMap<string, TraceEvent<'container.state'>['data']>;
  /** The cluster's time at the last event. */
  readonly end: number;
  /** The last version of each object, by its key in etcd, without the cluster's bookkeeping and generated names. */
  readonly objects: ReadonlyMap<string, StoredObject>;
  /** Takes the endings off the run's generated names. */
  readonly shorten: (text: string) => string;
}

/** Keys that components write all the time, whatever the reader does. */
const bookkeeping =
  /^(?!\/registry\/)|^\/registry\/(events|services\/endpoints|leases|minions|masterleases|csinodes|ranges)\//;

interface OpenRequest {
  readonly actor: string;
  method: string;
  verb: string;
  resource: string;
  name: string;
  groups?: readonly string[];
}

export function factsOf(events: readonly TraceEvent[]): RunFacts {
  const shorten = shortenerOf(events);
  const running = new Map<string, number>();
  const asked = new Map<number, OpenRequest>();
  const requests: RequestFacts[] = [];
  for (const [index, event] of events.entries()) {
    const position = index + 1;
    switch (event.kind) {
      case 'request.sent':
        if (event.actor === 'kubectl' || event.actor === 'program')
          asked.set(event.data.request, {
            actor: event.actor,
            method: event.data.method,
            verb: '',
            resource: '',
            name: '',
          });
        break;
      case 'request.received':
        Object.assign(asked.get(event.data.request) ?? {}, {
          verb: event.data.verb,
          resource: event.data.resource,
          name: event.data.name ?? '',
        });
        break;
      case 'request.authenticated':
        Object.assign(asked.get(event.data.request) ?? {}, { groups: event.data.groups });
        break;
      case 'response.sent': {
        const request = asked.get(event.data.request);
        if (!request) break;
        const { status, message = '' } = event.data;
        const { actor, verb, resource, name, groups = [] } = request;
        requests.push({
          identity: `${actor} ${verb} ${resource} ${shorten(name)}`,
          position,
          status,
          groups,
          ...(status >= 400 && { refused: shorten(answerWords(status, message, request)) }),
        });
        break;
      }
      case 'container.state':
        if (event.data.state !== 'running' || event.data.container === 'pause') break;
        if (!running.has(event.data.pod)) running.set(event.data.pod, event.at);
        break;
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
  const pods = [...podsAfter(events)].map(([key, pod]): PodFacts => {
    const runningAt = running.get(key);
    const stored = objects.get(PODS + key);
    const storedAt = stored?.position ?? events.length;
    return {
      ...pod,
      name: podWords(shorten(nameOf(key))),
      family: familyOf(key),
      ...decisionFacts(decisions.get(key), storedAt),
      ...storedFacts(stored?.value as Pod | undefined),
      ...(runningAt !== undefined && { runningAt }),
    };
  });
  const named = [...objects].filter(([key]) => shorten(key) === key);
  return {
    pods: withStableKeys(pods, shorten),
    created,
    requests,
    failedCommands: failedCommandsIn(events).map(({ name, error }) => ({ name, error: shorten(error) })),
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

/** The Pods of a family are numbered in the order of their nodes. Those that are being deleted have no counterpart. */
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
  cycle: Cycle | undefined,
  storedAt: number,
): Pick<PodFacts, 'decidedAt' | 'points' | 'unplaced'> {
  const { filtered, scored, selected, failed } = cycle ?? {};
  const { nodes = [], totals = [] } = scored?.data ?? {};
  const refused = filtered?.data.feasible.length === 0 && refusalsInWords(filtered.data.refused);
  return {
    decidedAt: (failed ?? selected)?.id ?? storedAt,
    points: new Map(nodes.map((node, at) => [node, totals[at] ?? 0])),
    ...(failed && { unplaced: refused || failureWords(failed.data) }),
  };
}

function storedFacts(
  pod: Pod | undefined,
): Pick<PodFacts, 'restarts' | 'isOomKilled' | 'isReady' | 'containerNames'> {
  const statuses = containerStatusesOf(pod);
  return {
    restarts: statuses.reduce((sum, { restartCount }) => sum + restartCount, 0),
    isOomKilled: statuses.some(
      ({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.reason === 'OOMKilled',
    ),
    isReady: isReady(pod),
    containerNames: pod?.spec.containers.map(({ name }) => name) ?? [],
  };
}
