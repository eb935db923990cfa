/** Validates webhook configurations that have matchConditions, whose expressions must compile. */
import type { KubeObject } from '../../../api/object.ts';
import { BOOLEAN, PolicyCompiler } from '../../admission/policies/expression.ts';
import type { Validate } from '../checks.ts';
import { validateWebhookConfiguration } from './webhook-configuration.ts';

export const validate: Validate<KubeObject> = (configuration) => {
  const compiler = new PolicyCompiler(false, false);
  return validateWebhookConfiguration(
    configuration,
    (expression) => compiler.compileExpression(expression, BOOLEAN).compileError,
  );
};

export const validateUpdate = validate;

export { warnings } from './webhook-configuration.ts';
