/**
 * Finds volumes for a Pod's PersistentVolumeClaims. There are three cases:
 * - The claim is bound. The Pod can only go to nodes that can reach the claim's volume.
 * - The claim is unbound, and its StorageClass says `WaitForFirstConsumer`. The node needs a free volume, or
 *   a provisioner that can create a volume there. In the PreBind phase, the plugin writes its
 *   choice to the API server, and waits for the volume controller to bind the claim.
 * - The claim is unbound for any other reason. The Pod can't be scheduled yet.
 *
 * The plugin doesn't score nodes, because the feature StorageCapacityScoring is off.
 * Source: plugins/volumebinding, volume_binding.go, 1.36.4.
 */
import {
  type AnyPlugin,
  type Claim,
  type CSIDriver,
  type CSINode,
  type CSIStorageCapacity,
  type CycleState,
  claimNameOf,
  claimOf,
  type DeepReadonly,
  deepEqual,
  foreignClaim,
  type Handle,
  type PluginFactory,
  type PodClaims,
  type PodVolumes,
  type QueueingHintFunction,
  type ReadonlyPod,
  Status,
  type StorageClass,
  storageLimit,
  usesClaim,
  type VolumeBinder,
  volumesFragment,
} from '#engine';

export interface VolumeBindingArgs {
  /** How long PreBind waits for the volume controller. */
  readonly bindTimeoutSeconds: number;
}

const name = 'VolumeBinding';
const waitingForController = 'waiting for ephemeral volume controller to create';
const reasonUnbound = 'pod has unbound immediate PersistentVolumeClaims';

interface BindingState {
  /** The Pod's PersistentVolumeClaims, or undefined if it has none. */
  readonly claims?: PodClaims;
  readonly byNode: Map<string, PodVolumes>;
  allBound: boolean;
}

export const VolumeBinding = {
  name,
  defaultArgs: { bindTimeoutSeconds: 600 },
  create(args, handle) {
    /** The binder is created when the first Pod with claims arrives. */
    let binder!: VolumeBinder;
    const findClaims = async (pod: ReadonlyPod, state: CycleState): Promise<Status | undefined> => {
      binder ??= await handle.volumeBinder(args.bindTimeoutSeconds);
      const claims = binder.claimsOf(pod);
      if (claims instanceof Status) return claims;
      if (claims.immediate.length > 0) return Status.unresolvable(reasonUnbound);
      state.write(name, { claims, byNode: new Map(), allBound: false } satisfies BindingState);
      return undefined;
    };
    return {
      name,
      preFilter(pod, _nodes, state) {
        const checked = checkClaims(pod, handle);
        if (checked instanceof Status) return checked;
        if (checked) return findClaims(pod, state);
        state.write(name, { byNode: new Map(), allBound: false } satisfies BindingState);
        return Status.skip();
      },
      filter(_pod, node, state) {
        const binding = state.read<BindingState>(name);
        if (!binding?.claims) return Status.error('not found');
        const found = binder.find(binding.claims, node);
        if (found instanceof Status) return found;
        if (!('bindings' in found)) return Status.unresolvable(...found);
        binding.byNode.set(node.name, found);
        return undefined;
      },
      preScore: () => Status.skip(),
      score: () => 0,
      reserve(pod, nodeName, state) {
        const binding = state.read<BindingState>(name);
        if (!binding) return Status.error('not found');
        const chosen = binding.byNode.get(nodeName);
        binding.allBound = !chosen || binder.assume(pod, nodeName, chosen);
        return undefined;
      },
      unreserve(_pod, nodeName, state) {
        const chosen = state.read<BindingState>(name)?.byNode.get(nodeName);
        if (chosen) binder.revert(chosen);
      },
      preBindPreFlight(_pod, nodeName, state) {
        const binding = state.read<BindingState>(name);
        if (!binding || binding.allBound) return Status.skip();
        return binding.byNode.has(nodeName) ? undefined : noVolumes(nodeName);
      },
      preBind(pod, nodeName, state) {
        const binding = state.read<BindingState>(name);
        if (!binding) return Status.error('not found');
        if (binding.allBound) return undefined;
        const chosen = binding.byNode.get(nodeName);
        return chosen ? binder.bind(pod, nodeName, chosen) : noVolumes(nodeName);
      },
      signPod: (pod) => [volumesFragment(pod)],
      eventsToRegister: () => [
        { resource: 'storage.k8s.io/StorageClass', actions: ['Add', 'Update'], hint: storageClassChanged },
        { resource: 'PersistentVolumeClaim', actions: ['Add', 'Update'], hint: claimChanged },
        { resource: 'PersistentVolume', actions: ['Add', 'Update'] },
        { resource: 'Node', actions: ['Add', 'UpdateNodeLabel'] },
        { resource: 'storage.k8s.io/CSINode', actions: ['Add', 'Update'], hint: csiNodeChanged },
        { resource: 'storage.k8s.io/CSIDriver', actions: ['Update'], hint: csiDriverChanged },
        { resource: 'storage.k8s.io/CSIStorageCapacity', actions: ['Add', 'Update'], hint: capacityChanged },
      ],
    };
  },
} satisfies PluginFactory<VolumeBindingArgs, AnyPlugin>;

