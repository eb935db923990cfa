/** `kubectl describe node`. Source: k8s.io/kubectl/pkg/describe/describe.go, `describeNode`. */

import type { Node, Pod, Taint } from '../../api/generated/core-v1.ts';
import type { KubeObject, Quantity, Time } from '../../api/object.ts';
import { quantityMillis } from '../../api/quantities.ts';
import { sortByKey } from '../../api/sorted-keys.ts';
import { StatusError } from '../../api/status.ts';
import { age } from '../../api/tables.ts';
import type { StringMap } from '../cmd/records.ts';
import { unlessFailed } from '../errors/printed-error.ts';
import { writeQuantities } from './describe-containers.ts';
import { formatLongTime } from './describe-object.ts';
import type { ObjectDescription } from './describer.ts';
import { podResources, type ResourceList, sumOf } from './pod-resources.ts';

interface Lease extends KubeObject {
  readonly spec?: {
    readonly holderIdentity?: string;
    readonly acquireTime?: Time;
    readonly renewTime?: Time;
  };
}

interface ResourceSlice extends KubeObject {
  readonly spec: { driver: string; pool: { name: string }; devices?: unknown[] };
}

export async function describeNode(description: ObjectDescription): Promise<void> {
  const { text } = description;
  const { metadata, spec = {}, status = {} } = description.object as Node;
  const { name = '' } = metadata;
  const alive = `spec.nodeName=${name},status.phase!=Succeeded,status.phase!=Failed`;
  const pods = await description
    .list<Pod>('/api/v1/pods', { fieldSelector: alive })
    .catch((error: unknown) => {
      if (!(error instanceof StatusError) || error.status.code !== 403) throw error;
    });
  // In their events, the controllers refer to a node by its UID, and the kubelet by its name.
  await description.readEvents();
  await description.readEvents(name);
  const slicesPath = '/apis/resource.k8s.io/v1/resourceslices';
  const onNode = { fieldSelector: `spec.nodeName=${name}` };
  const slices = await unlessFailed(description.listUnpaged<ResourceSlice>(slicesPath, onNode));
  description.line('Name', name);
  description.line('Roles', rolesOf(metadata.labels).join(',') || '<none>');
  description.writeLabelsAndAnnotations();
  description.line('CreationTimestamp', formatLongTime(metadata.creationTimestamp));
  const taints = sortByKey(spec.taints ?? [], ({ effect, key }) => `${effect},${key}`);
  text.list(0, 'Taints', taints.map(taintText));
  description.line('Unschedulable', spec.unschedulable ?? false);
  await writeLease(description, name);
  if (status.conditions?.length) {
    text.line(0, 'Conditions:\n  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage');
    text.line(1, '----\t------\t-----------------\t------------------\t------\t-------');
  }
  for (const condition of status.conditions ?? []) {
    const { type, lastHeartbeatTime, lastTransitionTime, reason = '', message = '' } = condition;
    const times = `${formatLongTime(lastHeartbeatTime)} \t${formatLongTime(lastTransitionTime)}`;
    text.line(1, `${type} \t${condition.status} \t${times} \t${reason} \t${message}`);
  }
  text.line(0, 'Addresses:');
  for (const { type, address } of status.addresses ?? []) text.line(1, `${type}:\t${address}`);
  writeQuantities(text, 0, 'Capacity', status.capacity);
  writeQuantities(text, 0, 'Allocatable', status.allocatable);
  writeResourceSlices(description, slices ?? []);
  text.line(0, 'System Info:');
  const info = status.nodeInfo;
  const system = {
    'Machine ID': info?.machineID,
    'System UUID': info?.systemUUID,
    'Boot ID': info?.bootID,
    'Kernel Version': info?.kernelVersion,
    'OS Image': info?.osImage,
    'Operating System': info?.operatingSystem,
    Architecture: info?.architecture,
    'Container Runtime Version': info?.containerRuntimeVersion,
    'Kubelet Version': info?.kubeletVersion,
  };
  for (const [title, value = ''] of Object.entries(system)) text.line(1, `${title}:\t${value}`);
  if (spec.podCIDR) description.line('PodCIDR', spec.podCIDR);
  if (spec.podCIDRs?.length) description.line('PodCIDRs', spec.podCIDRs.join(','));
  if (spec.providerID) description.line('ProviderID', spec.providerID);
  if (pods) writePods(description, pods, status.allocatable ?? status.capacity ?? {});
  else description.line('Pods', 'not authorized');
}

