/** The entry point for admission policies, which only loads if the cluster has any. */
export { MutatingPolicyRound } from './mutating-policies.ts';
export { validateByPolicies } from './validating-policies.ts';
