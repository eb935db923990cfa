/**
 * Runs postStart and preStop hooks: a command in the container, an HTTP request to it, or a sleep. This file
 * loads on demand.
 * Source: pkg/kubelet/lifecycle/handlers.go and kuberuntime_container.go, 1.36.4.
 */

import type { Container, HTTPGetAction } from '../../api/generated/core-v1.ts';
import { KUBERNETES_RELEASE } from '../../api/kubernetes-version.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { CriError } from '../../api/types/cri-v1.ts';
import { ConnectionError } from '../../linux/network.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { seconds } from '../../sim/time.ts';
import {
  clientAddress,
  connectToPort,
  describeDialError,
  orConnectionError,
  portNumber,
} from '../prober/probe.ts';
import { formatUrl, probeUrl, requestPath } from '../prober/probe-url.ts';
import { readySandbox } from '../status/status.ts';
import type { WorkerContext } from '../worker-context.ts';

type Handler = NonNullable<NonNullable<Container['lifecycle']>['preStop']>;

export interface LifecycleHook {
  readonly pod: ReadonlyPod;
  readonly container: ReadonlyContainer;
  readonly containerId: string;
  readonly handler: DeepReadonly<Handler>;
}

/** Runs a hook to completion. Returns the kubelet's error message, or undefined on success. */
export async function runHook(context: WorkerContext, hook: LifecycleHook): Promise<string | undefined> {
  const { pod, container, containerId, handler } = hook;
  if (handler.sleep) await context.sim.sleep(seconds(handler.sleep.seconds));
  const { name, namespace, uid } = pod.metadata;
  const failed = `for Container "${container.name}" in Pod "${name}_${namespace}(${uid})" failed - error:`;
  if (handler.httpGet) {
    const why = await runHttpHook(context, hook, handler.httpGet);
    return why && `HTTP lifecycle hook (${handler.httpGet.path ?? ''}) ${failed} ${why}`;
  }
  const cmd = handler.exec?.command;
  if (!cmd) return undefined;
  const command = cmd.join(' ');
  const failure = (why: string, output: string): string =>
    `Exec lifecycle hook ([${command}]) ${failed} ${why}, message: ${JSON.stringify(output)}`;
  try {
    const { exitCode, stdout = '', stderr = '' } = await context.cri.call('ExecSync', { containerId, cmd });
    return exitCode
      ? failure(`command '${command}' exited with ${exitCode}: ${stderr}`, stdout + stderr)
      : undefined;
  } catch (error) {
    if (!(error instanceof CriError)) throw error;
    return failure(String(error), '');
  }
}

/**
 * Sends an `httpGet` hook's request. Returns an error message if there's no response. Any status counts as
 * success.
 */
async function runHttpHook(
  context: WorkerContext,
  { pod, container }: LifecycleHook,
  { port, path = '/' }: DeepReadonly<HTTPGetAction>,
): Promise<string | undefined> {
  const sandbox = readySandbox(context.pleg.status(pod.metadata.uid ?? ''));
  const ip = sandbox?.network.ip || context.hostIP;
  const number = portNumber(port, container) ?? 0;
  const host = `${ip}:${number}`;
  const url = probeUrl('http', ip, number, path);
  const listener = await connectToPort(context, sandbox?.id ?? '', number);
  if (listener instanceof ConnectionError || !listener.http)
    return `Get "${formatUrl(url)}": ${describeDialError(host, listener)}`;
  const { http } = listener;
  const sent = {
    method: 'GET',
    path: requestPath(url),
    headers: { host, 'user-agent': `kube-lifecycle/${KUBERNETES_RELEASE}` },
    body: '',
    client: clientAddress(context, ip),
  };
  const response = await orConnectionError(() => http(sent));
  return response instanceof ConnectionError ? `Get "${formatUrl(url)}": EOF` : undefined;
}
