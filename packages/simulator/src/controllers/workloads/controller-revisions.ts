/**
 * Stores each version of a StatefulSet's or DaemonSet's Pod template in a ControllerRevision, which `kubectl
 * rollout undo` reads. Source: pkg/controller/history, 1.36.4.
 */

import type { ApiClient } from '../../api/client/client.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import type { PodTemplateSpec } from '../../api/types/apps-v1.ts';
import type { ControllerRevision } from '../../api/types/daemonsets-v1.ts';
import { controllerRef } from '../controller-ref.ts';
import { pathOf } from '../object-requests.ts';

const PREFIX_MAX = 223;

export interface Revisioned extends KubeObject {
  spec?: { template?: PodTemplateSpec };
}

interface TemplatePatch {
  readonly spec: { readonly template: PodTemplateSpec & { readonly $patch?: 'replace' } };
}

/** Builds the data of a ControllerRevision: a patch that restores the object's current template. */
export const templatePatch = ({ spec }: Revisioned): TemplatePatch => ({
  spec: { template: { $patch: 'replace', ...spec?.template } },
});

/** Returns a copy of the object with the revision's template. */
export function withRevision<T extends Revisioned>(object: T, { data }: ControllerRevision): T {
  const { $patch: _, ...template } = (data as TemplatePatch).spec.template;
  return { ...object, spec: { ...object.spec, template } };
}

export const byRevision = (a: ControllerRevision, b: ControllerRevision): number =>
  a.revision - b.revision || (sortKey(a) < sortKey(b) ? -1 : 1);

const sortKey = ({ metadata }: ControllerRevision): string =>
  `${metadata.creationTimestamp} ${metadata.name}`;

export const hasTemplateOf = ({ data }: ControllerRevision, owner: Revisioned): boolean =>
  deepEqual(data, templatePatch(owner));

export const nextRevision = (revisions: readonly ControllerRevision[]): number =>
  Math.max(0, ...revisions.map(({ revision }) => revision)) + 1;

/** Updates a ControllerRevision's number, as when a rollback makes an old revision the newest. */
export const renumberRevision = async (client: ApiClient, old: ControllerRevision, revision: number) =>
  old.revision === revision ? old : client.update<ControllerRevision>(pathOf(old), { ...old, revision });

export interface NewRevision {
  readonly owner: Revisioned;
  readonly number: number;
  /** The key of the label that stores the hash. */
  readonly label: string;
  hash(collisionCount: number): string;
  readonly collisionCount: number;
}

/** Creates a ControllerRevision. Returns it, and the number of hash collisions so far. */
export async function createRevision(
  client: ApiClient,
  { owner, number, label, hash, collisionCount }: NewRevision,
): Promise<{ readonly revision: ControllerRevision; readonly collisionCount: number }> {
  const { name = '', namespace, annotations } = owner.metadata;
  const data = templatePatch(owner);
  const path = `/apis/apps/v1/namespaces/${namespace}/controllerrevisions`;
  for (let collisions = collisionCount; ; collisions++) {
    const suffix = hash(collisions);
    const draft: ControllerRevision = {
      kind: 'ControllerRevision',
      apiVersion: 'apps/v1',
      metadata: {
        name: `${name.slice(0, PREFIX_MAX)}-${suffix}`,
        ...(namespace && { namespace }),
        labels: { ...owner.spec?.template?.metadata?.labels, [label]: suffix },
        ...(annotations && { annotations }),
        ownerReferences: [controllerRef(owner)],
      },
      data,
      revision: number,
    };
    try {
      return { revision: await client.create(path, draft), collisionCount: collisions };
    } catch (error) {
      if (!(error instanceof StatusError && error.status.reason === 'AlreadyExists')) throw error;
      const existing = await client.get<ControllerRevision>(`${path}/${draft.metadata.name}`);
      if (deepEqual(existing.data, data)) return { revision: existing, collisionCount: collisions };
    }
  }
}

/** Deletes the oldest unused ControllerRevisions, so that at most `limit` unused ones remain. */
export async function truncateHistory(
  client: ApiClient,
  revisions: readonly ControllerRevision[],
  isLive: (revision: ControllerRevision) => boolean,
  limit = 10,
): Promise<void> {
  const unused = revisions.filter((revision) => !isLive(revision)).sort(byRevision);
  const surplus = limit < 0 ? 0 : Math.max(0, unused.length - limit);
  for (const revision of unused.slice(0, surplus)) await client.delete(pathOf(revision));
}
