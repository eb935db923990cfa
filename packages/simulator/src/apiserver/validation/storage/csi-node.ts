/** Validates a CSINode. Source: pkg/apis/storage/validation `ValidateCSINode`. */

import type { CSINode } from '../../../api/types/storage-v1.ts';
import { dnsSubdomainErrors, qualifiedNameErrors } from '../../../api/validation/names.ts';
import { requireUnique, type Validate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';

export const validate: Validate<CSINode> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata);
  const seen = new Set<string>();
  (spec?.drivers ?? []).forEach(({ name = '', nodeID = '', allocatable, topologyKeys = [] }, i) => {
    const field = `spec.drivers[${i}]`;
    if (!name) errors.required(`${field}.name`);
    else errors.allInvalid(`${field}.name`, name, dnsSubdomainErrors(name.toLowerCase()));
    if (!nodeID) errors.required(`${field}.nodeID`);
    errors.notNegative(`${field}.allocatable.count`, allocatable?.count);
    requireUnique(`${field}.name`, name, seen, errors);
    for (const key of topologyKeys) {
      if (key === '') errors.required(field);
      errors.allInvalid(field, key, qualifiedNameErrors(key));
    }
  });
  return errors.causes;
};

export { validate as validateUpdate };
