/** Validates admission policies and their bindings, which load together. */
import type { KubeObject } from '../../../api/object.ts';
import type { Validate } from '../checks.ts';
import { policyErrors } from './admission-policy.ts';
import { bindingErrors } from './admission-policy-binding.ts';

export const validate: Validate<KubeObject> = (object) =>
  object.kind?.endsWith('Binding') ? bindingErrors(object) : policyErrors(object);

export const validateUpdate = validate;

export { warnings } from './webhook-configuration.ts';
