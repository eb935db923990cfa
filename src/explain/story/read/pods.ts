/** What happened to a Pod, from the scheduler's choice to its containers. */

import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import { objectKey } from '@one-pod/simulator/api/object.ts';
import { podTable } from '@one-pod/simulator/internal/apiserver/resources/pods/pod-table.ts';
import { isStandIn } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import type { Micros } from '@one-pod/simulator/sim/time.ts';
import { columnsOf } from '../../questions/pod-columns.ts';
import { readPodHistories } from '../../questions/pod-history.ts';
import { type ContainerLife, readPodLife } from '../../questions/pod-life.ts';
import { ofKind } from '../../questions/run.ts';
import type { SchedulingCycle } from '../../questions/scheduling.ts';
import type { StoryContainer, StoryPod } from '../story.ts';
import type { RunIndex, StoredObject } from './run.ts';

const RUNS_MAX = 4;
const PROBES_MAX = 6;
const TABLE_ROWS = 6;

/** Reads a Pod's timeline. `added` has the names of the containers that the reader's webhook added. */
export function readStoryPod(
  run: RunIndex,
  stored: StoredObject<Pod>,
  decision: SchedulingCycle | undefined,
  added: readonly string[],
): StoryPod {
  const { last: pod, first, versions } = stored;
  const history = readPodHistories(run.trace, true).find(
    ({ last }) => last.metadata.uid === pod.metadata.uid,
  );
  const {
    events,
    sandboxes: [sandbox],
    containers,
  } = readPodLife(run.trace, objectKey(pod), history);
  const { volumes = [], nodeName, hostNetwork = false } = pod.spec;
  const mainCount = pod.spec.containers.length;
  return definedOnly({
    name: pod.metadata.name ?? '',
    namespace: pod.metadata.namespace ?? '',
    storedAt: first.at,
    node: nodeName,
    decidedAt: run.timeOf(decision?.selected ?? decision?.failed),
    boundAt: versions.find(({ object }) => object.spec.nodeName)?.at,
    heardAt: run.timeOf(ofKind(events, 'kubelet.pod')[0]),
    volumes: volumes.map(({ name }) =>
      definedOnly({
        name,
        mountedAt: run.timeOf(ofKind(events, 'volume.mounted').find(({ data }) => data.volume === name)),
      }),
    ),
    sandbox: definedOnly({
      askedAt: run.timeOf(sandbox?.called),
      cabledAt: run.timeOf(ofKind(sandbox?.events ?? [], 'cni.answered').findLast(({ data }) => !data.error)),
      readyAt: sandbox?.answeredAt && !sandbox.answer?.error ? run.since(sandbox.answeredAt) : undefined,
    }),
    ip: versions.find(({ object }) => object.status?.podIP)?.object.status?.podIP,
    usesHostNetwork: hostNetwork,
    owner: pod.metadata.ownerReferences?.[0]?.kind,
    containers: [...containers.slice(mainCount), ...containers.slice(0, mainCount)].map(
      (container): StoryContainer => ({
        ...readContainer(run, pod, container),
        role: containers.indexOf(container) < mainCount ? 'main' : container.isInit ? 'init' : 'sidecar',
        isReaders: added.includes(container.spec.name),
      }),
    ),
    statuses: statusesOf(stored),
  });
}

export function statusesOf({ versions }: StoredObject<Pod>): StoryPod['statuses'] {
  return versions
    .map(({ object, at, put }) => ({ at, ...columnsOf(object, put.at) }))
    .filter(
      ({ status, ready }, index, all) => status !== all[index - 1]?.status || ready !== all[index - 1]?.ready,
    );
}

/**
 * Formats Pods like `kubectl get pods`. Running that command would advance the clock, and the Pods could
 * change.
 */
export function formatPodTable(pods: readonly StoredObject<Pod>[], now: Micros): string {
  const rows = pods
    .flatMap(({ last, isDeleted }) => (isDeleted ? [] : [podTable.cells(last, now).slice(0, 3).map(String)]))
    .slice(0, TABLE_ROWS);
  if (rows.length === 0) return '';
  const width = (column: number): number => Math.max(5, ...rows.map((row) => row[column]?.length ?? 0)) + 2;
  const lines = [['NAME', 'READY', 'STATUS'], ...rows].map(
    ([name = '', ready = '', status]) => name.padEnd(width(0)) + ready.padEnd(width(1)) + status,
  );
  return [...lines, ...(pods.length > TABLE_ROWS ? ['…'] : [])].join('\n');
}

function readContainer(
  run: RunIndex,
  pod: Pod,
  { spec: container, states, probes, pulls }: ContainerLife,
): Omit<StoryContainer, 'role' | 'isReaders'> {
  const { name, image = '' } = container;
  const runs = states
    .filter(({ data }) => data.state === 'created')
    .slice(0, RUNS_MAX)
    .map((created) => {
      const became = (state: string) =>
        states.find(({ data }) => data.id === created.data.id && data.state === state);
      return definedOnly({
        createdAt: run.since(created.at),
        startedAt: run.timeOf(became('running')),
        exitedAt: run.timeOf(became('exited')),
        exitCode: became('exited')?.data.exitCode,
      });
    });
  return definedOnly({
    name,
    image,
    isStandIn: isStandIn(image),
    pull: pullOf(run, pulls),
    runs,
    probes: probes.slice(0, PROBES_MAX).map(({ at, data }) => ({
      at: run.since(at),
      probe: data.probe,
      passed: data.result === 'success',
    })),
    hasReadinessProbe: container.readinessProbe !== undefined,
    hasMemoryLimit: [container, pod.spec].some(
      ({ resources }) => resources?.limits?.['memory'] !== undefined,
    ),
  });
}

function pullOf(run: RunIndex, [pull]: ContainerLife['pulls']): StoryContainer['pull'] {
  if (!pull?.answeredAt) return undefined;
  return {
    from: run.since(pull.called.at),
    to: run.since(pull.answeredAt),
    failed: pull.answer?.error !== undefined,
    layers: ofKind(pull.events, 'layer.unpacked').map(({ data }) => ({ bytes: data.bytes })),
  };
}

type Defined<T> = { [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & {
  [K in keyof T as undefined extends T[K] ? K : never]?: Exclude<T[K], undefined>;
};

/** Leaves out the fields that are undefined, as JSON does. */
export const definedOnly = <const T extends object>(object: T): Defined<T> =>
  Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)) as Defined<T>;