/** Returns a node's roles, such as `control-plane`, from its labels. Source: `findNodeRoles`. */
function rolesOf(labels: StringMap = {}): string[] {
  const prefix = 'node-role.kubernetes.io/';
  const roles = Object.entries(labels).flatMap(([key, value]) =>
    key.startsWith(prefix) ? key.slice(prefix.length) : key === 'kubernetes.io/role' ? value : [],
  );
  return [...new Set(roles.filter(Boolean))].sort();
}

const taintText = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`;

async function writeLease(description: ObjectDescription, name: string): Promise<void> {
  const { text } = description;
  const path = `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${name}`;
  try {
    const { spec } = await description.get<Lease>(path);
    const time = (value: Time | undefined): string => (value ? formatLongTime(value) : '<unset>');
    text.line(0, 'Lease:');
    text.line(1, `HolderIdentity:\t${spec?.holderIdentity ?? '<unset>'}`);
    text.line(1, `AcquireTime:\t${time(spec?.acquireTime)}`);
    text.line(1, `RenewTime:\t${time(spec?.renewTime)}`);
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    description.line('Lease', `Failed to get lease: ${error.message}`);
  }
}

/** The maximum number of ResourceSlice device pools to list. */
const POOLS_MAX = 10;

function writeResourceSlices({ text }: ObjectDescription, slices: readonly ResourceSlice[]): void {
  if (slices.length === 0) return;
  const pools = new Map<string, { slices: number; devices: number }>();
  for (const { spec } of slices) {
    const key = `${spec.driver}\t${spec.pool.name}`;
    const { slices: count, devices } = pools.get(key) ?? { slices: 0, devices: 0 };
    pools.set(key, { slices: count + 1, devices: devices + (spec.devices?.length ?? 0) });
  }
  const rows = sortByKey(pools, ([key]) => key).map(([key, pool]) => [key, pool.slices, pool.devices]);
  text.line(0, 'Node-Local ResourceSlices:');
  text.table(1, ['Driver', 'Pool', 'Slices', 'Devices'], rows.slice(0, POOLS_MAX));
  if (rows.length > POOLS_MAX) text.line(1, `...and ${rows.length - POOLS_MAX} more pools`);
}

function writePods(description: ObjectDescription, pods: readonly Pod[], allocatable: ResourceList): void {
  const { text, now } = description;
  /** Formats an amount with its percentage of the node's allocatable amount, such as `100m (5%)`. */
  const withPercent = (amounts: ResourceList, resource: string): string => {
    const amount: Quantity = amounts[resource] ?? '0';
    const whole = quantityMillis(allocatable[resource] ?? '0');
    return `${amount} (${whole === 0 ? 0 : Math.trunc((quantityMillis(amount) / whole) * 100)}%)`;
  };
  description.line('Non-terminated Pods', `(${pods.length} in total)`);
  text.line(1, 'Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge');
  text.line(1, '---------\t----\t\t------------\t----------\t---------------\t-------------\t---');
  const requests = pods.map((pod) => podResources(pod, 'requests'));
  const limits = pods.map((pod) => podResources(pod, 'limits'));
  pods.forEach(({ metadata }, index) => {
    const [asked = {}, limit = {}] = [requests[index], limits[index]];
    const amounts = [
      withPercent(asked, 'cpu'),
      withPercent(limit, 'cpu'),
      withPercent(asked, 'memory'),
      withPercent(limit, 'memory'),
    ];
    const since = age(metadata.creationTimestamp, now);
    text.line(1, `${metadata.namespace}\t${metadata.name}\t\t${amounts.join('\t')}\t${since}`);
  });
  text.line(0, 'Allocated resources:\n  (Total limits may be over 100 percent, i.e., overcommitted.)');
  const [asked, limit] = [sumOf(requests), sumOf(limits)];
  const usual = ['cpu', 'memory', 'ephemeral-storage'];
  const others = Object.keys(allocatable)
    .filter((name) => ![...usual, 'pods', 'storage'].includes(name))
    .sort();
  const huge = others.filter((name) => name.startsWith('hugepages-'));
  const extended = others.filter((name) => !huge.includes(name));
  const rows = [
    ...[...usual, ...huge].map((name) => [name, withPercent(asked, name), withPercent(limit, name)]),
    ...extended.map((name) => [name, asked[name] ?? '0', limit[name] ?? '0']),
  ];
  text.table(1, ['Resource', 'Requests', 'Limits'], rows);
}
