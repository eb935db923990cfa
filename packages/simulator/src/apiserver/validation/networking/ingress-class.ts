/** Validates an IngressClass. Source: pkg/apis/networking/validation `ValidateIngressClass`. */

import type { IngressClass } from '../../../api/generated/networking-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors, pathSegmentErrors } from '../../../api/validation/names.ts';
import { requireName, type Validate, type ValidateUpdate } from '../checks.ts';
import { validateDomainPath } from '../domain-path.ts';
import { validateMetadata } from '../metadata.ts';

const CONTROLLER_BYTES_MAX = 250;

export const validate: Validate<IngressClass> = ({ metadata, spec = {} }) => {
  const errors = validateMetadata(metadata);
  const { controller = '', parameters } = spec;
  if (controller.length > CONTROLLER_BYTES_MAX) errors.tooLong('spec.controller', CONTROLLER_BYTES_MAX);
  validateDomainPath(controller, 'spec.controller', errors);
  if (!parameters) return errors.causes;
  const { apiGroup, kind, name, scope = '', namespace } = parameters;
  const field = 'spec.parameters';
  if (apiGroup !== undefined) errors.allInvalid(`${field}.apiGroup`, apiGroup, dnsSubdomainErrors(apiGroup));
  for (const [part, text] of Object.entries({ kind, name }))
    requireName(`${field}.${part}`, text, pathSegmentErrors, errors);
  errors.oneOf(`${field}.scope`, scope, ['Cluster', 'Namespace']);
  if (scope === 'Namespace') {
    if (namespace === undefined)
      errors.required(`${field}.namespace`, "`parameters.scope` is set to 'Namespace'");
    else errors.allInvalid(`${field}.namespace`, namespace, dnsLabelErrors(namespace));
  } else if (scope === 'Cluster' && namespace !== undefined)
    errors.forbidden(`${field}.namespace`, "`parameters.scope` is set to 'Cluster'");
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<IngressClass> = (object, old) => {
  const errors = new ErrorList();
  errors.immutable('spec.controller', object.spec?.controller ?? '', old.spec?.controller ?? '');
  return [...errors.causes, ...validate(object)];
};
