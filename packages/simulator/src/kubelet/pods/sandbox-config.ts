/**
 * What the kubelet sends with RunPodSandbox: the Pod's name, DNS settings, cgroup, namespaces and ports.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_sandbox.go, pkg/kubelet/network/dns, pkg/kubelet/userns, 1.36.4.
 */

import type { NamespaceOptions, PodSandboxConfig } from '../../api/types/cri-v1.ts';
import { type FileNode, file, makeDirectories, parentOf } from '../../linux/files.ts';
import { setPodMemoryLimits } from '../../linux/pod-cgroups.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { cgroupOf, linuxResourcesOf, memoryLimitOf } from '../containers/linux-resources.ts';
import { containersOf } from '../containers/restart-rules.ts';
import { securityContextOf } from '../containers/security-context.ts';
import type { WorkerContext } from '../worker-context.ts';
import { podDirectory } from './pod-paths.ts';
import { sysctlsOf } from './sysctls.ts';

const CLUSTER_DNS = '10.96.0.10';
const CLUSTER_DOMAIN = 'cluster.local';
/** The DNS server in a node's own /etc/resolv.conf. */
const NODE_DNS = '172.18.0.1';
const IDS_PER_POD = 65_536;

/** Builds the config of a Pod's sandbox. `seen` is when the kubelet first saw the Pod, in RFC 3339. */
export function generateSandboxConfig(
  context: WorkerContext,
  pod: ReadonlyPod,
  seen: string,
  attempt: number,
): PodSandboxConfig {
  const { name = '', namespace = '', uid = '' } = pod.metadata;
  const { spec } = pod;
  limitPodCgroups(context);
  const portMappings = spec.containers
    .flatMap(({ ports = [] }) => ports)
    .flatMap(({ protocol = 'TCP', containerPort, hostPort, hostIP }) =>
      hostPort ? { protocol, containerPort, hostPort, ...(hostIP && { hostIp: hostIP }) } : [],
    );
  // Leave out the Pod's seccomp and AppArmor profiles. The sandbox only runs an idle placeholder (the "pause"
  // container), which always uses the default profiles.
  const { seccomp, apparmor, ...user } = securityContextOf(pod, { name: '' });
  const privileged = containersOf(pod).some(({ securityContext }) => securityContext?.privileged);
  return {
    metadata: { name, uid, namespace, ...(attempt > 0 && { attempt }) },
    hostname: hostnameOf(pod),
    logDirectory: `/var/log/pods/${namespace}_${name}_${uid}`,
    dnsConfig: dnsOf(pod, context.clusterDns),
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
    ...(portMappings.length > 0 && { portMappings }),
    linux: {
      cgroupParent: cgroupOf(pod),
      securityContext: {
        namespaceOptions: namespaceOptions(context, pod),
        seccomp: {},
        ...user,
        ...(privileged && { privileged }),
      },
      resources: linuxResourcesOf(pod, undefined),
      ...(spec.securityContext?.sysctls && { sysctls: sysctlsOf(pod) }),
    },
  };
}

/** Gives the simulated kernel a function that finds a Pod's memory limit by its cgroup path. */
function limitPodCgroups({ sim, nodeName, workers }: WorkerContext): void {
  setPodMemoryLimits(sim, nodeName, (path) => {
    const [, uid = ''] = path.split('/pod');
    const pod = workers.get(uid)?.pod;
    return pod && memoryLimitOf(pod);
  });
}

/** The Pod's hostname without a domain. A name that's longer than a DNS label is cut. */
export const shortHostname = ({ metadata, spec }: ReadonlyPod): string =>
  (spec.hostnameOverride ?? spec.hostname ?? metadata.name ?? '').slice(0, 63).replace(/[-.]+$/, '');

/** The Pod's hostname. It's empty if the Pod uses the node's hostname. */
function hostnameOf(pod: ReadonlyPod): string {
  const { metadata, spec } = pod;
  if (spec.hostNetwork) return '';
  const hostname = shortHostname(pod);
  const fullName = `${hostname}.${spec.subdomain}.${metadata.namespace}.svc.${CLUSTER_DOMAIN}`;
  return spec.subdomain && spec.setHostnameAsFQDN ? fullName : hostname;
}

function dnsOf(
  { metadata, spec }: ReadonlyPod,
  servers: readonly string[] = [CLUSTER_DNS],
): PodSandboxConfig['dnsConfig'] {
  const { dnsPolicy, hostNetwork, dnsConfig: custom = {} } = spec;
  const usesCluster =
    dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);
  const searches = [`${metadata.namespace}.svc.${CLUSTER_DOMAIN}`, `svc.${CLUSTER_DOMAIN}`, CLUSTER_DOMAIN];
  const base =
    usesCluster && servers[0]
      ? { servers, searches, options: ['ndots:5'] }
      : { servers: dnsPolicy === 'None' ? [] : [NODE_DNS], searches: [], options: [] };
  const options = [
    ...base.options,
    ...(custom.options ?? []).map(({ name = '', value }) => (value ? `${name}:${value}` : name)),
  ];
  return {
    servers: [...new Set([...base.servers, ...(custom.nameservers ?? [])])],
    searches: [...new Set([...base.searches, ...(custom.searches ?? [])])],
    options: [...new Map(options.map((option) => [option.split(':')[0], option])).values()],
  };
}

/**
 * Says whether each Linux namespace belongs to the node, the Pod or one container.
 * If the result leaves out `network`, `pid` or `ipc`, that namespace belongs to the Pod.
 */
export function namespaceOptions(context: WorkerContext, pod: ReadonlyPod): NamespaceOptions {
  const { hostNetwork, hostPID, hostIPC, hostUsers, shareProcessNamespace } = pod.spec;
  const ids = hostUsers === false && [{ hostId: firstHostId(context, pod), length: IDS_PER_POD }];
  return {
    ...(hostNetwork && { network: 'NODE' }),
    ...(hostPID ? { pid: 'NODE' } : !shareProcessNamespace && { pid: 'CONTAINER' }),
    ...(hostIPC && { ipc: 'NODE' }),
    ...(ids && { usernsOptions: { uids: ids, gids: ids } }),
  };
}

/**
 * Reserves a range of the node's user ids for a Pod with `hostUsers: false`, and returns the first id. A file
 * in the Pod's folder records the range, so removing the folder frees the range.
 */
function firstHostId({ disk }: WorkerContext, pod: ReadonlyPod): number {
  const readHostId = (folder: FileNode): number => {
    const note = folder.kind === 'directory' ? folder.entries.get('userns') : undefined;
    return Number(note?.kind === 'file' && /\d+/.exec(note.text)?.[0]);
  };
  const podFolder = makeDirectories(disk, podDirectory(pod));
  if (readHostId(podFolder)) return readHostId(podFolder);
  const taken = [...makeDirectories(disk, parentOf(podDirectory(pod))).entries.values()].map(readHostId);
  let hostId = IDS_PER_POD;
  while (taken.includes(hostId)) hostId += IDS_PER_POD;
  const mappings = [{ hostId, containerId: 0, length: IDS_PER_POD }];
  podFolder.entries.set('userns', file(JSON.stringify({ uidMappings: mappings, gidMappings: mappings })));
  return hostId;
}
