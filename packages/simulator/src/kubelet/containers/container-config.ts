/**
 * What the kubelet sends with CreateContainer: the command, variables, mounts, limits and security settings.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_container.go (`generateContainerConfig`), kubelet_pods.go, 1.36.4.
 */

import type { EphemeralContainer, Service } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, objectKey } from '../../api/object.ts';
import type { ContainerConfig } from '../../api/types/cri-v1.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { writePodFiles } from '../pods/pod-files.ts';
import { podDirectory } from '../pods/pod-paths.ts';
import { namespaceOptions } from '../pods/sandbox-config.ts';
import { containersNamed, readySandbox } from '../status/status.ts';
import { makeMounts, volumeDevicesOf } from '../volumes/volume-mounts.ts';
import type { WorkerContext } from '../worker-context.ts';
import { expandVariables } from './expansion.ts';
import { linuxResourcesOf } from './linux-resources.ts';
import { securityContextOf } from './security-context.ts';
import { apiEnvironment, serviceEnvironment } from './service-environment.ts';

/**
 * Builds a container's config. `imageRef` is the image's id on the node. Rejects with a StartError if a variable or a
 * mount can't be resolved.
 */
export async function generateContainerConfig(
  context: WorkerContext,
  pod: ReadonlyPod,
  container: ReadonlyContainer,
  imageRef: string,
  restartCount: number,
): Promise<ContainerConfig> {
  const { services, pleg, hostIP, random } = context;
  const { name = '', namespace = '', uid = '' } = pod.metadata;
  const [logSuffix, hash] = [random.hex(8), random.hex(8)];
  const podIP = pod.spec.hostNetwork ? hostIP : (readySandbox(pleg.status(uid))?.network.ip ?? '');
  writePodFiles(context, pod, podIP);

  const linked = pod.spec.enableServiceLinks === false ? [] : [...services.values()].filter(isLinkedTo(pod));
  const serviceVariables = serviceEnvironment(linked);
  const resolver =
    (container.env ?? container.envFrom) &&
    (await context.sim.load(() => import('./container-environment.ts')));
  const declared =
    (await resolver?.resolveEnvironment(context, pod, container, { podIP, hostIP }, serviceVariables)) ?? [];
  const envs = mergeEnvironment(declared, [...apiEnvironment, ...serviceVariables]);
  const variables = new Map(envs.map(({ key, value }) => [key, value]));
  const { targetContainerName } = container as DeepReadonly<EphemeralContainer>;
  const { terminationMessagePath = '/dev/termination-log' } = container;
  const hasOwnHosts = container.volumeMounts?.some(({ mountPath }) => mountPath === '/etc/hosts');
  const target = targetContainerName && containersNamed(pleg.status(uid), targetContainerName).at(-1);

  return {
    metadata: { name: container.name, ...(restartCount > 0 && { attempt: restartCount }) },
    image: { image: imageRef, userSpecifiedImage: container.image ?? '' },
    ...(container.command && { command: container.command.map((word) => expandVariables(word, variables)) }),
    ...(container.args && { args: container.args.map((word) => expandVariables(word, variables)) }),
    ...(container.workingDir && { workingDir: container.workingDir }),
    ...(container.stdin && { stdin: true, stdinOnce: container.stdinOnce }),
    ...(container.tty && { tty: true }),
    ...(container.volumeDevices && { devices: volumeDevicesOf(pod, container) }),
    envs,
    mounts: [
      ...(await makeMounts(context, pod, container, variables)),
      ...(hasOwnHosts ? [] : [{ containerPath: '/etc/hosts', hostPath: `${podDirectory(pod)}/etc-hosts` }]),
      {
        containerPath: terminationMessagePath,
        hostPath: `${podDirectory(pod)}/containers/${container.name}/${logSuffix}`,
      },
    ],
    labels: {
      'io.kubernetes.container.name': container.name,
      'io.kubernetes.pod.name': name,
      'io.kubernetes.pod.namespace': namespace,
      'io.kubernetes.pod.uid': uid,
    },
    annotations: {
      'io.kubernetes.container.hash': hash,
      'io.kubernetes.container.restartCount': String(restartCount),
      'io.kubernetes.container.terminationMessagePath': terminationMessagePath,
      'io.kubernetes.container.terminationMessagePolicy': container.terminationMessagePolicy ?? 'File',
      'io.kubernetes.pod.terminationGracePeriod': String(pod.spec.terminationGracePeriodSeconds ?? 30),
    },
    logPath: `${container.name}/${restartCount}.log`,
    linux: {
      resources: linuxResourcesOf(pod, container, context),
      securityContext: {
        namespaceOptions: {
          ...namespaceOptions(context, pod),
          ...(target && { pid: 'TARGET', targetId: target.id }),
        },
        maskedPaths,
        readonlyPaths,
        seccomp: { profileType: 'Unconfined' },
        ...securityContextOf(pod, container),
      },
    },
  };
}

/**
 * Whether a Pod gets environment variables for a Service, which must have a cluster IP and be in the Pod's
 * namespace. Excludes `kubernetes`, because every container gets that Service's variables anyway.
 */
const isLinkedTo =
  (pod: ReadonlyPod) =>
  (service: DeepReadonly<Service>): boolean =>
    service.metadata.namespace === pod.metadata.namespace &&
    objectKey(service) !== 'default/kubernetes' &&
    (service.spec?.clusterIP ?? 'None') !== 'None';

/**
 * Merges a container's own variables with generated ones like `WEB_SERVICE_HOST`. Its own take precedence.
 */
function mergeEnvironment(
  declared: ContainerConfig['envs'],
  serviceVariables: ContainerConfig['envs'],
): ContainerConfig['envs'] {
  return [
    ...declared,
    ...serviceVariables.filter(({ key }) => !declared.some((variable) => variable.key === key)),
  ];
}

const maskedPaths = [
  '/proc/asound',
  '/proc/acpi',
  '/proc/interrupts',
  '/proc/kcore',
  '/proc/keys',
  '/proc/latency_stats',
  '/proc/timer_list',
  '/proc/timer_stats',
  '/proc/sched_debug',
  '/proc/scsi',
  '/sys/firmware',
  '/sys/devices/virtual/powercap',
];
const readonlyPaths = ['/proc/bus', '/proc/fs', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'];
