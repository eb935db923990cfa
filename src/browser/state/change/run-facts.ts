/** The facts in a run's trace that we compare with another run's: its Pods, requests and stored objects. */

import type { Pod, TraceEvent } from '#engine';
import { etcdAt } from '../../../engine/history/history.ts';
import { type PodProgress, podsAfter } from '../../../explain/questions/pod-progress.ts';
import { containerStatusesOf, isReady } from '../../../explain/questions/pod-state.ts';
import { PODS } from '../../../explain/questions/run.ts';
import { type Cycle, decisionsOf } from '../../../explain/questions/scheduling.ts';
import { answerWords } from '../../base/words/answer-words.ts';
import { failureWords, refusalsInWords } from '../../base/words/refusal-words.ts';

export interface PodFacts extends Readonly<PodProgress> {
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
  /** Why it was refused, in a sentence. */
  readonly refused?: string;
}

export interface StoredObject {
  readonly position: number;
  readonly value: unknown;
}

export interface RunFacts {
  readonly pods: ReadonlyMap<string, PodFacts>;
  readonly requests: readonly RequestFacts[];
  /** Objects in etcd at the end that aren't the cluster's own bookkeeping, by their keys. */
  readonly objects: ReadonlyMap<string, StoredObject>;
}

/** Keys that components write all the time, whatever the reader does. */
const bookkeeping = /^(?!\/registry\/)|^\/registry\/(events|leases|minions|masterleases|csinodes|ranges)\//;

interface OpenRequest {
  readonly actor: string;
  method: string;
  verb: string;
  resource: string;
  name: string;
}

export function factsOf(events: readonly TraceEvent[]): RunFacts {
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
      case 'response.sent': {
        const request = asked.get(event.data.request);
        if (!request) break;
        const { status, message = '' } = event.data;
        const { actor, verb, resource, name } = request;
        requests.push({
          identity: `${actor} ${verb} ${resource} ${name}`,
          position,
          status,
          ...(status >= 400 && { refused: answerWords(status, message, request) }),
        });
        break;
      }
      case 'container.state':
        if (event.data.state !== 'running' || event.data.container === 'pause') break;
        if (!running.has(event.data.pod)) running.set(event.data.pod, event.at);
        break;
    }
  }
  const objects = new Map<string, StoredObject>();
  for (const { key, value, event = 0 } of etcdAt({ events, untraced: [] }).keys.values())
    if (!bookkeeping.test(key)) objects.set(key, { position: event, value });
  const decisions = decisionsOf({ events });
  const pods = new Map(
    [...podsAfter(events)].map(([key, pod]): [string, PodFacts] => {
      const runningAt = running.get(key);
      const stored = objects.get(PODS + key);
      const storedAt = stored?.position ?? events.length;
      return [
        key,
        {
          ...pod,
          ...decisionFacts(decisions.get(key), storedAt),
          ...storedFacts(stored?.value as Pod | undefined),
          ...(runningAt !== undefined && { runningAt }),
        },
      ];
    }),
  );
  return { pods, requests, objects };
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
