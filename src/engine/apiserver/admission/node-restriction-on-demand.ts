/** NodeRestriction, which loads when a kubelet does something other than its everyday writes. */
import type { Pod } from '../../api/core-v1.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import type {
  AdmissionAttributes,
  AdmissionContext,
  AdmissionPlugin,
} from '../../plugin-api/admission/admission.ts';
import { nodeOf } from '../../plugin-api/authorization/user-info.ts';

export const NodeRestrictionOnDemand = {
  name: 'NodeRestriction',
  handles: (attributes, context) => nodeOf(attributes.user) !== undefined && !isEveryday(attributes, context),

  async admit(attributes, context) {
    (await context.server.sim.load(() => import('./node-writes.ts'))).checkNodeWrite(attributes, context);
  },
} satisfies AdmissionPlugin;

interface TokenRequest extends KubeObject {
  readonly spec: {
    readonly audiences?: readonly string[] | null;
    readonly boundObjectRef?: { apiVersion?: string; kind?: string; name?: string; uid?: string } | null;
  };
}

/** An Event, the kubelet's own lease, or the status or token of one of its Pods. The plugin would allow each of these. */
function isEveryday(
  { user, resource: { resource }, subresource, namespace, name, object, oldObject }: AdmissionAttributes,
  { server }: AdmissionContext,
): boolean {
  const node = nodeOf(user);
  if (resource === 'leases') return namespace === 'kube-node-lease' && name === node;
  if (resource === 'pods' && subresource === 'status')
    return (
      (oldObject as Pod).spec.nodeName === node &&
      deepEqual(guarded(object as Pod), guarded(oldObject as Pod))
    );
  if (subresource !== 'token') return resource === 'events';
  const { audiences, boundObjectRef: bound } = (object as TokenRequest).spec;
  const pod = server.lookup<Pod & KubeObject>('', 'pods', namespace, bound?.name ?? '');
  return (
    bound?.apiVersion === 'v1' &&
    bound.kind === 'Pod' &&
    pod?.spec.nodeName === node &&
    pod?.metadata.uid === bound.uid &&
    !audiences?.length &&
    !!pod?.spec.volumes?.some(({ projected }) =>
      projected?.sources?.some(({ serviceAccountToken: token }) => token && !token.audience),
    )
  );
}

const guarded = ({ metadata, status }: Pod): unknown[] => [
  metadata.labels,
  status?.resourceClaimStatuses,
  status?.extendedResourceClaimStatus,
];
