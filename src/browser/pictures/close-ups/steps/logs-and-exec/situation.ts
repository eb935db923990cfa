/** The state of a Pod, its node, one of its containers and that container's log file, at one moment of a run. */

import { hasQuorum } from '@one-pod/simulator/internal/raft/quorum.ts';
import type { Pod, TraceEvent } from '#engine';
import { isCreation, ofKind, PODS, type Run } from '../../../../../explain/questions/run.ts';

export interface Situation {
  readonly pod: 'none' | 'stored' | 'terminating' | 'gone';
  readonly nodeName: string | undefined;
  readonly node: 'up' | 'off' | 'cut off';
  readonly hasServer: boolean;
  /** Whether a majority of etcd's members is running. */
  readonly hasEtcd: boolean;
  readonly hasKubelet: boolean;
  readonly hasRuntime: boolean;
  readonly container: string;
  readonly hasOtherContainers: boolean;
  /** The start of the container's ID, which changes with each restart. */
  readonly id: string | undefined;
  /** The name of the container's main program. */
  readonly program: string;
  readonly process: 'none' | 'running' | 'exited' | 'replaced';
  /** The log file's name, such as `0.log`. */
  readonly fileName: string;
  readonly file: 'none' | 'there' | 'gone';
}

/** Selects a container instance. The default is the newest instance of the Pod's first container. */
export interface ContainerSelector {
  readonly container?: string | undefined;
  /** The instance's ID, or the start of it. */
  readonly id?: string | undefined;
}

export function readSituationAt(
  run: Run,
  key: string,
  eventId: number,
  target: ContainerSelector,
): Situation {
  const events = run.events.slice(0, eventId);
  const writes = ofKind(events, 'etcd.put', 'etcd.deleted').filter(({ data }) => data.key === PODS + key);
  const puts = ofKind(writes, 'etcd.put');
  const pod = puts.at(-1)?.data.value as Pod | undefined;
  const nodeName = pod?.spec.nodeName;
  const container = target.container || (pod?.spec.containers[0]?.name ?? '');
  const life = events.slice(puts.findLast(isCreation)?.id);
  const states = ofKind(life, 'container.state').filter(
    ({ data }) => data.pod === key && data.container === container,
  );
  const instances = states.filter(({ data }) => data.state === 'created').map(({ data }) => data);
  const instance = instances.find(({ id }) => target.id && id.startsWith(target.id)) ?? instances.at(-1);
  const state = states.findLast(({ data }) => data.id === instance?.id)?.data.state ?? 'created';

  const faults = new Set<string>();
  for (const { kind, data } of ofKind(events, 'fault.began', 'fault.ended'))
    faults[kind === 'fault.began' ? 'add' : 'delete'](Object.entries(data).flat().join(' '));
  const runs = (...names: readonly unknown[]): boolean =>
    names.every((name) => !faults.has(`component ${name}`));
  const reach = faults.has(`node ${nodeName}`) ? 'cut off' : 'up';
  const stored = pod?.metadata.deletionTimestamp ? 'terminating' : 'stored';
  return {
    pod: writes.at(-1)?.kind === 'etcd.deleted' ? 'gone' : pod ? stored : 'none',
    nodeName,
    node: runs(nodeName) ? reach : 'off',
    hasServer: runs('kube-apiserver', 'control-plane'),
    hasEtcd: hasEtcdQuorum(events, runs),
    hasKubelet: runs(nodeName, `kubelet/${nodeName}`),
    hasRuntime: runs(nodeName, `containerd/${nodeName}`),
    container,
    hasOtherContainers: (pod?.spec.containers.length ?? 0) + (pod?.spec.initContainers?.length ?? 0) > 1,
    id: instance?.id.slice(0, 12),
    program: baseName(instance?.args?.find((word) => !/entrypoint|stand-in|^-/.test(word)) ?? container),
    process: instance !== instances.at(-1) ? 'replaced' : state === 'created' ? 'none' : state,
    fileName: `${instance ? instances.indexOf(instance) : 0}.log`,
    file: instance && state !== 'created' ? readLogFileState(life, instance.id) : 'none',
  };
}

function hasEtcdQuorum(events: readonly TraceEvent[], runs: (member: string) => boolean): boolean {
  const states = ofKind(events, 'raft.state').map(({ data }) => data);
  const conf = states.at(-1)?.conf;
  if (!conf) return runs('etcd-1');
  return hasQuorum(conf, (member) => states.findLast(({ name }) => name === member)?.role !== 'stopped');
}

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

function readLogFileState(events: readonly TraceEvent[], id: string): Situation['file'] {
  let isThere = true;
  for (const { kind, data } of ofKind(
    events,
    'log.removed',
    'log.read',
    'exec.started',
    'exec.finished',
    'cri.called',
  )) {
    if (kind !== 'cri.called') {
      if (data.id === id) isThere = 'log' in data;
    } else if ((data.request as { containerId?: string }).containerId === id) {
      if (data.method === 'RemoveContainer') isThere = false;
      if (data.method === 'ReopenContainerLog') isThere = true;
    }
  }
  return isThere ? 'there' : 'gone';
}
