/**
 * Step 9, validating admission: plugins, policies and webhooks can each reject the final object, but can't change it.
 * Source: k8s.io/apiserver/pkg/admission/chain.go, 1.36.4.
 */

import type { AdmissionAttributes, AdmissionContext } from '../plugin-api/admission/admission.ts';
import { STEP } from '../sim/step.ts';
import { type Chain, POLICY_GROUP, runPlugin } from './admission/links.ts';
import { VALIDATING_POLICIES, VALIDATING_WEBHOOKS } from './admission/order.ts';
import type { Webhooks } from './admission/webhooks.ts';

/** Runs the validating plugins, policies and webhooks. Throws if one refuses the object. */
export async function validate(
  chain: Chain,
  webhooks: Webhooks,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Promise<void> {
  context.step = STEP.validatingAdmission;
  for (const link of chain.links) {
    if (chain.isDisabled(link)) continue;
    if (link === VALIDATING_POLICIES) await validateByPolicies(attributes, context);
    else if (link === VALIDATING_WEBHOOKS) await validateByWebhooks(webhooks, attributes, context);
    else if (typeof link === 'object' && link.validate && link.handles(attributes, context)) {
      await runPlugin(chain, link, () => link.validate?.(attributes, context), context);
      context.emit('admission.validated', { plugin: link.name, allowed: true });
    }
  }
}

/** Evaluates the cluster's ValidatingAdmissionPolicies. The CEL interpreter only loads if there are any. */
async function validateByPolicies(attributes: AdmissionAttributes, context: AdmissionContext): Promise<void> {
  const { server } = context;
  if (server.list(POLICY_GROUP, 'validatingadmissionpolicies').length === 0) return;
  const policies = await server.sim.load(() => import('./admission/policies/policies.ts'));
  policies.validateByPolicies(attributes, context);
}

/** Calls all matching webhooks at the same time. */
async function validateByWebhooks(
  webhooks: Webhooks,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Promise<void> {
  const all = await webhooks.all(context);
  if (all.length === 0) return;
  const dispatch = await context.server.sim.load(() => import('./admission/webhook-dispatch.ts'));
  await dispatch.askValidatingWebhooks(all, attributes, context);
}
