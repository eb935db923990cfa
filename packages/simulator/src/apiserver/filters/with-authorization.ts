/**
 * The filter that checks whether the user is allowed to make the request.
 * Source: k8s.io/apiserver/pkg/endpoints/filters/authorization.go.
 */
import type { Authorizer, AuthorizerVerdict } from '../../plugin-api/authorization/authorizer.ts';
import { STEP } from '../../sim/step.ts';
import { attributesOf } from '../authorization.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { ApiServerEvents } from '../trace-events.ts';

type Decision = ApiServerEvents['request.authorized']['decisions'][string];

/** Throws a 403 if the request isn't allowed. */
export async function authorization(context: RequestContext): Promise<void> {
  const { user, info, server, auditAnnotations } = context;
  const attributes = attributesOf(user, info);
  let lastAsked: Authorizer | undefined;
  let verdict: AuthorizerVerdict;
  try {
    verdict = await server.decide(attributes, (authorizer) => {
      lastAsked = authorizer;
    });
  } catch (error) {
    traceDecision(context, lastAsked, 'Error', error instanceof Error ? error.message : '');
    throw error;
  }
  const { decision, reason } = verdict;
  const allowed = decision === 'Allow';
  auditAnnotations['authorization.k8s.io/decision'] = allowed ? 'allow' : 'forbid';
  auditAnnotations['authorization.k8s.io/reason'] = reason;
  traceDecision(context, lastAsked, decision, reason);
  if (allowed) return;
  const { notAuthorized } = await server.sim.load(() => import('../auth/not-authorized.ts'));
  throw notAuthorized(attributes, reason);
}

function traceDecision(
  context: RequestContext,
  lastAsked: Authorizer | undefined,
  decision: Decision,
  reason: string,
): void {
  const { server, user, impersonator } = context;
  const decisions: Record<string, Decision> = {};
  let others: Decision = 'NoOpinion';
  for (const authorizer of server.authorizers) {
    decisions[authorizer.name] = authorizer === lastAsked ? decision : others;
    if (authorizer === lastAsked) others = 'NotAsked';
  }
  context.step = STEP.authorization;
  context.emit('request.authorized', {
    allowed: decision === 'Allow',
    reason,
    decisions,
    ...(impersonator && { impersonated: { name: user.name, groups: user.groups } }),
  });
}
