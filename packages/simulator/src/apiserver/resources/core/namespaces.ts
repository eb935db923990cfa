import type { Namespace } from '../../../api/generated/core-v1.ts';
import type { Resource } from '../../resource.ts';

const rules = () => import('./namespace-rules.ts');

/**
 * The Namespace resource. When you delete a Namespace, a controller deletes the objects in it.
 * Source: pkg/registry/core/namespace.
 */
export const namespaces: Resource<Namespace> = {
  group: '',
  version: 'v1',
  resource: 'namespaces',
  kind: 'Namespace',
  singular: 'namespace',
  shortNames: ['ns'],
  namespaced: false,
  returnsDeleted: true,
  defaults: addNameLabel,
  canonicalize: addNameLabel,
  prepareForCreate: (draft) => {
    draft.status = { phase: 'Active' };
    const existing = draft.spec?.finalizers ?? [];
    draft.spec = {
      ...draft.spec,
      finalizers: existing.includes('kubernetes') ? existing : [...existing, 'kubernetes'],
    };
  },
  prepareForUpdate: (draft, old) => {
    draft.spec = { ...draft.spec, finalizers: [...(old.spec?.finalizers ?? [])] };
    draft.status = { ...(old.status as Namespace['status']) };
  },
  loadValidation: rules,
  markDeleted: (draft) => {
    draft.status = { ...draft.status, phase: 'Terminating' };
  },
  isHeld: ({ spec }) => (spec?.finalizers?.length ?? 0) > 0,
  loadFields: rules,
  loadTable: async () => (await import('../small-tables.ts')).namespaceTable,
  subresources: {
    status: { loadWhole: async () => (await rules()).status },
    finalize: { loadWhole: async () => (await rules()).finalize },
  },
};

/** Copies the Namespace's name into a label. Does nothing if the name hasn't been generated yet. */
function addNameLabel({ metadata }: Namespace): void {
  if (!metadata.name || metadata.labels?.['kubernetes.io/metadata.name'] === metadata.name) return;
  metadata.labels = { ...metadata.labels, 'kubernetes.io/metadata.name': metadata.name };
}
