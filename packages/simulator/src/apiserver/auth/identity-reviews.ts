/**
 * The answers to SelfSubjectRulesReviews and TokenReviews.
 * Source: pkg/registry/authorization/selfsubjectrulesreview, pkg/registry/authentication/tokenreview, 1.36.4.
 */
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import { badRequest, joinErrors } from '../../api/status.ts';
import { withGroup } from '../authentication.ts';
import { userOfToken } from '../authenticators/service-account-token.ts';
import type { RequestContext } from '../request/request-context.ts';
import { tokenError } from './token-error.ts';
import { SERVICE_ACCOUNT_ISSUER } from './token-issuer.ts';

export interface SelfSubjectRulesReview extends KubeObject {
  spec?: { namespace?: string };
}

export interface TokenReview extends KubeObject {
  spec?: { token?: string; audiences?: readonly string[] };
}

/** Answers a SelfSubjectRulesReview with the user's permissions. Throws a 400 if it has no namespace. */
export function answerRulesReview(
  { user, server }: RequestContext,
  { spec }: DeepReadonly<SelfSubjectRulesReview>,
): KubeObject {
  const namespace = spec?.namespace;
  if (!namespace) throw badRequest('no namespace on request');
  const answers = server.authorizers.flatMap(({ rulesFor }) => rulesFor?.(user, namespace, server) ?? []);
  const rules = answers.flatMap((answer) => answer.rules);
  const errors = [...new Set(answers.flatMap((answer) => answer.errors))];
  return {
    kind: 'SelfSubjectRulesReview',
    apiVersion: 'authorization.k8s.io/v1',
    metadata: {},
    spec: {},
    status: {
      resourceRules: rules
        .filter(({ resources }) => resources && resources.length > 0)
        .map(({ verbs, apiGroups, resources, resourceNames }) => ({
          verbs,
          apiGroups,
          resources,
          ...(resourceNames && { resourceNames }),
        })),
      nonResourceRules: rules
        .filter(({ nonResourceURLs }) => nonResourceURLs && nonResourceURLs.length > 0)
        .map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs })),
      incomplete: answers.some((answer) => answer.incomplete),
      ...(errors.length > 0 && { evaluationError: joinErrors(errors) }),
    },
  } as KubeObject;
}

/**
 * Answers a TokenReview with the token's user, or with why it's invalid. Throws a 400 if there's no token.
 */
export function answerTokenReview({ server }: RequestContext, review: DeepReadonly<TokenReview>): KubeObject {
  const { token, audiences: asked } = review.spec ?? {};
  if (!token) throw badRequest('token is required for TokenReview in authentication');
  const audiences = asked?.length ? asked : [SERVICE_ACCOUNT_ISSUER];
  const identity = userOfToken(token, audiences, server);
  if (!identity)
    return {
      ...review,
      status: { user: {}, error: tokenError(token, audiences, server) },
    } as unknown as KubeObject;
  const { name: username, uid, groups, extra } = withGroup(identity.user, 'system:authenticated');
  const status = {
    authenticated: true,
    user: { username, uid, groups, extra },
    audiences: identity.audiences,
  };
  return { ...review, status } as unknown as KubeObject;
}