/**
 * Checks that the Pod's claims are usable. Returns a Status with the reason if a claim isn't. Otherwise,
 * returns whether the Pod has any claims.
 */
function checkClaims(pod: ReadonlyPod, handle: Handle): boolean | Status {
  let any = false;
  for (const volume of pod.spec.volumes ?? []) {
    const claimName = claimNameOf(pod, volume);
    if (claimName === undefined) continue;
    any = true;
    const claim = claimOf(pod, claimName, handle);
    if (!claim && volume.ephemeral)
      return Status.unresolvable(`${waitingForController} the persistentvolumeclaim "${claimName}"`);
    if (!claim) return Status.unresolvable(`persistentvolumeclaim "${claimName}" not found`);
    const reason = whyUnusable(claim) || (volume.ephemeral && foreignClaim(pod, claim));
    if (reason) return Status.unresolvable(reason);
  }
  return any;
}

function whyUnusable({ metadata, spec, status }: Claim): string | undefined {
  if (status?.phase === 'Lost')
    return `persistentvolumeclaim "${metadata.name}" bound to non-existent persistentvolume "${spec?.volumeName ?? ''}"`;
  return metadata.deletionTimestamp ? `persistentvolumeclaim "${metadata.name}" is being deleted` : undefined;
}

const queueIf = (helps: boolean): 'Queue' | 'QueueSkip' => (helps ? 'Queue' : 'QueueSkip');

const claimChanged: QueueingHintFunction = (pod, _before, after) => queueIf(usesClaim(pod, after as Claim));

/** Tells the scheduler to try the Pod again if a StorageClass is new or has new `allowedTopologies`. */
const storageClassChanged: QueueingHintFunction = (_pod, before, after) => {
  const [was, is] = [before, after] as (DeepReadonly<StorageClass> | undefined)[];
  return queueIf(!was || !deepEqual(was.allowedTopologies ?? [], is?.allowedTopologies ?? []));
};

const csiNodeChanged: QueueingHintFunction = (_pod, before, after) => {
  const migrated = (node: unknown): string =>
    (node as DeepReadonly<CSINode>).metadata.annotations?.['storage.alpha.kubernetes.io/migrated-plugins'] ??
    '';
  return queueIf(!before || migrated(before) !== migrated(after));
};

/**
 * Retries the Pod if a CSI driver that it uses stops publishing its storage capacity. The scheduler then no
 * longer checks that driver's capacity, so the Pod may fit.
 */
const csiDriverChanged: QueueingHintFunction = (pod, before, after) => {
  const publishes = (driver: unknown): boolean =>
    (driver as DeepReadonly<CSIDriver>).spec.storageCapacity ?? false;
  const uses = pod.spec.volumes?.some(({ csi }) => csi?.driver === after?.metadata.name) ?? false;
  return queueIf(uses && publishes(before) && !publishes(after));
};

const capacityChanged: QueueingHintFunction = (_pod, before, after) => {
  const limit = (capacity: unknown): number | undefined =>
    storageLimit(capacity as DeepReadonly<CSIStorageCapacity>);
  const [was, is] = [before && limit(before), limit(after)];
  return queueIf(!before || (is !== undefined && (was === undefined || is > was)));
};

const noVolumes = (node: string): Status => Status.error(`no pod volume found for node "${node}"`);
