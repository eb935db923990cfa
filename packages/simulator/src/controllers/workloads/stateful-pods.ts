/**
 * Builds, creates and deletes a StatefulSet's Pods. A Pod's ordinal, such as the 0 in `web-0`, determines its
 * stable name, hostname and PersistentVolumeClaims.
 * Source: pkg/controller/statefulset, stateful_set_utils.go and stateful_pod_control.go, 1.36.4.
 */

import type { PersistentVolumeClaim, Pod } from '../../api/generated/core-v1.ts';
import { deepEqual, type KubeObject, type OwnerReference } from '../../api/object.ts';
import { ifFound, StatusError } from '../../api/status.ts';
import type { StatefulSet } from '../../api/types/apps-v1.ts';
import type { ControllerContext } from '../controller-context.ts';
import { controllerRef } from '../controller-ref.ts';
import { pathOf } from '../object-requests.ts';
import { buildPodFromTemplate, podsPath } from '../pod-control.ts';
import { Retry } from '../work-queue.ts';

const POD_NAME = 'statefulset.kubernetes.io/pod-name';
const POD_INDEX = 'apps.kubernetes.io/pod-index';
export const REVISION_LABEL = 'controller-revision-hash';

/** The Pod's ordinal, or -1 if its name doesn't belong to this StatefulSet. */
export function ordinalOf({ metadata }: Pod, set: StatefulSet): number {
  const [, parent, ordinal] = /^(.*)-(\d+)$/.exec(metadata.name ?? '') ?? [];
  return parent === set.metadata.name ? Number(ordinal) : -1;
}

const claimName = (set: StatefulSet, template: PersistentVolumeClaim, ordinal: number): string =>
  `${template.metadata.name}-${set.metadata.name}-${ordinal}`;

export function claimsOf(set: StatefulSet, ordinal: number): readonly PersistentVolumeClaim[] {
  const { volumeClaimTemplates = [], selector } = set.spec ?? {};
  return volumeClaimTemplates.map(({ metadata, spec = {} }) => ({
    kind: 'PersistentVolumeClaim',
    apiVersion: 'v1',
    metadata: {
      ...metadata,
      name: claimName(set, { metadata } as PersistentVolumeClaim, ordinal),
      namespace: set.metadata.namespace ?? '',
      labels: { ...metadata.labels, ...selector?.matchLabels },
    },
    spec,
  }));
}

/** Builds the Pod with this ordinal from the set's template, and labels it with the name of the revision. */
export function buildStatefulPod(set: StatefulSet, ordinal: number, revision: string): Pod {
  const name = `${set.metadata.name}-${ordinal}`;
  const pod = buildPodFromTemplate(set.spec?.template, set, name);
  const templates = set.spec?.volumeClaimTemplates ?? [];
  const claims = templates.map((template) => ({
    name: template.metadata.name ?? '',
    persistentVolumeClaim: { claimName: claimName(set, template, ordinal) },
  }));
  const others = (pod.spec.volumes ?? []).filter(
    (volume) => !claims.some(({ name }) => name === volume.name),
  );
  const volumes = [...claims, ...others];
  const labels = { [POD_NAME]: name, [POD_INDEX]: String(ordinal), [REVISION_LABEL]: revision };
  return {
    ...pod,
    metadata: { ...pod.metadata, labels: { ...pod.metadata.labels, ...labels } },
    spec: {
      ...pod.spec,
      hostname: name,
      ...(set.spec?.serviceName && { subdomain: set.spec.serviceName }),
      ...(volumes.length > 0 && { volumes }),
    },
  };
}

/**
 * Returns the functions that write a StatefulSet's Pods and claims, and record Events about them. `claims` is
 * the informer's cache.
 */
export function createStatefulPodControl(
  { client, events }: ControllerContext,
  claims: ReadonlyMap<string, PersistentVolumeClaim>,
) {
  const describe = (set: StatefulSet, pod: Pod): string =>
    `Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`;

  async function createPod(set: StatefulSet, pod: Pod): Promise<void> {
    const request = createClaims(set, pod).then(() => client.create(podsPath(set.metadata.namespace), pod));
    await withEvent(set, 'Create', describe(set, pod), 'successful', request);
  }

  async function deletePod(set: StatefulSet, pod: Pod): Promise<void> {
    const request = ifFound(client.delete(`${podsPath(set.metadata.namespace)}/${pod.metadata.name}`));
    await withEvent(set, 'Delete', describe(set, pod), 'successful', request);
  }

  /**
   * Waits for a request, and records its outcome in an Event. If it succeeds, the message ends with
   * `success`.
   */
  async function withEvent(
    set: StatefulSet,
    verb: string,
    what: string,
    success: string,
    request: Promise<unknown>,
  ) {
    try {
      await request;
      events.event(set, 'Normal', `Successful${verb}`, `${verb} ${what} ${success}`);
    } catch (error) {
      if (error instanceof StatusError && error.status.reason !== 'AlreadyExists')
        events.event(set, 'Warning', `Failed${verb}`, `${verb} ${what} failed error: ${error.message}`);
      throw error;
    }
  }

  /** Creates the Pod's missing claims. Claims outlive their Pods, so most are there already. */
  async function createClaims(set: StatefulSet, pod: Pod): Promise<void> {
    for (const claim of claimsOf(set, ordinalOf(pod, set))) {
      const { namespace, name } = claim.metadata;
      const known = claims.get(`${namespace}/${name}`);
      if (known?.metadata.deletionTimestamp) throw new Retry(`pvc ${name} is being deleted`);
      if (known) continue;
      const request = client.create(`/api/v1/namespaces/${namespace}/persistentvolumeclaims`, claim);
      await withEvent(set, 'Create', `Claim ${name} ${describe(set, pod)}`, 'success', request);
    }
  }

  /** Sets the owners of a Pod's claims, so that they're deleted as `persistentVolumeClaimRetentionPolicy` asks. */
  async function setClaimOwners(set: StatefulSet, pod: Pod, isSurplus: boolean): Promise<void> {
    const { whenDeleted, whenScaled } = set.spec?.persistentVolumeClaimRetentionPolicy ?? {};
    const owners: KubeObject[] = [];
    if (whenDeleted === 'Delete' && !(isSurplus && whenScaled === 'Delete')) owners.push(set);
    if (whenScaled === 'Delete' && isSurplus) owners.push(pod);
    for (const { metadata } of claimsOf(set, ordinalOf(pod, set))) {
      const claim = claims.get(`${metadata.namespace}/${metadata.name}`);
      if (!claim) continue;
      const { ownerReferences = [] } = claim.metadata;
      const isOurs = ({ kind, name }: OwnerReference): boolean =>
        (kind === 'StatefulSet' && name === set.metadata.name) ||
        (kind === 'Pod' && name === pod.metadata.name);
      const wanted = [...ownerReferences.filter((owner) => !isOurs(owner)), ...owners.map(controllerRef)];
      if (deepEqual(wanted, ownerReferences)) continue;
      await client.update(pathOf(claim), {
        ...claim,
        metadata: { ...claim.metadata, ownerReferences: wanted },
      });
    }
  }

  return { create: createPod, delete: deletePod, createClaims, setClaimOwners };
}
