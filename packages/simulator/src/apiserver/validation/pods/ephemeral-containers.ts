/** Validates adding ephemeral containers to a Pod. Source: validation.go `ValidatePodEphemeralContainersUpdate`. */

import { goQuote } from '../../../api/encoding/go-quote.ts';
import type { Pod } from '../../../api/generated/core-v1.ts';
import { deepEqual } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { validateAnnotationsUpdate } from '../annotations.ts';
import type { ValidateUpdate } from '../checks.ts';
import { structDiff } from '../struct-diff.ts';
import { validatePodState } from './pod.ts';

const MIRROR = 'kubernetes.io/config.mirror';

export const validateUpdate: ValidateUpdate<Pod> = (pod, old) => {
  if (old.metadata.annotations?.[MIRROR] !== undefined) {
    const errors = new ErrorList();
    errors.forbidden('[]', 'static pods do not support ephemeral containers');
    return errors.causes;
  }
  const errors = validatePodState(pod);
  validateAnnotationsUpdate(pod, old, errors);
  for (const before of old.spec.ephemeralContainers ?? []) {
    const now = pod.spec.ephemeralContainers?.find(({ name }) => name === before.name);
    const refuse = (what: string): void =>
      errors.forbidden(
        'spec.ephemeralContainers',
        `existing ephemeral containers ${goQuote(before.name)} may not be ${what}`,
      );
    if (!now) refuse('removed\n');
    else if (!deepEqual(now, before)) refuse(`changed\n${structDiff('EphemeralContainer', before, now)}`);
  }
  return errors.causes;
};
