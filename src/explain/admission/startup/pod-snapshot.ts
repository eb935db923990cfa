/** Takes a snapshot of a Pod's status, probe results and logs, for the startup check in check.ts. */
import type { Cluster, Container, EventData, Pod } from '#engine';
import type { ContainerStatus } from '../../../engine/api/generated/core-v1.ts';
import { criCallsFor } from '../../questions/containers.ts';
import { aboutPod, ofKind } from '../../questions/run.ts';
import { containersOf } from './changed-pods.ts';

export type ProbeResult = EventData['probe.finished'];

export interface ContainerSnapshot {
  readonly container: Container;
  readonly status: ContainerStatus;
  /** Whether this is an init container that has to exit before the next one starts. False for a sidecar. */
  readonly isInit: boolean;
  /** The last result of each probe that has run. */
  readonly probes: Partial<Record<ProbeResult['probe'], ProbeResult>>;
  /** The failure of a probe that made the kubelet stop the container, if there was one. */
  readonly fatalProbe: ProbeResult | undefined;
}

export interface PodSnapshot {
  readonly pod: Pod;
  /** The containers that have a status. Empty if the Pod never reached a kubelet. */
  readonly containers: readonly ContainerSnapshot[];
  /** The error of the kubelet's last attempt to create the Pod's sandbox. */
  readonly sandboxError: string;
  /** Returns the log of the container's last completed run. */
  logOf(container: ContainerSnapshot): Promise<string>;
}

export function snapshotPod(cluster: Cluster, { metadata: { namespace, name } }: Pod): PodSnapshot {
  const key = `${namespace}/${name}`;
  const pod = cluster.pod(key) as Pod;
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const results = ofKind(aboutPod(cluster.trace, key), 'probe.finished').map(({ data }) => data);
  const sandbox = criCallsFor(cluster.trace, key, 'RunPodSandbox').findLast(({ answer }) => answer);
  return {
    pod,
    containers: containersOf(pod).flatMap((container) => {
      const status = [...initContainerStatuses, ...containerStatuses].find(
        (each) => each.name === container.name,
      );
      const containerResults = results.filter((each) => each.container === container.name);
      const probes = Object.fromEntries(containerResults.map((each) => [each.probe, each]));
      const isInit = !pod.spec.containers.includes(container) && container.restartPolicy !== 'Always';
      const fatalProbe = findFatalProbe(containerResults, container);
      return status ? { container, status, isInit, probes, fatalProbe } : [];
    }),
    sandboxError: sandbox?.answer?.error ?? '',
    async logOf({ container, status }) {
      const flags = `-n ${namespace} -c ${container.name}${status.state?.running ? ' -p' : ''}`;
      return (await cluster.kubectl(`logs ${name} ${flags}`)).stdout;
    },
  };
}

/**
 * Finds the result with which a startup or liveness probe reached its `failureThreshold`, which makes the
 * kubelet stop the container.
 */
function findFatalProbe(results: readonly ProbeResult[], container: Container): ProbeResult | undefined {
  const inARow = { startup: 0, liveness: 0 };
  return results.find(({ probe, result }) => {
    if (probe === 'readiness') return false;
    inARow[probe] = result === 'failure' ? inARow[probe] + 1 : 0;
    return inARow[probe] === container[`${probe}Probe`]?.failureThreshold;
  });
}
