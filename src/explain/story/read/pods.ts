/** What happened to a Pod, from the scheduler's choice to its containers. */

import type { TraceEvent } from '#engine';
import type { Container, Pod } from '../../../engine/api/generated/core-v1.ts';
import { fullImageName } from '../../../engine/api/image-reference.ts';
import { objectKey } from '../../../engine/api/object.ts';
import { podTable } from '../../../engine/apiserver/resources/pods/pod-table.ts';
import { isStandIn } from '../../../engine/containerd/images/image-programs.ts';
import type { Micros } from '../../../engine/sim/time.ts';
import { sandboxOf } from '../../questions/containers.ts';
import { columnsOf } from '../../questions/pod-columns.ts';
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
  const isAbout = ({ data }: { readonly data: { readonly pod: string } }): boolean =>
    data.pod === objectKey(pod);
  const sandboxCall = callsFor(run, pod, 'RunPodSandbox')[0];
  const sandboxAnswer = answerTo(run, sandboxCall);
  const { initContainers = [], containers, volumes = [], nodeName, hostNetwork = false } = pod.spec;
  return definedOnly({
    name: pod.metadata.name ?? '',
    namespace: pod.metadata.namespace ?? '',
    storedAt: first.at,
    node: nodeName,
    decidedAt: run.timeOf(decision?.selected ?? decision?.failed),
    boundAt: versions.find(({ object }) => object.spec.nodeName)?.at,
    heardAt: run.timeOf(run.ofKind('kubelet.pod').find(isAbout)),
    volumes: volumes.map(({ name, ...source }) =>
      definedOnly({
        name,
        type: Object.keys(source)[0] ?? '',
        mountedAt: run.timeOf(
          run.ofKind('volume.mounted').find((each) => isAbout(each) && each.data.volume === name),
        ),
      }),
    ),
    sandbox: definedOnly({
      askedAt: run.timeOf(sandboxCall),
      cabledAt: run.timeOf(
        run
          .ofKind('cni.answered')
          .findLast((each) => !each.data.error && run.causeOf(each, 'cri.called') === sandboxCall),
      ),
      readyAt: sandboxAnswer?.data.error ? undefined : run.timeOf(sandboxAnswer),
    }),
    ip: versions.find(({ object }) => object.status?.podIP)?.object.status?.podIP,
    usesHostNetwork: hostNetwork,
    owner: pod.metadata.ownerReferences?.[0]?.kind,
    containers: [...initContainers, ...containers].map(
      (container): StoryContainer => ({
        ...readContainer(run, pod, container),
        role: containers.includes(container)
          ? 'main'
          : container.restartPolicy === 'Always'
            ? 'sidecar'
            : 'init',
        isReaders: added.includes(container.name),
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
  container: Container,
): Omit<StoryContainer, 'role' | 'isReaders'> {
  const { name, image = '' } = container;
  const isAbout = ({
    data,
  }: {
    readonly data: { readonly pod: string; readonly container: string };
  }): boolean => data.pod === objectKey(pod) && data.container === name;
  const states = run.ofKind('container.state').filter(isAbout);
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
  const probes = run.ofKind('probe.finished').filter(isAbout).slice(0, PROBES_MAX);
  return definedOnly({
    name,
    image,
    isStandIn: isStandIn(image),
    pull: pullOf(run, pod, image),
    runs,
    probes: probes.map(({ at, data }) => ({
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

function pullOf(run: RunIndex, pod: Pod, image: string): StoryContainer['pull'] {
  const call = callsFor(run, pod, 'PullImage').find(
    ({ data }) =>
      fullImageName((data.request as { image?: { image: string } }).image?.image ?? '') ===
      fullImageName(image),
  );
  const answer = answerTo(run, call);
  if (!call || !answer) return undefined;
  const layers = run.ofKind('layer.unpacked').filter((layer) => run.causeOf(layer, 'cri.called') === call);
  return {
    from: run.since(call.at),
    to: run.since(answer.at),
    failed: answer.data.error !== undefined,
    layers: layers.map(({ at, data }) => ({ bytes: data.bytes, at: run.since(at) })),
  };
}

const callsFor = (run: RunIndex, pod: Pod, method: string): TraceEvent<'cri.called'>[] =>
  run
    .ofKind('cri.called')
    .filter(({ data }) => data.method === method && sandboxOf(data)?.uid === pod.metadata.uid);

const answerTo = (run: RunIndex, call: TraceEvent | undefined): TraceEvent<'cri.answered'> | undefined =>
  call && run.ofKind('cri.answered').find(({ cause }) => cause === call.id);

type Defined<T> = { [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & {
  [K in keyof T as undefined extends T[K] ? K : never]?: Exclude<T[K], undefined>;
};

/** Leaves out the fields that are undefined, as JSON does. */
export const definedOnly = <const T extends object>(object: T): Defined<T> =>
  Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)) as Defined<T>;
