/** The objects that a new cluster starts with. */

import type { Node, Service } from '../api/generated/core-v1.ts';
import { parseReference } from '../api/image-reference.ts';
import { KUBERNETES_VERSION } from '../api/kubernetes-version.ts';
import type { KubeObject } from '../api/object.ts';
import { rootCaConfigMap } from '../api/root-ca.ts';
import { systemPriorityClasses } from '../apiserver/resources/policy/system-priority-classes.ts';
import { criImage } from '../containerd/images/image-store.ts';
import { Registry } from '../containerd/images/registry.ts';
import { checkNode, type NodeOptions } from './node-options.ts';

/** The creation time of the initial objects, shortly before the cluster's clock starts. */
const CREATED = '2026-11-23T21:23:06Z';

/**
 * The control-plane node, which has a taint that keeps ordinary Pods away.
 * Source: `setup.nodes` in recordings/story/nginx.json.
 */
const controlPlane: NodeOptions = {
  name: 'control-plane',
  cpu: '2',
  memory: '4Gi',
  labels: {
    'node-role.kubernetes.io/control-plane': '',
    'node.kubernetes.io/exclude-from-external-load-balancers': '',
  },
  taints: [{ effect: 'NoSchedule', key: 'node-role.kubernetes.io/control-plane' }],
};

/** The default nodes, which match the real cluster that we recorded in recordings/story/nginx.json. */
const recordedNodes: readonly NodeOptions[] = [
  controlPlane,
  {
    name: 'node-1',
    cpu: '2',
    memory: '24581684Ki',
    resources: { 'ephemeral-storage': '243497856212', 'hugepages-1Gi': '0', 'hugepages-2Mi': '0' },
  },
  { name: 'node-2', cpu: '1', memory: '16Gi' },
  {
    name: 'node-3',
    cpu: '2',
    memory: '16Gi',
    taints: [{ effect: 'PreferNoSchedule', key: 'example.com/spot' }],
  },
];

/** Turns the options `nodes`, `images` and `nodeLabels` into a list of nodes. Throws an Error if one is wrong. */
export function resolveNodeOptions(
  nodes: number | readonly NodeOptions[] | undefined,
  images: Readonly<Record<string, readonly string[]>> = {},
  labels: Readonly<Record<string, NodeOptions['labels']>> = {},
): readonly NodeOptions[] {
  const all = typeof nodes === 'number' ? createIdenticalNodes(nodes) : (nodes ?? recordedNodes);
  for (const node of all) checkNode(node);
  const names = all.map(({ name }) => name);
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate !== undefined)
    throw new Error(`There are two nodes called ${duplicate}. Give each node its own name.`);
  for (const [option, byNode] of Object.entries({ images, nodeLabels: labels }))
    for (const name of Object.keys(byNode).filter((each) => !names.includes(each)))
      throw new Error(
        `The option ${option} names ${name}, but the nodes are ${names.join(', ')}. Remove ${name} from ${option}.`,
      );
  return all
    .map((node) => (labels[node.name] ? { ...node, labels: { ...node.labels, ...labels[node.name] } } : node))
    .map((node) => ({ ...node, images: [...(node.images ?? []), ...(images[node.name] ?? [])] }));
}

function createIdenticalNodes(count: number): readonly NodeOptions[] {
  if (!Number.isInteger(count) || count < 0) {
    throw new RangeError(`A cluster can't have ${count} nodes. Use a whole number, such as 3.`);
  }
  return [controlPlane, ...Array.from({ length: count }, (_, index) => ({ name: `node-${index + 1}` }))];
}

/** Builds a Node's `status.images`, as the kubelet would report it. */
function imagesOf(names: readonly string[], registry: Registry): NonNullable<Node['status']['images']> {
  return names.map((name) => {
    const { repoDigests, repoTags, size } = criImage(registry.image(parseReference(name)));
    return { names: [...repoDigests, ...repoTags], sizeBytes: Number(size) };
  });
}

/** The Pod CIDR of the node with this index. */
export const podCidrOf = (index: number): string => `10.${(244 + (index >> 8)) & 255}.${index & 255}.0/24`;

export const nodeAddressOf = (index: number): string => `172.18.${(index + 2) >> 8}.${(index + 2) & 255}`;

