import { base64 } from '../../../api/encoding/base64.ts';
import type { Secret } from '../../../api/generated/core-v1.ts';
import { setOwn } from '../../../api/own-value.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

/** The Secret resource. Source: pkg/registry/core/secret, pkg/apis/core/v1/{defaults,conversion}.go. */
export const secrets: Resource<Secret> = {
  ...resourceNames('v1', 'secrets'),
  defaults: (draft) => {
    draft.type ||= 'Opaque';
    const { stringData } = draft;
    if (!stringData) return;
    draft.data ??= {};
    for (const [key, text] of Object.entries(stringData)) setOwn(draft.data, key, base64(text));
    delete draft.stringData;
  },
  loadValidation: () => import('../../validation/secret.ts'),
  fieldNames: ['type'],
  fields: ({ type = '' }) => ({ type }),
  ...table<Secret>(
    nameColumn,
    column('Type', ({ type = '' }) => type),
    column('Data', ({ data = {} }) => Object.keys(data).length),
    ageColumn,
  ),
};
