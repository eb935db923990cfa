/**
 * The kubelet's HTTP server on port 10250, which the API server calls for logs, exec, attach and port
 * forwarding. This module is loaded on the first request.
 * Source: pkg/kubelet/server/server.go, pkg/kubelet/kubelet_pods.go, 1.36.4.
 */

import {
  type KubeletRequest,
  type KubeletServer,
  openUrl,
  streamUrls,
} from '../../api/client/pod-streams.ts';
import type { ContainerStatus } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, objectKey } from '../../api/object.ts';
import { CriError } from '../../api/types/cri-v1.ts';
import { loggedContainers } from '../../linux/log-files.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { STEP } from '../../sim/step.ts';
import { statusOf } from '../status/pod-status.ts';
import type { WorkerContext } from '../worker-context.ts';
import { readLog } from './container-logs.ts';
import { createPortForwarder } from './port-forward.ts';
import { resourceMetrics } from './resource-metrics.ts';

type ServerResponse = ReturnType<KubeletServer>;

/**
 * Answers a request. Its trace events belong to the textbook's step 21, which is about running containers.
 */
export const serve = (context: WorkerContext, request: KubeletRequest): ServerResponse =>
  context.sim.inStep(STEP.runc, () => handleRequest(context, request));

async function handleRequest(context: WorkerContext, request: KubeletRequest): ServerResponse {
  if (context.rejectsClients) return { status: 401, body: 'Unauthorized' };
  if (context.cri.refusal && !request.path.startsWith('/containerLogs/'))
    return { status: 503, body: String(context.cri.refusal) };
  if (request.path === '/metrics/resource') return { status: 200, body: await resourceMetrics(context) };
  const [, action = '', namespace = '', name = '', container = ''] = request.path.split('/');
  const worker = [...context.workers.values()].find(({ pod }) => objectKey(pod) === `${namespace}/${name}`);
  if (!worker) return { status: 404, body: `pod "${name}" not found` };
  if (action === 'portForward') return { status: 200, body: await createPortForwarder(context, worker.pod) };
  if (action === 'containerLogs') return containerLogs(context, worker.pod, container, request);
  // The runtime knows of a container before the Pod's status does, for example while a postStart hook runs.
  const labelSelector = { 'io.kubernetes.pod.uid': worker.uid, 'io.kubernetes.container.name': container };
  const { containers } = await context.cri.poll('ListContainers', { filter: { labelSelector } });
  const id = containers.find(({ state }) => state === 'CONTAINER_RUNNING')?.id;
  if (!id) return { status: 404, body: `container not found ("${container}")` };
  return stream(context, action === 'exec' ? 'Exec' : 'Attach', id, request);
}

async function stream(
  { sim, cri }: WorkerContext,
  method: 'Exec' | 'Attach',
  containerId: string,
  { command, query, stdin }: KubeletRequest,
): ServerResponse {
  const options = {
    containerId,
    ...(query.tty === 'true' && { tty: true }),
    ...((stdin || query.stdin === 'true') && { stdin: true }),
    stdout: true,
    ...(query.tty !== 'true' && { stderr: true }),
  };
  try {
    const { url } =
      method === 'Exec'
        ? await cri.call('Exec', { ...options, cmd: [...command] })
        : await cri.call('Attach', options);
    const connect = openUrl(streamUrls(sim), url);
    return { status: 200, body: await connect(stdin, query.stdin === 'true') };
  } catch (error) {
    if (!(error instanceof CriError)) throw error;
    return { status: 500, body: error.message };
  }
}

async function containerLogs(
  context: WorkerContext,
  pod: ReadonlyPod,
  container: string,
  { query }: KubeletRequest,
): ServerResponse {
  const { sim, cri, statuses } = context;
  const status = statusOf(statuses.get(pod), container);
  const target = findContainerWithLog(status, pod.metadata.name ?? '', container, query.previous === 'true');
  if ('refusal' in target) return { status: 400, body: target.refusal };
  try {
    const { status: runtimeStatus } = await cri.call('ContainerStatus', { containerId: target.id });
    const isRunning = async (): Promise<boolean> =>
      !context.isStopped &&
      (await context.options.runtime.ListContainers({})).containers.some(
        ({ id, state }) => id === target.id && state === 'CONTAINER_RUNNING',
      );
    // The simulator starts server programs lazily. Reopening the log starts this one, so that it has a log.
    if (!loggedContainers(sim).has(target.id))
      await cri.poll('ReopenContainerLog', { containerId: target.id });
    const source = { pod: objectKey(pod), container, id: target.id, path: runtimeStatus.logPath };
    return { status: 200, body: readLog(context, source, query, isRunning) };
  } catch (error) {
    if (!(error instanceof CriError)) throw error;
    // A real kubelet has already sent HTTP status 200, so the error looks like a line of the log.
    return { status: 200, body: `unable to retrieve container logs for containerd://${target.id}` };
  }
}

const idOf = (containerID = ''): string => containerID.replace('containerd://', '');

/** Returns the runtime's id of the container (current or previous) whose log to read, or an error message. */
function findContainerWithLog(
  status: DeepReadonly<ContainerStatus> | undefined,
  pod: string,
  container: string,
  previous: boolean,
): { readonly id: string } | { readonly refusal: string } {
  const which = `container "${container}" in pod "${pod}"`;
  if (!status) return { refusal: `${which} is not available` };
  const { state, lastState } = status;
  const last = lastState?.terminated?.containerID;
  if (previous) return last ? { id: idOf(last) } : { refusal: `previous terminated ${which} not found` };
  const id = (state?.running && status.containerID) || state?.terminated?.containerID || last;
  if (id) return { id: idOf(id) };
  const reason = state?.waiting?.reason;
  if (!reason) return { refusal: `${which} is waiting to start - no logs yet` };
  const reasonMessages: Readonly<Record<string, string>> = {
    ErrImagePull: "image can't be pulled",
    ImagePullBackOff: 'trying and failing to pull image',
  };
  return { refusal: `${which} is waiting to start: ${reasonMessages[reason] ?? reason}` };
}