/** Builds the Node object for a node that has already registered and become Ready. */
export function nodeObject(options: NodeOptions, index: number, registry: Registry = new Registry()): Node {
  const allocatable = {
    cpu: options.cpu ?? '4',
    'ephemeral-storage': '100Gi',
    memory: options.memory ?? '16Gi',
    pods: options.pods ?? '110',
    ...options.resources,
  };
  const podCIDR = podCidrOf(index);
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: options.name,
      creationTimestamp: CREATED,
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': options.name,
        'kubernetes.io/os': 'linux',
        ...options.labels,
      },
      annotations: {
        'node.alpha.kubernetes.io/ttl': '0',
        'volumes.kubernetes.io/controller-managed-attach-detach': 'true',
      },
    },
    spec: {
      podCIDR,
      podCIDRs: [podCIDR],
      ...(options.taints && { taints: options.taints.map((taint) => ({ ...taint })) }),
      ...(options.unschedulable && { unschedulable: true }),
    },
    status: {
      capacity: allocatable,
      allocatable,
      conditions: nodeConditions,
      addresses: [
        { type: 'InternalIP', address: nodeAddressOf(index) },
        { type: 'Hostname', address: options.name },
      ],
      nodeInfo: {
        architecture: 'amd64',
        bootID: '',
        containerRuntimeVersion: 'containerd://2.1.9',
        kernelVersion: '6.18.44',
        kubeProxyVersion: '',
        kubeletVersion: `v${KUBERNETES_VERSION}`,
        machineID: '',
        operatingSystem: 'linux',
        osImage: 'Debian GNU/Linux forky/sid',
        systemUUID: '',
      },
      ...(options.images?.length && { images: imagesOf(options.images, registry) }),
      declaredFeatures: [
        'ExtendWebSocketsToKubelet',
        'InPlacePodLevelResourcesVerticalScaling',
        'InPlacePodVerticalScalingInitContainers',
        'RestartAllContainersOnContainerExits',
      ],
    },
  };
}

const nodeConditions = [
  ['MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'],
  ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
  ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
  ['Ready', 'True', 'KubeletReady', 'kubelet is posting ready status'],
].map(([type = '', status = '', reason = '', message = '']) => ({
  type,
  status,
  lastHeartbeatTime: CREATED,
  lastTransitionTime: CREATED,
  reason,
  message,
}));

/**
 * The objects that the API server and controllers create in a new cluster: namespaces, the default service account, the
 * root certificate, node leases, the `kubernetes` Service and the system priority classes.
 */
export function initialObjects(nodes: readonly NodeOptions[], registry = new Registry()): KubeObject[] {
  const namespaces = ['default', 'kube-node-lease', 'kube-public', 'kube-system'];
  return [
    ...namespaces.map((name) => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name, creationTimestamp: CREATED, labels: { 'kubernetes.io/metadata.name': name } },
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    })),
    ...namespaces.map((namespace) => ({
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name: 'default', namespace, creationTimestamp: CREATED },
    })),
    ...namespaces.map((namespace) => {
      const configMap = rootCaConfigMap(namespace);
      configMap.metadata.creationTimestamp = CREATED;
      return configMap;
    }),
    ...nodes.map((node, index) => nodeObject(node, index, registry)),
    ...nodes.map(({ name }) => ({
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name, namespace: 'kube-node-lease', creationTimestamp: CREATED },
      spec: { holderIdentity: name, leaseDurationSeconds: 40, renewTime: '2026-11-23T21:24:25.000000Z' },
    })),
    ...systemPriorityClasses.map((systemClass) => ({
      ...systemClass,
      metadata: { ...systemClass.metadata, generation: 1, creationTimestamp: CREATED },
      preemptionPolicy: 'PreemptLowerPriority',
    })),
    kubernetesService,
  ];
}

/** The Service through which Pods reach the API server. It always has the first address in the Service range. */
const kubernetesService: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: {
    name: 'kubernetes',
    namespace: 'default',
    creationTimestamp: CREATED,
    labels: { component: 'apiserver', provider: 'kubernetes' },
  },
  spec: {
    ports: [{ name: 'https', protocol: 'TCP', port: 443, targetPort: 6443 }],
    clusterIP: '10.96.0.1',
    type: 'ClusterIP',
    sessionAffinity: 'None',
    internalTrafficPolicy: 'Cluster',
    clusterIPs: ['10.96.0.1'],
    ipFamilies: ['IPv4'],
    ipFamilyPolicy: 'SingleStack',
  },
  status: { loadBalancer: {} },
};
