/** Validates a Namespace. Source: pkg/apis/core/validation/validation.go `ValidateNamespace` and its neighbours. */

import type { Namespace } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { ReasonCause } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { dnsLabelErrors } from '../../api/validation/names.ts';
import { eachItem, type Validate } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { validateFinalizerName } from './owners-and-finalizers.ts';

type ReadonlyNamespace = DeepReadonly<Namespace>;

export const validate: Validate<ReadonlyNamespace> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata, dnsLabelErrors);
  for (const name of spec?.finalizers ?? []) validateFinalizerName(name, 'spec.finalizers', errors);
  return errors.causes;
};

/** An update has the same rules as a new Namespace. */
export { validate as validateUpdate };

export const finalize = {
  validateUpdate({ spec }: ReadonlyNamespace): readonly ReasonCause[] {
    const errors = new ErrorList();
    eachItem(spec?.finalizers, 'spec.finalizers', (name, at) => validateFinalizerName(name, at, errors));
    return errors.causes;
  },
};

export const status = {
  validateUpdate({ metadata, status: newStatus }: ReadonlyNamespace): readonly ReasonCause[] {
    const errors = new ErrorList();
    const [phase, is] = metadata.deletionTimestamp ? ['Terminating', 'not empty'] : ['Active', 'empty'];
    const why = `may only be '${phase}' if \`deletionTimestamp\` is ${is}`;
    if (newStatus?.phase !== phase) errors.invalid('status.Phase', newStatus?.phase ?? '', why);
    return errors.causes;
  },
};
