/** Opens two doors in the API server while a trial runs: one around the reader's rules, and one around RBAC. */
import { createAdmissionChain } from '../../apiserver/admission/chain.ts';
import { isPlace } from '../../apiserver/admission/links.ts';
import { pluginOrder } from '../../apiserver/admission/order.ts';
import type { AdmissionAttributes, AdmissionChain } from '../../plugin-api/admission/admission.ts';
import { type Authorizer, allow, noOpinion } from '../../plugin-api/authorization/authorizer.ts';
import type { TrialParts } from './parts.ts';

/** No policy, webhook, quota or security level applies to this user's requests. */
export const SETUP_USER = 'one-pod-setup';

/**
 * Returns a function that closes both again.
 * @param watched wraps the chain that has the reader's rules
 */
export function openAccess(
  { server, options }: TrialParts,
  user: string | undefined,
  watched: (chain: AdmissionChain) => AdmissionChain,
): () => void {
  const { admission, authorizers } = server;
  const places = pluginOrder.map(({ name }) => name).filter(isPlace);
  const withoutRules = createAdmissionChain({
    disabled: [...(options.admission?.disabled ?? []), ...places, 'PodSecurity', 'ResourceQuota'],
  });
  const withRules = watched(admission);
  const chainFor = (attributes: AdmissionAttributes): AdmissionChain =>
    attributes.user.name === SETUP_USER ? withoutRules : withRules;
  const either: AdmissionChain = {
    ...admission,
    admit: (attributes, context) => chainFor(attributes).admit(attributes, context),
    validate: (attributes, context) => chainFor(attributes).validate(attributes, context),
  };
  server.admission = either;
  if (user) server.authorizers = [allowing(user), ...authorizers];
  return () => {
    // The reader's code may have been replaced in the meantime.
    if (server.admission === either) Object.assign(server, { admission, authorizers });
  };
}

/** A policy's own `authorizer` checks have no path, so they still get RBAC's answer. */
const allowing = (name: string): Authorizer => ({
  name: 'sendEach',
  authorize: ({ user, isResourceRequest, path, verb }) =>
    user.name === name && isResourceRequest && (path !== '' || verb === 'escalate' || verb === 'bind')
      ? allow('sendEach chose this user')
      : noOpinion(),
});
