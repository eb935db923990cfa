/**
 * Stops two Pods from using a volume that can't be shared. Only one Pod can use a claim with the access mode
 * ReadWriteOncePod. Two Pods on a node can't mount the same GCE, iSCSI or RBD disk unless both mount it
 * read-only, and they can never mount the same AWS disk.
 * Source: plugins/volumerestrictions, 1.36.4.
 */
import {
  type AnyPlugin,
  type Claim,
  claimOf,
  type DeepReadonly,
  type NodeInfo,
  type PluginFactory,
  type QueueingHintFunction,
  type ReadonlyPod,
  Status,
  type Volume,
  volumesFragment,
} from '#engine';

const reason =
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod';
const reasonDisk = 'node(s) had no available disk';
const stateKey = 'PreFilterVolumeRestrictions';

export const VolumeRestrictions = {
  name: 'VolumeRestrictions',
  defaultArgs: {},
  create: (_args, handle) => ({
    name: 'VolumeRestrictions',
    preFilter(pod, nodes, state) {
      const exclusive = new Set<string>();
      for (const name of claimNames(pod)) {
        const claim = claimOf(pod, name, handle);
        if (!claim) return Status.unresolvable(`persistentvolumeclaim "${name}" not found`);
        if (claim.spec?.accessModes?.includes('ReadWriteOncePod')) exclusive.add(name);
      }
      const use = new ExclusiveUse(exclusive, 0);
      for (const name of exclusive) if (inUse(name, pod, nodes)) use.conflicts++;
      if (use.conflicts === 0 && disksOf(pod).length === 0) return Status.skip();
      state.write(stateKey, use);
      return undefined;
    },
    addPod: (_pod, { pod: added }, _node, state) => state.read<ExclusiveUse>(stateKey)?.count(added, 1),
    removePod: (_pod, { pod: removed }, _node, state) =>
      state.read<ExclusiveUse>(stateKey)?.count(removed, -1),
    filter(pod, node, state) {
      const disks = disksOf(pod);
      if (disks.length > 0 && node.pods.some((other) => disksConflict(disks, other)))
        return Status.unschedulable(reasonDisk);
      const conflicts = state.read<ExclusiveUse>(stateKey)?.conflicts ?? 0;
      return conflicts > 0 ? Status.unschedulable(reason) : undefined;
    },
    signPod: (pod) => [volumesFragment(pod)],
    eventsToRegister: () => [
      { resource: 'Pod', actions: ['Delete'], hint: podDeleted },
      { resource: 'Node', actions: ['Add'] },
      { resource: 'PersistentVolumeClaim', actions: ['Add'], hint: claimAdded },
    ],
  }),
} satisfies PluginFactory<object, AnyPlugin>;

const claimNames = ({ spec }: ReadonlyPod): string[] =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);

const inUse = (claim: string, pod: ReadonlyPod, nodes: readonly NodeInfo[]): boolean =>
  nodes.some(({ pods }) =>
    pods.some(
      (other) => other.metadata.namespace === pod.metadata.namespace && claimNames(other).includes(claim),
    ),
  );

const claimAdded: QueueingHintFunction = (pod, _before, after) => {
  const { namespace, name = '' } = (after as Claim).metadata;
  return namespace === pod.metadata.namespace && claimNames(pod).includes(name) ? 'Queue' : 'QueueSkip';
};

/** Asks for a retry if the deleted Pod used a volume that the waiting Pod needs. */
const podDeleted: QueueingHintFunction = (pod, before) => {
  const deleted = before as ReadonlyPod;
  if (deleted.metadata.namespace !== pod.metadata.namespace) return 'QueueSkip';
  const taken = claimNames(deleted);
  const shared = disksConflict(disksOf(pod), deleted) || claimNames(pod).some((name) => taken.includes(name));
  return shared ? 'Queue' : 'QueueSkip';
};

/**
 * A GCE, AWS, iSCSI or RBD disk that a Pod mounts directly, without a claim.
 * An RBD disk is reached through several servers, so `names` has one address for each.
 */
interface Disk {
  readonly names: readonly string[];
  readonly readOnly: boolean;
}

const disksOf = ({ spec }: ReadonlyPod): Disk[] => (spec.volumes ?? []).flatMap((each) => diskOf(each) ?? []);

function diskOf(volume: DeepReadonly<Volume>): Disk | undefined {
  const { gcePersistentDisk: gce, awsElasticBlockStore: aws, iscsi, rbd } = volume;
  if (gce) return { names: [`gce ${gce.pdName}`], readOnly: gce.readOnly ?? false };
  if (aws) return { names: [`aws ${aws.volumeID}`], readOnly: false };
  if (iscsi) return { names: [`iscsi ${iscsi.iqn}`], readOnly: iscsi.readOnly ?? false };
  if (!rbd) return undefined;
  const names = rbd.monitors.map((monitor) => `rbd ${monitor} ${rbd.pool ?? ''} ${rbd.image}`);
  return { names, readOnly: rbd.readOnly ?? false };
}

const conflict = (a: Disk, b: Disk): boolean =>
  !(a.readOnly && b.readOnly) && a.names.some((name) => b.names.includes(name));

const disksConflict = (disks: readonly Disk[], other: ReadonlyPod): boolean =>
  disks.some((disk) => disksOf(other).some((taken) => conflict(disk, taken)));

/** Counts how many other Pods use this Pod's ReadWriteOncePod claims. */
class ExclusiveUse {
  readonly claims: ReadonlySet<string>;
  conflicts: number;

  constructor(claims: ReadonlySet<string>, conflicts: number) {
    this.claims = claims;
    this.conflicts = conflicts;
  }

  clone(): ExclusiveUse {
    return new ExclusiveUse(this.claims, this.conflicts);
  }

  /** Updates `conflicts` when a Pod is added (`by` is 1) or removed (-1). Namespaces are ignored. */
  count(changed: ReadonlyPod, by: number): void {
    for (const name of claimNames(changed)) if (this.claims.has(name)) this.conflicts += by;
  }
}
