/**
 * What few containers ask for: variables, a program of their own, a security context, a part of a volume, and the
 * Services beside them. Loads for the first one. Source: pkg/kubelet/kubelet_pods.go, 1.36.4.
 */

import type { Container, EphemeralContainer, Pod, Service } from '../api/core-v1.ts';
import { type DeepReadonly, objectKey } from '../api/object.ts';
import { apiEnvironment, type ContainerConfigInput } from './container-config.ts';
import { expanded } from './expansion.ts';
import { resourcesOf } from './linux-resources.ts';
import { ownEnvironment } from './own-environment.ts';
import { writePodFiles } from './pod-files.ts';
import { namespaceOptions } from './sandbox-wishes.ts';
import { securityContextOf } from './security-context.ts';
import { serviceEnvironment } from './service-environment.ts';
import { containersNamed, readySandbox } from './status.ts';
import { volumeDevicesOf, volumeMountsOf } from './volume-mounts.ts';
import type { WorkerContext } from './worker-context.ts';

export type Wishes = Pick<
  ContainerConfigInput,
  'ownEnvironment' | 'serviceEnvironment' | 'securityContext' | 'program' | 'resources' | 'volumeMounts'
>;

export async function wishesOf(
  context: WorkerContext,
  pod: DeepReadonly<Pod>,
  container: DeepReadonly<Container>,
): Promise<Wishes> {
  const { services, pleg, hostIP } = context;
  const podIP = pod.spec.hostNetwork
    ? hostIP
    : (readySandbox(pleg.status(pod.metadata.uid ?? ''))?.network.ip ?? '');
  writePodFiles(context, pod, podIP);
  const linked = pod.spec.enableServiceLinks === false ? [] : [...services.values()].filter(isLinkedTo(pod));
  const ofServices = serviceEnvironment(linked);
  const own = await ownEnvironment(context, pod, container, { podIP, hostIP }, ofServices);
  const known = new Map([...apiEnvironment, ...ofServices, ...own].map(({ key, value }) => [key, value]));
  const { targetContainerName } = container as DeepReadonly<EphemeralContainer>;
  const target =
    targetContainerName === undefined
      ? undefined
      : containersNamed(pleg.status(pod.metadata.uid ?? ''), targetContainerName).at(-1);
  return {
    ownEnvironment: own,
    serviceEnvironment: ofServices,
    program: {
      ...(container.command && { command: container.command.map((word) => expanded(word, known)) }),
      ...(container.args && { args: container.args.map((word) => expanded(word, known)) }),
      ...(container.workingDir && { workingDir: container.workingDir }),
      ...(container.stdin && { stdin: true, stdinOnce: container.stdinOnce }),
      ...(container.tty && { tty: true }),
      ...(container.volumeDevices && { devices: volumeDevicesOf(pod, container) }),
    },
    resources: resourcesOf(pod, container, context),
    securityContext: {
      ...securityContextOf(pod, container),
      namespaceOptions: {
        ...namespaceOptions(context, pod),
        ...(target && { pid: 'TARGET', targetId: target.id }),
      },
    },
    volumeMounts: await volumeMountsOf(context, pod, container, known),
  };
}

/** Services of the Pod's namespace that have an address, but for the API server's own, which every container knows. */
const isLinkedTo =
  (pod: DeepReadonly<Pod>) =>
  (service: DeepReadonly<Service>): boolean =>
    service.metadata.namespace === pod.metadata.namespace &&
    objectKey(service) !== 'default/kubernetes' &&
    (service.spec?.clusterIP ?? 'None') !== 'None';
