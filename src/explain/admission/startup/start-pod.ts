/** Starts one Pod on a cluster of its own, which has the nodes and objects that the Pod asks for. */
import { Cluster, host, type Pod } from '#engine';
import type { ContainerStatus } from '../../../engine/api/generated/core-v1.ts';
import { deepCopy } from '../../../engine/api/object.ts';
import { fitCluster, prepare } from '../../manifest/fit.ts';
import { containersOf } from './changed-pods.ts';
import { hasKnownImage } from './known.ts';

export interface StartFailure {
  /** Missing if the Pod never got to a kubelet. */
  readonly container?: string;
  /** Such as `CreateContainerConfigError` or `CrashLoopBackOff`. */
  readonly reason: string;
  /** The kubelet's message, or the error in the container's log. */
  readonly message: string;
  readonly exitCode?: number;
}

/** A crashing Pod is Running first, and nginx tries a taken port for 2.5 seconds. */
const WATCHED = '5s';

export async function startPod(given: Pod): Promise<StartFailure[]> {
  const pod = portable(given);
  const fit = fitCluster([pod], { workers: 1 });
  const { clusterCreated } = host;
  // Otherwise, the runtime would send this cluster's whole trace to the page.
  host.clusterCreated = () => {};
  try {
    const cluster = new Cluster(fit.options);
    await prepare(cluster, fit);
    return await failuresOf(cluster, pod);
  } catch (error) {
    return [{ reason: 'Rejected', message: String(error) }];
  } finally {
    host.clusterCreated = clusterCreated;
  }
}

/** The same Pod for any node, with a stand-in for each image that we don't know. */
function portable(given: Pod): Pod {
  const { nodeName, nodeSelector, schedulerName, schedulingGates, ...spec } = deepCopy<Pod>(given).spec;
  delete spec.affinity?.nodeAffinity;
  const pod = { ...given, spec };
  for (const container of containersOf(pod))
    if (!hasKnownImage(container)) container.image = 'example.com/stand-in';
  return pod;
}

async function failuresOf(cluster: Cluster, pod: Pod): Promise<StartFailure[]> {
  const { name = '', namespace = '' } = pod.metadata;
  await cluster.create(pod);
  await cluster.until({ pod: name, namespace, settled: true }, { deadline: '30s' });
  await cluster.sleep(WATCHED);
  const stored = cluster.pod(`${namespace}/${name}`) as Pod;
  const { phase, initContainerStatuses = [], containerStatuses = [] } = stored.status;
  const failures: StartFailure[] = [];
  for (const status of [...initContainerStatuses, ...containerStatuses]) {
    const failure = await failureOf(cluster, stored, status);
    if (failure) failures.push(failure);
  }
  const isStuck = failures.length === 0 && (phase === 'Pending' || phase === 'Failed');
  return isStuck ? [{ reason: phase, message: '' }] : failures;
}

async function failureOf(
  cluster: Cluster,
  { metadata, spec }: Pod,
  status: ContainerStatus,
): Promise<StartFailure | undefined> {
  const { name: container, state, lastState } = status;
  const ended = state?.terminated ?? lastState?.terminated;
  if (!ended) {
    const { reason, message = '' } = state?.waiting ?? {};
    if (!reason || reason === 'PodInitializing') return undefined;
    return { container, reason, message: message.replace(/ \(pod: .*/, '') };
  }
  const { exitCode } = ended;
  const init = spec.initContainers?.find(({ name }) => name === container);
  const policy = (init ?? spec.containers.find(({ name }) => name === container))?.restartPolicy;
  const mustStay = (init ? policy : (policy ?? spec.restartPolicy)) === 'Always';
  if (exitCode === 0 && !mustStay) return undefined;
  if (ended.reason === 'OOMKilled') return { container, exitCode, reason: ended.reason, message: '' };
  const { stdout } = await cluster.kubectl(
    `logs ${metadata.name} -n ${metadata.namespace} -c ${container}${state?.running ? ' -p' : ''}`,
  );
  const lines = exitCode === 0 ? [] : stdout.trim().split('\n');
  return {
    container,
    exitCode,
    reason: (policy ?? spec.restartPolicy) === 'Never' ? 'Error' : 'CrashLoopBackOff',
    message:
      ended.message ?? lines.find((line) => /^(?:nginx: \[emerg\]|Error:)/.test(line)) ?? lines.at(-1) ?? '',
  };
}
