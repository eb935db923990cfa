/** Test helpers that create Pods and inspect their containers. */
import type { Cluster } from '#engine';
import type { Node } from '../../src/containerd/tasks/task.ts';
import { runtimes } from '../../src/containerd/tasks/task.ts';
import type { Simulation } from '../../src/sim/simulation.ts';
import { privateField } from '../private-field.ts';

export const nginx = { name: 'web', image: 'nginx' };

export const shellContainer = (name: string, script: string, more: object = {}): object => ({
  name,
  image: 'busybox',
  command: ['sh', '-c', script],
  ...more,
});

export const createPod = (cluster: Cluster, name: string, spec: object): Promise<unknown> =>
  cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec } as never);

export async function output(cluster: Cluster, line: string): Promise<string> {
  const { stdout, stderr } = await cluster.kubectl(line);
  return stdout + stderr;
}

export const containerOf = (cluster: Cluster, pod: string) => cluster.pod(pod)?.status.containerStatuses?.[0];

/** Returns each time that a container entered `state`, with the simulated time in `seconds`. */
export const transitionsTo = (cluster: Cluster, state: 'running' | 'exited') =>
  cluster.trace
    .ofKind('container.state')
    .flatMap(({ at, data }) => (data.state === state ? { ...data, seconds: at / 1e6 } : []));

export const runtimeOf = (cluster: Cluster): Node =>
  runtimes(privateField<Simulation>(cluster, '#sim')).get('containerd/node-1') as Node;
