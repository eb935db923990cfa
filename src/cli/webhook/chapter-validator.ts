/**
 * The validating hook for chapter 2's file. The wrapper's mutating hook also calls `validate`, but a later
 * webhook or an update could still break the rule.
 */
import type { Pod, ReviewResponse, ValidatingHook } from '#engine';
import { WEBHOOK_NAME } from '../../explain/bring/wrappers.ts';
import { describeError } from '../program.ts';

/** The wrapper's export `reviewUnchanged`, which runs the reader's `validate` without their `mutate`. */
export type ReviewUnchanged = (pod: unknown) => ReviewResponse;

export function buildChapterValidator(reviewUnchanged: ReviewUnchanged): ValidatingHook<Pod> {
  const check = (pod: unknown): ReviewResponse => {
    try {
      return reviewUnchanged(pod);
    } catch (error) {
      // Deny here, because the failure policy would let the Pod through.
      return { allowed: false, status: { code: 500, message: `the hook failed: ${describeError(error)}` } };
    }
  };
  return {
    name: `validate.${WEBHOOK_NAME}`,
    // `kubectl debug` and a resize change a Pod's spec through these subresources.
    rules: [
      { operations: ['CREATE', 'UPDATE'], resources: ['pods', 'pods/ephemeralcontainers', 'pods/resize'] },
    ],
    // Someone who only deletes the mutating hook, and stops the server, must not be left with blocked Pods.
    // While both hooks are registered, the mutating one keeps new Pods out if the server is down.
    failurePolicy: 'Ignore',
    review({ object, oldObject }) {
      // A Pod that's being deleted has to be able to lose its finalizers, whatever the rule says.
      if (oldObject?.metadata.deletionTimestamp) return { allowed: true };
      const response = check(object);
      // A Pod that already broke the rule stays editable.
      return !response.allowed && oldObject && !check(oldObject).allowed ? { allowed: true } : response;
    },
  };
}
