/**
 * Finds devices, such as GPUs, for Pods that ask for them with ResourceClaims. This cluster has no devices,
 * so those Pods can't be scheduled.
 *
 * For other Pods, the plugin skips filtering and gives every node 0 points. When any Pod fits nowhere, the
 * plugin looks for devices already reserved for that Pod, since releasing them could open up other nodes.
 * Most Pods have none, so many FailedScheduling messages say `no new claims to deallocate`.
 * Source: plugins/dynamicresources, 1.36.4.
 */
import {
  type AnyPlugin,
  type DeepReadonly,
  deepEqual,
  type Handle,
  type KubeObject,
  type PluginFactory,
  type ReadonlyPod,
  Status,
} from '#engine';

const stateKey = 'PreFilterDynamicResources';
const reasonNoDevices = 'cannot allocate all claims';

export interface DynamicResourcesArgs {
  /** How long to search each node for the devices, such as GPUs, that the Pod asks for. */
  readonly filterTimeout: string;
  /** How long PreBind waits until the devices are attached. */
  readonly bindingTimeout: string;
}

type ResourceClaim = DeepReadonly<KubeObject> & { readonly status?: { readonly allocation?: unknown } };

export const DynamicResources = {
  name: 'DynamicResources',
  defaultArgs: { filterTimeout: '10s', bindingTimeout: '10m0s' },
  create: (_args, handle) => ({
    name: 'DynamicResources',
    preEnqueue(pod) {
      const claims = claimsOf(pod, handle);
      return typeof claims === 'string' ? Status.unresolvable(claims) : undefined;
    },
    preFilter(pod, _nodes, state) {
      state.write(stateKey, {});
      const claims = claimsOf(pod, handle);
      if (typeof claims === 'string') return Status.unresolvable(claims);
      return claims.length === 0 ? Status.skip() : undefined;
    },
    filter: () => Status.unresolvable(reasonNoDevices),
    postFilter: (_pod, _nodes, state) =>
      state.read(stateKey) ? Status.unschedulable('no new claims to deallocate') : Status.error('not found'),
    score: () => 0,
    normalizeScore: () => undefined,
    reserve: () => undefined,
    unreserve: () => undefined,
    preBindPreFlight: () => Status.skip(),
    preBind: () => undefined,
    signPod: ({ spec }) =>
      spec.resourceClaims?.length
        ? Status.unschedulable('pods with dra resource claims are not signable')
        : [],
    eventsToRegister: () => [
      { resource: 'Node', actions: ['Add', 'UpdateNodeAllocatable', 'UpdateNodeLabel'] },
      {
        resource: 'resource.k8s.io/ResourceClaim',
        actions: ['Add', 'Update'],
        hint: (pod, before, after) =>
          claimHelps(claimsOf(pod, handle), before, after as ResourceClaim) ? 'Queue' : 'QueueSkip',
      },
      {
        resource: 'Pod',
        actions: ['UpdatePodGeneratedResourceClaim'],
        hint: (pod, _before, after) =>
          after?.metadata.uid === pod.metadata.uid &&
          typeof claimsOf(after as ReadonlyPod, handle) !== 'string'
            ? 'Queue'
            : 'QueueSkip',
      },
      { resource: 'resource.k8s.io/DeviceClass', actions: ['Add', 'Update'] },
      { resource: 'resource.k8s.io/ResourceSlice', actions: ['Add', 'Update'] },
    ],
  }),
} satisfies PluginFactory<DynamicResourcesArgs, AnyPlugin>;

/** A Pod's claims, or the reason why the Pod can't be scheduled yet. */
type Claims = ResourceClaim[] | string;

/** Looks up the Pod's claims. Source: dynamic-resource-allocation/resourceclaim. */
function claimsOf(pod: ReadonlyPod, handle: Handle): Claims {
  const claims: ResourceClaim[] = [];
  for (const { name, resourceClaimName, resourceClaimTemplateName } of pod.spec.resourceClaims ?? []) {
    const status = pod.status?.resourceClaimStatuses?.find((one) => one.name === name);
    if (resourceClaimTemplateName !== undefined && !status)
      return `pod "${pod.metadata.namespace}/${pod.metadata.name}": ResourceClaim not created yet`;
    const claimName = resourceClaimName ?? status?.resourceClaimName;
    // A status entry without a claim name means that the Pod doesn't need this claim.
    if (claimName === undefined) continue;
    const claim = handle.get('resourceclaims', `${pod.metadata.namespace}/${claimName}`);
    if (!claim) return `resourceclaim.resource.k8s.io "${claimName}" not found`;
    if (claim.metadata.deletionTimestamp) return `resourceclaim "${claimName}" is being deleted`;
    claims.push(claim);
  }
  return claims;
}

/** Whether to retry the Pod. Yes if any claim freed devices, or if the Pod's claim has a new status. */
function claimHelps(claims: Claims, before: ResourceClaim | undefined, after: ResourceClaim): boolean {
  if (typeof claims === 'string') return false;
  if (before?.status?.allocation && !after.status?.allocation) return true;
  if (!claims.some(({ metadata }) => metadata.uid === after.metadata.uid)) return false;
  return !before || !deepEqual(before.status ?? {}, after.status ?? {});
}
