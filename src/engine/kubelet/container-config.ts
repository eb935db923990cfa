/**
 * What the kubelet asks of the runtime for a pod: sandbox and container configuration. Pure.
 * Source: pkg/kubelet/kuberuntime (kuberuntime_sandbox*.go, kuberuntime_container*.go), 1.36.4; the values are those of
 * golden/story/nginx.json.
 */
import type { Container, Node, Pod } from '../api/core-v1.ts';
import type { ContainerConfig, LinuxContainerResources, Mount, PodSandboxConfig } from '../api/cri-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import { quantityMillis, quantityValue } from '../api/quantities.ts';

const CLUSTER_DNS = '10.96.0.10';
const CLUSTER_DOMAIN = 'cluster.local';
/** The address of the `kubernetes` Service, which every container finds in its environment. */
const API_SERVICE = '10.96.0.1';

export const podDirectory = (pod: DeepReadonly<Pod>): string => `/var/lib/kubelet/pods/${pod.metadata.uid}`;

export function volumePath(pod: DeepReadonly<Pod>, name: string): string {
  const volume = pod.spec.volumes?.find((candidate) => candidate.name === name);
  if (volume?.hostPath) return volume.hostPath.path;
  const plugin = Object.keys(volume ?? {}).find((key) => key !== 'name') ?? 'emptyDir';
  return `${podDirectory(pod)}/volumes/kubernetes.io~${plugin.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}/${name}`;
}

/** `seen` is when the kubelet first saw the pod, in RFC 3339. */
export function sandboxConfig(pod: DeepReadonly<Pod>, seen: string, attempt: number): PodSandboxConfig {
  const { name = '', namespace = '', uid = '' } = pod.metadata;
  const searches = [`${namespace}.svc.${CLUSTER_DOMAIN}`, `svc.${CLUSTER_DOMAIN}`, CLUSTER_DOMAIN];
  return {
    metadata: { name, uid, namespace, ...(attempt > 0 && { attempt }) },
    hostname: name,
    logDirectory: `/var/log/pods/${namespace}_${name}_${uid}`,
    dnsConfig: { servers: [CLUSTER_DNS], searches, options: ['ndots:5'] },
    labels: {
      'io.kubernetes.pod.name': name,
      'io.kubernetes.pod.namespace': namespace,
      'io.kubernetes.pod.uid': uid,
      ...pod.metadata.labels,
    },
    annotations: {
      'kubernetes.io/config.seen': seen,
      'kubernetes.io/config.source': 'api',
      ...pod.metadata.annotations,
    },
    linux: {
      cgroupParent: cgroupOf(pod),
      securityContext: { namespaceOptions: { pid: 'CONTAINER' }, seccomp: {} },
      resources: resourcesOf(pod, undefined),
    },
  };
}

export interface ContainerConfigInput {
  readonly pod: DeepReadonly<Pod>;
  readonly container: DeepReadonly<Container>;
  readonly node: DeepReadonly<Node>;
  /** The image's id on the node. */
  readonly imageRef: string;
  readonly restartCount: number;
  /** Part of the termination log's file name, eight hexadecimal digits. */
  readonly logSuffix: string;
  /** Of the container's spec, eight hexadecimal digits; another hash means that it must be started anew. */
  readonly hash: string;
  /** What the container itself asks for, with its variables filled in. */
  readonly command?: string[];
  readonly args?: string[];
  readonly volumeMounts?: Mount[];
  readonly ownEnvironment?: ContainerConfig['envs'];
  /** Variables for the Services of the Pod's namespace, beside those of `kubernetes`. */
  readonly serviceEnvironment?: ContainerConfig['envs'];
  /** What the Pod's own `securityContext` asks for. */
  readonly securityContext?: Partial<ContainerConfig['linux']['securityContext']>;
}

