/**
 * Only allows nodes that are in the same zone and region as the Pod's PersistentVolumes.
 * Source: plugins/volumezone, 1.36.4.
 */
import {
  type AnyPlugin,
  type Claim,
  claimOf,
  classOfClaim,
  type DeepReadonly,
  deepEqual,
  type Handle,
  type NodeInfo,
  type PersistentVolume,
  type PluginFactory,
  type QueueingHintFunction,
  type ReadonlyPod,
  Status,
  type StorageClass,
  volumesFragment,
} from '#engine';

const reason = 'node(s) had no available volume zone';
const stateKey = 'PreFilterVolumeZone';

/** Maps the zone and region labels that a volume can have, deprecated or not, to their current names. */
const topologyLabels: Readonly<Record<string, string>> = {
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region': 'topology.kubernetes.io/region',
};

interface Place {
  readonly key: string;
  readonly values: readonly string[];
}

export const VolumeZone = {
  name: 'VolumeZone',
  defaultArgs: {},
  create: (_args, handle) => ({
    name: 'VolumeZone',
    preFilter(pod, _nodes, state) {
      const places: Place[] = [];
      for (const name of claimNames(pod)) {
        const found = placesOf(pod, name, handle);
        if (found instanceof Status) return found;
        places.push(...found);
      }
      if (places.length === 0) return Status.skip();
      state.write(stateKey, places);
      return undefined;
    },
    filter(_pod, node, state) {
      const places = state.read<Place[]>(stateKey) ?? [];
      if (!Object.keys(topologyLabels).some((key) => node.labels[key] !== undefined)) return undefined;
      return places.every((place) => isAt(node, place)) ? undefined : Status.unresolvable(reason);
    },
    signPod: (pod) => [volumesFragment(pod)],
    eventsToRegister: () => [
      { resource: 'storage.k8s.io/StorageClass', actions: ['Add'], hint: storageClassAdded },
      { resource: 'Node', actions: ['Add', 'UpdateNodeLabel'] },
      { resource: 'PersistentVolumeClaim', actions: ['Add', 'Update'], hint: claimChanged },
      { resource: 'PersistentVolume', actions: ['Add', 'Update'], hint: volumeChanged },
    ],
  }),
} satisfies PluginFactory<object, AnyPlugin>;

/** The names of the PersistentVolumeClaims that the Pod lists. Ephemeral volumes are left out. */
const claimNames = ({ spec }: ReadonlyPod): string[] =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);

function isAt(node: NodeInfo, { key, values }: Place): boolean {
  const value = node.labels[key] ?? node.labels[topologyLabels[key] ?? ''];
  return value !== undefined && values.includes(value);
}

/** The zones and regions of a claim's volume. Empty if the claim gets its volume only after scheduling. */
function placesOf(pod: ReadonlyPod, name: string, handle: Handle): Status | Place[] {
  const claim = claimOf(pod, name, handle);
  if (!claim) return Status.unresolvable(`persistentvolumeclaim "${name}" not found`);
  const volumeName = claim.spec?.volumeName;
  if (!volumeName) return unbound(classOfClaim(claim), handle);
  const volume = handle.get('persistentvolumes', volumeName) as DeepReadonly<PersistentVolume> | undefined;
  return volume ? placesOfVolume(volume) : Status.unresolvable(`persistentvolume "${volumeName}" not found`);
}

/** Reads a volume's zone and region labels. A label can list several values, as in `zone-a__zone-b`. */
function placesOfVolume({ metadata: { labels = {} } }: DeepReadonly<PersistentVolume>): Place[] {
  return Object.keys(topologyLabels).flatMap((key) => {
    const values = labels[key]?.split('__').map((value) => value.trim());
    return !values || values.includes('') ? [] : [{ key, values }];
  });
}

function unbound(className: string, handle: Handle): Status | Place[] {
  if (className === '')
    return Status.unresolvable('PersistentVolumeClaim had no pv name and storageClass name');
  const storageClass = handle.get('storageclasses', className) as DeepReadonly<StorageClass> | undefined;
  if (!storageClass) return Status.unresolvable(`storageclass.storage.k8s.io "${className}" not found`);
  if (!storageClass.volumeBindingMode)
    return Status.unresolvable(`VolumeBindingMode not set for StorageClass "${className}"`);
  return storageClass.volumeBindingMode === 'WaitForFirstConsumer'
    ? []
    : Status.unresolvable('PersistentVolume had no name');
}

const storageClassAdded: QueueingHintFunction = (_pod, _before, after) =>
  (after as DeepReadonly<StorageClass>).volumeBindingMode === 'WaitForFirstConsumer' ? 'Queue' : 'QueueSkip';

const claimChanged: QueueingHintFunction = (pod, _before, after) => {
  const { metadata } = after as Claim;
  const named =
    metadata.namespace === pod.metadata.namespace && claimNames(pod).includes(metadata.name ?? '');
  return named ? 'Queue' : 'QueueSkip';
};

/** Retries the Pod if a volume is new, or if its zone or region labels have changed. */
const volumeChanged: QueueingHintFunction = (_pod, before, after) => {
  if (!before) return 'Queue';
  const [was, is] = [before, after].map((volume) => placesOfVolume(volume as DeepReadonly<PersistentVolume>));
  return deepEqual(was, is) ? 'QueueSkip' : 'Queue';
};
