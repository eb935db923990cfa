/**
 * Attaches each disk to the nodes whose Pods need it, and detaches it from the others. A ReadWriteOnce disk is only
 * attached to one node at a time. The controller asks the driver by writing a VolumeAttachment, and tells the kubelet
 * the result in the Node's `volumesAttached`. The kubelet answers in `volumesInUse`.
 * Source: pkg/controller/volume/attachdetach, and `IsPodTerminated` in pkg/volume/util, 1.36.4.
 */

import { attachableName } from '../../api/attachable-volumes.ts';
import { sha256 } from '../../api/encoding/sha256.ts';
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod } from '../../api/generated/core-v1.ts';
import { deepEqual } from '../../api/object.ts';
import { isTerminal } from '../../api/pod-state.ts';
import type { CSIDriver, VolumeAttachment } from '../../api/types/storage-v1.ts';
import { claimNameOf } from '../../plugin-api/scheduling/volume-claims.ts';
import { type Micros, micros, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAnyChange } from '../controller-context.ts';
import { readyConditionOf } from '../node-lifecycle/node-health.ts';

const ATTACHMENTS = '/apis/storage.k8s.io/v1/volumeattachments';
/** How long a node that isn't ready gets to unmount a disk (`ReconcilerMaxWaitForUnmountDuration`). */
const UNMOUNT_MICROS_MAX = seconds(360);
/** Each sync looks at all disks, so the queue has only one key. */
const QUEUE_KEY = 'disks';

/** A disk and the node that it is, or should be, attached to. */
interface Placement {
  /** The name of its VolumeAttachment. */
  readonly name: string;
  readonly volume: PersistentVolume;
  /** The disk's name in a Node's status. */
  readonly disk: string;
  readonly node: string;
}

type WantedPlacement = Placement & { readonly pods: Pod[] };

export function startController({ sim, client, events, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 1, sync });
  const enqueue = (): void => work.add(QUEUE_KEY);
  const drivers = watch<CSIDriver>('/apis/storage.k8s.io/v1/csidrivers', onAnyChange(enqueue));
  const volumes = watch<PersistentVolume>('/api/v1/persistentvolumes', onAnyChange(enqueue));
  const claims = watch<PersistentVolumeClaim>('/api/v1/persistentvolumeclaims', onAnyChange(enqueue));
  const attachments = watch<VolumeAttachment>(ATTACHMENTS, onAnyChange(enqueue));
  const pods = watch<Pod>(
    '/api/v1/pods',
    onAnyChange((pod) => pod.spec.volumes?.some((volume) => claimNameOf(pod, volume)) && enqueue()),
  );
  /** The disks that each node last reported as in use. An entry stays after its Node is deleted. */
  const inUse = new Map<string, readonly string[]>();
  const nodes = watch<Node>(
    '/api/v1/nodes',
    onAnyChange(({ metadata, status }) => {
      inUse.set(metadata.name ?? '', status.volumesInUse ?? []);
      enqueue();
    }),
  );
  /** When each attachment stopped being needed, by the VolumeAttachment's name. */
  const unwantedSince = new Map<string, Micros>();
  /** The reason of the last Event about each attachment, by the VolumeAttachment's name. */
  const lastEvents = new Map<string, string>();

  async function sync(): Promise<void> {
    const wanted = wantedPlacements();
    for (const name of wanted.keys()) unwantedSince.delete(name);
    for (const name of lastEvents.keys()) if (!wanted.has(name)) lastEvents.delete(name);
    const isReported = [...nodes.values()].some(({ status }) => status.volumesAttached);
    if (wanted.size + attachments.size === 0 && !isReported) return;
    // List from the API server, because the cache may lack an attachment that the last sync created.
    const { items } = await client.list<VolumeAttachment>(ATTACHMENTS);
    const actual = items.flatMap(({ metadata, spec, status }) => {
      const placement = findPlacement(spec.source.persistentVolumeName, spec.nodeName);
      return placement && placement.name === metadata.name
        ? [{ ...placement, isAttached: status?.attached }]
        : [];
    });
    const leaving = actual.filter((each) => !wanted.has(each.name) && mayDetach(each));
    const staying = actual.filter((each) => !leaving.includes(each));
    for (const node of nodes.values())
      await updateVolumesAttached(
        node,
        staying.filter((each) => each.isAttached && each.node === node.metadata.name),
      );
    for (const { name } of leaving) {
      await client.delete(`${ATTACHMENTS}/${name}`);
      unwantedSince.delete(name);
    }
    for (const each of wanted.values()) {
      const existing = staying.find(({ name }) => name === each.name);
      const others = staying.filter(({ disk }) => disk === each.disk);
      if (existing?.isAttached)
        recordEventOnce(each, 'Normal', 'SuccessfulAttachVolume', () => describeAttached(each));
      if (existing) continue;
      if (others.length > 0 && !allowsSeveralNodes(each.volume)) {
        const users = others.flatMap(({ name }) => wanted.get(name)?.pods ?? []);
        recordEventOnce(each, 'Warning', 'FailedAttachVolume', (pod) =>
          describeWaitForDetach(each, pod, users),
        );
      } else {
        await client.create(ATTACHMENTS, attachmentFor(each));
        staying.push({ ...each, isAttached: false });
      }
    }
  }

  function wantedPlacements(): Map<string, WantedPlacement> {
    const wanted = new Map<string, WantedPlacement>();
    for (const pod of pods.values()) {
      const { nodeName = '', volumes: podVolumes = [] } = pod.spec;
      if (!nodes.has(nodeName) || hasEnded(pod)) continue;
      for (const claim of podVolumes.flatMap((volume) => claimNameOf(pod, volume) ?? [])) {
        const placement = findPlacement(
          claims.get(`${pod.metadata.namespace}/${claim}`)?.spec?.volumeName,
          nodeName,
        );
        if (placement)
          wanted.set(placement.name, {
            ...placement,
            pods: [...(wanted.get(placement.name)?.pods ?? []), pod],
          });
      }
    }
    return wanted;
  }

  function findPlacement(volumeName: string | undefined, node: string): Placement | undefined {
    const volume = volumes.get(volumeName ?? '');
    const { driver = '', volumeHandle = '' } = volume?.spec?.csi ?? {};
    const disk = volume && attachableName(volume, drivers.get(driver));
    return disk ? { name: attachmentName(volumeHandle + driver + node), volume, disk, node } : undefined;
  }

  /**
   * Whether a disk that's no longer needed can be detached. If it's still mounted, its node must be out of
   * service, or not ready after `UNMOUNT_MICROS_MAX`.
   */
  function mayDetach({ name, disk, node: nodeName }: Placement): boolean {
    const node = nodes.get(nodeName);
    if (!inUse.get(nodeName)?.includes(disk)) return true;
    if (node?.spec.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service')) return true;
    const since = unwantedSince.get(name) ?? sim.now;
    unwantedSince.set(name, since);
    const left = micros(since + UNMOUNT_MICROS_MAX - sim.now);
    if (left > 0) work.addAfter(QUEUE_KEY, left);
    return left <= 0 && (!node || readyConditionOf(node)?.status !== 'True');
  }

  async function updateVolumesAttached(
    { metadata, status }: Node,
    attached: readonly Placement[],
  ): Promise<void> {
    const list = attached.map(({ disk }) => ({ name: disk, devicePath: '' }));
    if (deepEqual(list, status.volumesAttached ?? [])) return;
    await client.patch(`/api/v1/nodes/${metadata.name}/status`, 'application/strategic-merge-patch+json', {
      status: { volumesAttached: list.length > 0 ? list : null },
    });
  }

  /** Records an Event for the Pods that wait for a disk, once for each reason. */
  function recordEventOnce(
    { name, pods: waiting }: WantedPlacement,
    type: 'Normal' | 'Warning',
    reason: string,
    message: (pod: Pod) => string,
  ): void {
    if (lastEvents.get(name) === reason) return;
    lastEvents.set(name, reason);
    for (const pod of waiting) events.event(pod, type, reason, message(pod));
  }
}

