/**
 * What the kubelet asks of the runtime for a pod: sandbox and container configuration. Pure.
 * Source: pkg/kubelet/kuberuntime (kuberuntime_sandbox*.go, kuberuntime_container*.go), 1.36.4; the values are those of
 * golden/story/nginx.json.
 */
import type { Container, Pod } from '../api/core-v1.ts';
import type { ContainerConfig, LinuxContainerResources, Mount, PodSandboxConfig } from '../api/cri-v1.ts';
import type { DeepReadonly } from '../api/object.ts';

const CLUSTER_DNS = '10.96.0.10';
const CLUSTER_DOMAIN = 'cluster.local';
/** The address of the `kubernetes` Service, which every container finds in its environment. */
const API_SERVICE = '10.96.0.1';

export const podDirectory = (pod: DeepReadonly<Pod>): string => `/var/lib/kubelet/pods/${pod.metadata.uid}`;

export function volumePath(pod: DeepReadonly<Pod>, name: string): string {
  const volume = pod.spec.volumes?.find((candidate) => candidate.name === name);
  if (volume?.hostPath) return volume.hostPath.path;
  const plugin = Object.keys(volume ?? {}).find((key) => key !== 'name') ?? 'emptyDir';
  return `${podDirectory(pod)}/volumes/kubernetes.io~${plugin.replace(/[AD]/, '-$&').toLowerCase()}/${name}`;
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
      cgroupParent: `/kubepods/besteffort/pod${uid}`,
      securityContext: { namespaceOptions: { pid: 'CONTAINER' }, seccomp: {} },
      resources: bestEffort,
    },
  };
}

export interface ContainerConfigInput {
  readonly pod: DeepReadonly<Pod>;
  readonly container: DeepReadonly<Container>;
  readonly resources?: LinuxContainerResources;
  /** The image's id on the node. */
  readonly imageRef: string;
  readonly restartCount: number;
  /** Part of the termination log's file name, eight hexadecimal digits. */
  readonly logSuffix: string;
  /** Of the container's spec, eight hexadecimal digits; another hash means that it must be started anew. */
  readonly hash: string;
  /** What the container itself asks for, with its variables filled in. */
  readonly program?: Pick<
    ContainerConfig,
    'command' | 'args' | 'workingDir' | 'stdin' | 'stdinOnce' | 'tty' | 'devices'
  >;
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
  resources = { ...bestEffort, oomScoreAdj: '1000', unified },
  imageRef,
  restartCount,
  logSuffix,
  hash,
  program,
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
    ...program,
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
    linux: {
      resources,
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

const specTexts = new WeakMap<object, string>();

/** A spec as JSON, which is the quickest way to look for a field at any depth. */
export function specText(spec: DeepReadonly<Pod['spec']>): string {
  const text = specTexts.get(spec) ?? JSON.stringify(spec);
  specTexts.set(spec, text);
  return text;
}

/** Whether the Pod may need more than `sandboxConfig` gives it. `sandbox-wishes.ts` adds the rest. */
export const hasSandboxWishes = ({ spec }: DeepReadonly<Pod>): boolean =>
  spec.dnsPolicy !== 'ClusterFirst' ||
  /"(host|share|subdomain|dnsConfig|(securityContext|resources)":{")/.test(specText(spec));

/** For a container that requests nothing. `linux-resources.ts` works out all others. */
const bestEffort: LinuxContainerResources = { cpuPeriod: '100000', cpuShares: '2' };

/** If a container runs out of memory, all of its processes are killed, and it never swaps. */
export const unified: Record<string, string> = { 'memory.oom.group': '1', 'memory.swap.max': '0' };
