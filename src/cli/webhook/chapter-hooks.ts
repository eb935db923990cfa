/** Adapts the two hooks that the wrapper makes of chapter 2's file to a real cluster. */
import type { MutatingHook, ValidatingHook } from '#engine';
import { describeError, type ProgramRun } from '../program.ts';

/** Keeps the kubelets' reports away from the server. An empty `subResource` is missing from the request. */
const SKIP_STATUS_REPORTS = {
  name: 'skip-status-reports',
  expression:
    "request.?subResource.orValue('') != 'status' || object.metadata.?labels.orValue({}) != oldObject.metadata.?labels.orValue({})",
};

/**
 * Moves updates from the mutating hook to the validating one, because a real cluster has older Pods, which
 * `mutate` might break, and which have to stay editable while the server is down. The validating hook also checks
 * new Pods again, because a later webhook could break the rule.
 */
export function adaptChapterHooks(exports: ProgramRun['exports']): [MutatingHook, ValidatingHook] {
  const webhook = exports['webhook'] as MutatingHook;
  const buildValidator = exports['buildValidator'] as (describe: typeof describeError) => ValidatingHook;
  const validator = buildValidator(describeError);
  return [
    { ...webhook, rules: [{ operations: ['CREATE'], resources: ['pods'] }] },
    {
      ...validator,
      rules: [...webhook.rules, ...validator.rules],
      matchConditions: [SKIP_STATUS_REPORTS],
      // Someone who only deletes the mutating hook, and stops the server, must not be left with blocked Pods.
      // While both hooks are registered, the mutating one keeps new Pods out if the server is down.
      failurePolicy: 'Ignore',
    },
  ];
}
