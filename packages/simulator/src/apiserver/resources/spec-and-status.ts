/**
 * Shared create and update steps for kinds with a spec and a status. A normal update can't change the status,
 * and a status update can't change the spec.
 */
import { type DeepReadonly, deepCopy, type KubeObject } from '../../api/object.ts';
import { semanticEqual } from '../../api/semantic-equal.ts';
import type { Subresource } from '../resource.ts';
import { restoreField } from './kept-metadata.ts';

type WithSpecAndStatus = KubeObject & { spec?: object; status?: object };

export function clearStatus(draft: KubeObject): void {
  (draft as WithSpecAndStatus).status = {};
}

/** Initializes `metadata.generation`, which counts the changes to the spec. */
export function initGeneration({ metadata }: KubeObject): void {
  metadata.generation = 1;
}

export function clearStatusAndInitGeneration(draft: KubeObject): void {
  clearStatus(draft);
  initGeneration(draft);
}

export function keepStatus<T extends KubeObject>(draft: T, old: DeepReadonly<T>): void {
  (draft as WithSpecAndStatus).status = deepCopy<object>((old as WithSpecAndStatus).status ?? {});
}

/** Keeps the old status, and increments the generation if the spec has changed. */
export function keepStatusAndUpdateGeneration<T extends KubeObject>(draft: T, old: DeepReadonly<T>): void {
  keepStatus(draft, old);
  updateGeneration(draft, old);
}

/** Increments the generation if the spec has changed. */
export function updateGeneration<T extends KubeObject>(draft: T, old: DeepReadonly<T>): void {
  if (!semanticEqual((draft as WithSpecAndStatus).spec, (old as WithSpecAndStatus).spec))
    draft.metadata.generation = (old.metadata.generation ?? 0) + 1;
}

/** Discards the metadata changes in a status update. Source: metav1.ResetObjectMetaForStatus. */
export function keepMetadata<T extends KubeObject>({ metadata }: T, old: DeepReadonly<T>): void {
  for (const key of ['labels', 'annotations', 'finalizers', 'ownerReferences'] as const)
    restoreField(metadata, (old as DeepReadonly<KubeObject>).metadata, key);
}

export const statusSubresource = <T extends KubeObject>(
  update: Subresource<T>['update'] = {},
): Record<string, Subresource<T>> => ({
  status: {
    update: {
      loadValidation: () => import('../validation/status.ts'),
      ...update,
      prepareForUpdate(draft, old) {
        (draft as WithSpecAndStatus).spec = deepCopy<object>((old as WithSpecAndStatus).spec ?? {});
        update.prepareForUpdate?.(draft, old);
      },
    },
  },
});
