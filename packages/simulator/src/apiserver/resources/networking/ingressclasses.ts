import type { IngressClass } from '../../../api/generated/networking-v1.ts';
import type { DeepReadonly, ObjectMeta } from '../../../api/object.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { initGeneration, updateGeneration } from '../spec-and-status.ts';

const isDefault = ({ annotations }: DeepReadonly<ObjectMeta>): boolean =>
  annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true';

/**
 * The IngressClass resource. Source: pkg/registry/networking/ingressclass,
 * pkg/apis/networking/v1/defaults.go.
 */
export const ingressClasses: Resource<IngressClass> = {
  ...resourceNames('networking.k8s.io/v1', 'ingressclasses'),
  defaults: ({ spec }) => {
    if (spec?.parameters) spec.parameters.scope ??= 'Cluster';
  },
  prepareForCreate: initGeneration,
  prepareForUpdate: updateGeneration,
  loadValidation: () => import('../../validation/networking/ingress-class.ts'),
  ...table<IngressClass>(
    { ...nameColumn, cell: ({ metadata }) => `${metadata.name}${isDefault(metadata) ? ' (default)' : ''}` },
    column('Controller', ({ spec }) => spec?.controller ?? ''),
    column('Parameters', ({ spec }) => {
      const { kind, apiGroup, name } = spec?.parameters ?? {};
      return kind === undefined ? '<none>' : `${kind}${apiGroup ? `.${apiGroup}` : ''}/${name}`;
    }),
    ageColumn,
  ),
};
