import type { Faults } from '../../api/faults.ts';
import type { DeepReadonly, ObjectMeta } from '../../api/object.ts';
import { validateMetadata } from './metadata.ts';

/** For the kinds whose finalizers need no domain. */
export const validateLenientMetadata = (metadata: DeepReadonly<ObjectMeta>): Faults =>
  validateMetadata(metadata, undefined, undefined, true);
