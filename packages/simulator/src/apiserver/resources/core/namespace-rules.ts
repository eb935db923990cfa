/** The parts of the Namespace resource that load on demand. Source: pkg/registry/core/namespace/strategy.go. */

import type { Namespace } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { Subresource } from '../../resource.ts';
import * as validation from '../../validation/namespace.ts';

export { validate, validateUpdate } from '../../validation/namespace.ts';

export const fieldNames = ['status.phase'];
export const fields = ({ status }: DeepReadonly<Namespace>) => ({ 'status.phase': status?.phase ?? '' });

export const status: Subresource<Namespace> = {
  update: {
    prepareForUpdate: (draft, old) => {
      draft.spec = { finalizers: [...(old.spec?.finalizers ?? [])] };
      draft.status = { ...draft.status, phase: draft.status?.phase || 'Active' };
    },
    loadValidation: async () => validation.status,
  },
};

export const finalize: Subresource<Namespace> = {
  update: {
    prepareForUpdate: (draft, old) => {
      draft.status = { ...(old.status as Namespace['status']) };
    },
    loadValidation: async () => validation.finalize,
  },
};