export function containerConfig({
  pod,
  container,
  node,
  imageRef,
  restartCount,
  logSuffix,
  hash,
  command,
  args,
  ownEnvironment = [],
  serviceEnvironment = [],
  securityContext,
  volumeMounts = (container.volumeMounts ?? []).map(({ mountPath, name }) => ({
    containerPath: mountPath,
    hostPath: volumePath(pod, name),
    readonly: true,
  })),
}: ContainerConfigInput): ContainerConfig {
  const { name = '', namespace = '', uid = '' } = pod.metadata;
  return {
    metadata: { name: container.name, ...(restartCount > 0 && { attempt: restartCount }) },
    image: { image: imageRef, userSpecifiedImage: container.image ?? '' },
    ...(command && { command }),
    ...(args && { args }),
    ...(container.workingDir !== undefined && { workingDir: container.workingDir }),
    envs: environmentOf(ownEnvironment, [...apiEnvironment, ...serviceEnvironment]),
    mounts: [
      ...volumeMounts,
      { containerPath: '/etc/hosts', hostPath: `${podDirectory(pod)}/etc-hosts` },
      {
        containerPath: container.terminationMessagePath ?? '/dev/termination-log',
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
      'io.kubernetes.container.terminationMessagePath':
        container.terminationMessagePath ?? '/dev/termination-log',
      'io.kubernetes.container.terminationMessagePolicy': container.terminationMessagePolicy ?? 'File',
      'io.kubernetes.pod.terminationGracePeriod': String(pod.spec.terminationGracePeriodSeconds ?? 30),
    },
    logPath: `${container.name}/${restartCount}.log`,
    ...(container.stdin && { stdin: true, stdinOnce: container.stdinOnce, tty: container.tty }),
    linux: {
      resources: resourcesOf(pod, container, node),
      securityContext: {
        namespaceOptions: { pid: 'CONTAINER' },
        maskedPaths,
        readonlyPaths,
        seccomp: { profileType: 'Unconfined' },
        ...securityContext,
      },
    },
  };
}

// region: environment
/** The container's own variables come first. A Service's variable with the same name is left out. */
function environmentOf(
  own: ContainerConfig['envs'],
  ofServices: ContainerConfig['envs'],
): ContainerConfig['envs'] {
  return [...own, ...ofServices.filter(({ key }) => !own.some((variable) => variable.key === key))];
}
// endregion

export const apiEnvironment: ContainerConfig['envs'] = [
  { key: 'KUBERNETES_PORT_443_TCP_PORT', value: '443' },
  { key: 'KUBERNETES_PORT_443_TCP_ADDR', value: API_SERVICE },
  { key: 'KUBERNETES_SERVICE_HOST', value: API_SERVICE },
  { key: 'KUBERNETES_SERVICE_PORT', value: '443' },
  { key: 'KUBERNETES_SERVICE_PORT_HTTPS', value: '443' },
  { key: 'KUBERNETES_PORT', value: `tcp://${API_SERVICE}:443` },
  { key: 'KUBERNETES_PORT_443_TCP', value: `tcp://${API_SERVICE}:443` },
  { key: 'KUBERNETES_PORT_443_TCP_PROTO', value: 'tcp' },
];

const maskedPaths = [
  ...[
    'asound',
    'acpi',
    'interrupts',
    'kcore',
    'keys',
    'latency_stats',
    'timer_list',
    'timer_stats',
    'sched_debug',
    'scsi',
  ].map((file) => `/proc/${file}`),
  '/sys/firmware',
  '/sys/devices/virtual/powercap',
];
const readonlyPaths = ['/proc/bus', '/proc/fs', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'];

/** Whether the Pod may need more than `sandboxConfig` gives it. `sandbox-wishes.ts` adds the rest. */
export const hasSandboxWishes = ({ spec }: DeepReadonly<Pod>): boolean =>
  spec.dnsPolicy !== 'ClusterFirst' ||
  /"(host|share|subdomain|dnsConfig|securityContext":{")/.test(JSON.stringify(spec));

function cgroupOf(pod: DeepReadonly<Pod>): string {
  const { qosClass = 'BestEffort' } = pod.status;
  return `/kubepods${qosClass === 'Guaranteed' ? '' : `/${qosClass.toLowerCase()}`}/pod${pod.metadata.uid}`;
}

/** Shares follow the CPU request (1024 a core, at least 2), the quota its limit; without a container: the pod's sum. */
export function resourcesOf(
  pod: DeepReadonly<Pod>,
  container: DeepReadonly<Container> | undefined,
  node?: DeepReadonly<Node>,
): LinuxContainerResources {
  const containers = container ? [container] : pod.spec.containers;
  const sum = (kind: 'requests' | 'limits', resource: string, value = quantityMillis): number =>
    containers.reduce((total, { resources }) => total + value(resources?.[kind]?.[resource] ?? 0), 0);
  const cpuLimit = sum('limits', 'cpu');
  const memory = sum('limits', 'memory', quantityValue);
  const thousandths = Math.floor((1_000 * sum('requests', 'memory', quantityValue)) / quantityValue(node?.status.capacity?.memory ?? '1P'));
  return {
    cpuPeriod: '100000',
    cpuShares: String(Math.max(2, Math.floor((sum('requests', 'cpu') * 1_024) / 1_000))),
    ...(cpuLimit > 0 && { cpuQuota: String(Math.max(1_000, cpuLimit * 100)) }),
    ...(memory > 0 && { memoryLimitInBytes: String(memory) }),
    ...(container && {
      // The more of the node's memory a container requests, the later the kernel kills it. Source: pkg/kubelet/qos.
      oomScoreAdj: String({ Guaranteed: -997, Burstable: Math.min(999, Math.max(3, 1_000 - thousandths)) }[pod.status.qosClass as string] ?? 1_000),
      unified: { 'memory.oom.group': '1', 'memory.swap.max': '0' },
    }),
  };
}
