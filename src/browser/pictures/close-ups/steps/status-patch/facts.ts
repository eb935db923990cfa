/** What the trace says about a Pod's conditions, its readiness probes, and whether it answered requests. */

import type { Pod } from '#engine';
import { removalOf, truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { columnsOf } from '../../../../../explain/questions/pod-columns.ts';
import { aboutPod, isCreation, nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { podVersions, writesOf } from '../../../../../explain/questions/versions.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { toneOfRole } from '../../../shapes/tone.ts';
import { shortImageName } from '../node/image-name.ts';
import {
  type Attempt,
  findAnswerChanges,
  readProbeResults,
  readProxyRequests,
} from '../pod-status/attempts.ts';
import { msOf } from '../pod-status/spans.ts';

export interface PodStatusVersion {
  readonly at: number;
  readonly author: string;
  readonly tone: Tone;
  /** Whether each condition is true, by type. Conditions that haven't been set yet are absent. */
  readonly conditions: Readonly<Record<string, boolean>>;
  /** The conditions that this version added or changed. */
  readonly changed: readonly string[];
  /** A short label for what this version changed, such as "sandbox ready" or "on node-1". */
  readonly news: string;
  readonly phase: string;
  readonly podIP: string | undefined;
  /** `ready` and `status` are the READY and STATUS columns of `kubectl get pods`. */
  readonly ready: string;
  readonly status: string;
}

/** A request to the Pod. A Service would only have forwarded it if `wasReady` is true. */
export interface Visit extends Attempt {
  readonly wasReady: boolean;
}

export interface Facts {
  readonly pod: string;
  /** The name of the program that the first container starts with. */
  readonly program: string;
  /** The condition type of one of the Pod's `readinessGates`, preferring one that isn't met. */
  readonly gate: string | undefined;
  readonly versions: readonly PodStatusVersion[];
  readonly hasProbe: boolean;
  /** How often the Pod's containers were restarted. */
  readonly restarts: number;
  /** When the first container started. */
  readonly startedAt: number | undefined;
  readonly readyAt: number | undefined;
  /** The moments when the container began or stopped answering, as observed by requests and probes. */
  readonly answers: readonly Attempt[];
  readonly probes: readonly Attempt[];
  readonly visits: readonly Visit[];
  /** Whether the Pod is gone from etcd at the end of the run. */
  readonly isDeleted: boolean;
  readonly end: number;
}

const MAX_VERSIONS = 12;
const MAX_ATTEMPTS = 14;

export function read(run: Run, key: string): Facts | undefined {
  const writes = writesOf(run, key);
  const pod = writes.at(-1)?.data.value as Pod | undefined;
  if (!pod?.status.containerStatuses) return undefined;
  const authors = new Map(podVersions(run, key).map(({ event, author }) => [event, author]));
  const versions = writes.map((write, index): PodStatusVersion => {
    const [conditions, before] = [
      conditionsIn(write.data.value),
      conditionsIn(writes[index - 1]?.data.value),
    ];
    const author = isCreation(write) ? undefined : authors.get(write.id);
    const { phase = 'Pending', podIP } = (write.data.value as Pod).status;
    const changed = Object.keys(conditions).filter((type) => conditions[type] !== before[type]);
    const columns = columnsOf(write.data.value as Pod, write.at);
    return {
      at: msOf(write),
      phase,
      podIP,
      author: author?.name ?? 'created',
      tone: toneOfRole(author?.role ?? 'kubectl'),
      conditions,
      changed,
      news: index === 0 ? `image ${pod.spec.containers[0]?.image}` : summarizeChange(changed, pod, columns),
      ...columns,
    };
  });
  const isReadyAt = (time: number): boolean =>
    versions.findLast(({ at }) => at <= time)?.conditions['Ready'] === true;
  const started = ofKind(aboutPod(run, key), 'container.state').find(
    ({ data }) => data.state === 'running' && data.container === pod.spec.containers[0]?.name,
  );
  const probes = readProbeResults(run, key)
    .filter(({ probe }) => probe === 'readiness')
    .map(({ at, works }) => ({ at, works }));
  const visits = readProxyRequests(truncateAtDeletion(run, key), key);
  const gates = (pod.spec.readinessGates ?? []).map(({ conditionType }) => conditionType);
  const gate = gates.find((type) => !versions.at(-1)?.conditions[type]) ?? gates[0];
  const { command = [], args = [], image = '' } = pod.spec.containers[0] ?? {};
  const [word] = [...command, ...args];
  return {
    pod: nameOf(key),
    program: word && !word.startsWith('-') ? word.replace(/.*\//, '') : shortImageName(image),
    gate,
    versions: versions.filter(
      (_, index) => index < MAX_VERSIONS / 2 || index >= versions.length - MAX_VERSIONS / 2,
    ),
    hasProbe: pod.spec.containers.some(({ readinessProbe }) => readinessProbe),
    restarts: pod.status.containerStatuses.reduce((sum, { restartCount }) => sum + restartCount, 0),
    startedAt: started && msOf(started),
    readyAt: versions.find(({ conditions }) => conditions['Ready'])?.at,
    answers: started ? findAnswerChanges(msOf(started), visits, probes).slice(0, MAX_ATTEMPTS) : [],
    probes: thinOut(probes),
    visits: thinOut(visits).map((visit) => ({ ...visit, wasReady: isReadyAt(visit.at) })),
    isDeleted: removalOf(run, key) !== undefined,
    end: msOf(run.events.at(-1) ?? { at: 0 }),
  };
}

function summarizeChange(
  changed: readonly string[],
  pod: Pod,
  { ready, status }: Pick<PodStatusVersion, 'ready' | 'status'>,
): string {
  if (changed.includes('PodScheduled') && changed.length === 1) return `on ${pod.spec.nodeName}`;
  if (changed.includes('PodReadyToStartContainers') && changed.length === 1) return 'sandbox ready';
  return status === 'Running' ? `${ready} ${status}` : status;
}

const conditionsIn = (pod: unknown): Record<string, boolean> =>
  Object.fromEntries(
    ((pod as Pod | undefined)?.status.conditions ?? []).map(({ type, status }) => [type, status === 'True']),
  );

/**
 * Shortens a series longer than `MAX_ATTEMPTS` to the attempts whose result differs from the previous one.
 */
const thinOut = (all: readonly Attempt[]): readonly Attempt[] =>
  all.length <= MAX_ATTEMPTS
    ? all
    : all.filter(({ works }, index) => works !== all[index - 1]?.works).slice(0, MAX_ATTEMPTS);

/** Requests that failed although the Pod was ready. */
export const failedWhileReady = ({ visits }: Facts): Visit[] =>
  visits.filter(({ works, wasReady }) => wasReady && !works);

/** Requests that the Pod answered although it wasn't ready. */
export const answeredWhileNotReady = ({ visits }: Facts): Visit[] =>
  visits.filter(({ works, wasReady }) => works && !wasReady);
