/**
 * Creates the ResourceClaims of Pods that name a ResourceClaimTemplate. They belong to their Pod, so the garbage collector
 * deletes them with it. The nodes here have no devices, so no claim is ever allocated, and none has to be released.
 * Source: pkg/controller/resourceclaim/controller.go, 1.36.4.
 */

import type { Pod, PodResourceClaim } from '../../api/generated/core-v1.ts';
import type { ResourceClaim, ResourceClaimTemplate } from '../../api/generated/resource-v1.ts';
import { objectKey } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { controllerRef } from '../controller-ref.ts';
import { pathOf } from '../object-requests.ts';
import { Retry } from '../work-queue.ts';

const API = '/apis/resource.k8s.io/v1';
const POD_CLAIM = 'resource.kubernetes.io/pod-claim-name';
/** The length limit for a claim's `generateName`. With the random suffix, the name fits in 63 characters. */
const PREFIX_MAX = 57;

export function startController({ client, events, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 50, sync });
  const enqueue = (pod: Pod): void => {
    if (pod.spec.resourceClaims?.length && !pod.metadata.deletionTimestamp) work.enqueue(pod);
  };
  const pods = watch<Pod>('/api/v1/pods', onAddOrUpdate(enqueue));
  /** Claims that this controller has created, but that aren't in the informer's cache yet. */
  const created = new Map<string, ResourceClaim>();
  const claims = watch<ResourceClaim>(`${API}/resourceclaims`, {
    added: (claim) => created.delete(objectKey(claim)),
    deleted({ metadata }) {
      for (const pod of pods.values())
        if (metadata.ownerReferences?.some(({ uid }) => uid === pod.metadata.uid)) enqueue(pod);
    },
  });
  const templates = watch<ResourceClaimTemplate>(`${API}/resourceclaimtemplates`);

  async function sync(key: string): Promise<void> {
    const pod = pods.get(key);
    if (!pod || pod.metadata.deletionTimestamp) return;
    const newStatuses: { name: string; resourceClaimName: string }[] = [];
    for (const podClaim of pod.spec.resourceClaims ?? []) {
      try {
        const claim = await ensureClaim(pod, podClaim);
        if (claim) newStatuses.push({ name: podClaim.name, resourceClaimName: claim.metadata.name ?? '' });
      } catch (error) {
        if (!(error instanceof Retry)) throw error;
        const message = `PodResourceClaim ${podClaim.name}: ${error.message}`;
        events.event(pod, 'Warning', 'FailedResourceClaimCreation', message);
        throw error;
      }
    }
    if (newStatuses.length === 0) return;
    const { name = '', namespace = '' } = pod.metadata;
    const applied = {
      ...{ kind: 'Pod', apiVersion: 'v1', metadata: { name, namespace } },
      status: { resourceClaimStatuses: newStatuses },
    };
    const query = { fieldManager: 'ResourceClaimController', force: 'true' };
    await client.patch(`${pathOf(pod)}/status`, 'application/apply-patch+yaml', applied, { query });
  }

  /**
   * Finds or creates the claim for one entry of `spec.resourceClaims`. Returns undefined if the entry has no
   * template, or if the Pod's status already names its claim.
   */
  async function ensureClaim(pod: Pod, podClaim: PodResourceClaim): Promise<ResourceClaim | undefined> {
    const { name, resourceClaimTemplateName: templateName } = podClaim;
    if (templateName === undefined) return undefined;
    const { namespace, uid } = pod.metadata;
    const isOwnedByPod = ({ metadata }: ResourceClaim): boolean =>
      metadata.ownerReferences?.some((owner) => owner.controller && owner.uid === uid) ?? false;
    const known = pod.status?.resourceClaimStatuses?.find((status) => status.name === name);
    const named = known && claims.get(`${namespace}/${known.resourceClaimName}`);
    if (named && isOwnedByPod(named)) return undefined;
    const existing = [...claims.values(), ...created.values()].find(
      (claim) => isOwnedByPod(claim) && claim.metadata.annotations?.[POD_CLAIM] === name,
    );
    if (existing) return existing;
    const template = templates.get(`${namespace}/${templateName}`);
    if (!template?.spec)
      throw new Retry(
        `resource claim template "${templateName}": resourceclaimtemplate.resource.k8s.io "${templateName}" not found`,
      );
    const { labels, annotations } = template.spec.metadata ?? {};
    const draft = {
      apiVersion: 'resource.k8s.io/v1',
      kind: 'ResourceClaim',
      metadata: {
        generateName: prefixOf(pod.metadata.name ?? '', name),
        ...(labels && { labels }),
        annotations: { ...annotations, [POD_CLAIM]: name },
        ownerReferences: [controllerRef(pod)],
      },
      spec: template.spec.spec,
    };
    try {
      const path = `${API}/namespaces/${namespace}/resourceclaims`;
      const claim = await client.create<ResourceClaim>(path, draft);
      if (!claims.has(objectKey(claim))) created.set(objectKey(claim), claim);
      return claim;
    } catch (error) {
      throw error instanceof StatusError ? new Retry(`create ResourceClaim : ${error.message}`) : error;
    }
  }
}

/**
 * Returns a claim's `generateName`, `<pod>-<claim>-`. If that's too long, shortens both names proportionally.
 */
function prefixOf(pod: string, claim: string): string {
  const whole = `${pod}-${claim}-`;
  if (whole.length <= PREFIX_MAX) return whole;
  const cut = (name: string): string => name.slice(0, Math.floor((name.length * PREFIX_MAX) / whole.length));
  return `${cut(pod)}-${cut(claim)}`;
}