/**
 * Whether the Pod no longer needs its volumes. A deleted Pod on a dead node still does, because its status
 * says that its containers are running.
 */
function hasEnded(pod: Pod): boolean {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = pod.status;
  const all = [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses];
  const isDeleted = pod.metadata.deletionTimestamp !== undefined;
  return isTerminal(pod) || (isDeleted && all.every(({ state }) => state?.terminated ?? state?.waiting));
}

const allowsSeveralNodes = ({ spec }: PersistentVolume): boolean =>
  spec?.accessModes?.some((mode) => mode.endsWith('Many')) ?? true;

const attachmentName = (text: string): string =>
  `csi-${sha256([...text].map((letter) => letter.charCodeAt(0)))
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('')}`;

const attachmentFor = ({ name, volume: { metadata, spec }, node }: Placement): VolumeAttachment => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'VolumeAttachment',
  metadata: { name },
  spec: {
    attacher: spec?.csi?.driver ?? '',
    nodeName: node,
    source: { persistentVolumeName: metadata.name ?? '' },
  },
});

const describeAttached = ({ volume }: Placement): string =>
  `AttachVolume.Attach succeeded for volume "${volume.metadata.name}" `;

/**
 * Returns the Event message for a disk that's attached to another node. It only names Pods in the waiting
 * Pod's namespace.
 */
function describeWaitForDetach({ volume }: Placement, { metadata }: Pod, users: readonly Pod[]): string {
  const names = users
    .filter((user) => user.metadata.namespace === metadata.namespace)
    .map((user) => user.metadata.name);
  const hidden = users.length - names.length;
  const usedBy = [
    names.length > 0 && `pod(s) ${names.join(', ')}`,
    hidden > 0 && `${hidden} pod(s) in different namespaces`,
  ].filter(Boolean);
  const why =
    users.length > 0
      ? `used by ${usedBy.join(' and ')}`
      : 'exclusively attached to one node, waiting on detach before it can be attached to another node';
  return `Waiting for detach for volume "${volume.metadata.name}" Volume is already ${why}`;
}
