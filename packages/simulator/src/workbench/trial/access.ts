/**
 * Installs two bypasses in the simulated API server during a trial: setup requests skip the reader's
 * admission rules, and the trial's chosen user skips RBAC.
 */
import { createAdmissionChain } from '../../apiserver/admission/chain.ts';
import { isPolicyOrWebhookSlot } from '../../apiserver/admission/links.ts';
import { pluginOrder } from '../../apiserver/admission/order.ts';
import type { AdmissionAttributes, AdmissionChain } from '../../plugin-api/admission/admission.ts';
import { type Authorizer, allow, noOpinion } from '../../plugin-api/authorization/authorizer.ts';
import type { TrialParts } from './parts.ts';

/** The user for setup requests. No policy, webhook, quota or Pod Security level applies to them. */
export const SETUP_USER = 'one-pod-setup';

/**
 * Installs both bypasses, and returns a function that removes them.
 * @param instrument wraps the admission chain that has the reader's rules
 */
export function installBypasses(
  { server, options }: TrialParts,
  user: string | undefined,
  instrument: (chain: AdmissionChain) => AdmissionChain,
): () => void {
  const { admission, authorizers } = server;
  const places = pluginOrder.map(({ name }) => name).filter(isPolicyOrWebhookSlot);
  const withoutRules = createAdmissionChain({
    disabled: [...(options.admission?.disabled ?? []), ...places, 'PodSecurity', 'ResourceQuota'],
  });
  const withRules = instrument(admission);
  const chainFor = (attributes: AdmissionAttributes): AdmissionChain =>
    attributes.user.name === SETUP_USER ? withoutRules : withRules;
  const chainByUser: AdmissionChain = {
    ...admission,
    admit: (attributes, context) => chainFor(attributes).admit(attributes, context),
    validate: (attributes, context) => chainFor(attributes).validate(attributes, context),
  };
  server.admission = chainByUser;
  if (user) server.authorizers = [allowUser(user), ...authorizers];
  return () => {
    // Don't restore the old chain if the reader's code has been replaced in the meantime.
    if (server.admission === chainByUser) Object.assign(server, { admission, authorizers });
  };
}

/**
 * Creates an authorizer that allows this user's resource requests. A policy's `authorizer` checks have no
 * path, so RBAC still answers those.
 */
const allowUser = (name: string): Authorizer => ({
  name: 'sendEach',
  authorize: ({ user, isResourceRequest, path, verb }) =>
    user.name === name && isResourceRequest && (path !== '' || verb === 'escalate' || verb === 'bind')
      ? allow('sendEach chose this user')
      : noOpinion(),
});
