/**
 * Step 6, authorization: may the user do this? Each authorizer allows, denies, or leaves the
 * decision to the next one. Source: k8s.io/apiserver/pkg/authorization/union, `--authorization-mode=Node,RBAC`.
 */

import type { ObjectLister } from '../api/client/object-lister.ts';
import { type FieldRequirement, parseFieldSelector, SelectorError } from '../api/selectors.ts';
import {
  type Authorizer,
  type AuthorizerAttributes,
  type AuthorizerVerdict,
  noOpinion,
} from '../plugin-api/authorization/authorizer.ts';
import type { UserInfo } from '../plugin-api/authorization/user-info.ts';
import type { RequestInfo } from './request/request-info.ts';

/** Asks each authorizer until one decides. If none does, returns all their reasons. */
export function authorizeBy(
  authorizers: readonly Authorizer[],
  attributes: AuthorizerAttributes,
  objects: ObjectLister,
  onAsk?: (authorizer: Authorizer) => void,
): AuthorizerVerdict {
  const reasons: string[] = [];
  for (const authorizer of authorizers) {
    onAsk?.(authorizer);
    const verdict = authorizer.authorize(attributes, objects);
    if (verdict.decision !== 'NoOpinion') return verdict;
    if (verdict.reason) reasons.push(verdict.reason);
  }
  return noOpinion(reasons.join('\n'));
}

export function attributesOf(user: UserInfo, info: RequestInfo): AuthorizerAttributes {
  return { ...info, user, fieldSelector: fieldRequirements(info.fieldSelector) };
}

/**
 * Builds the input for an extra permission check, such as whether `user` may impersonate another user. Fields
 * that are missing from `fields` are empty.
 */
export function buildPermissionCheck(
  user: UserInfo,
  fields: Partial<AuthorizerAttributes>,
): AuthorizerAttributes {
  const empty = { path: '', verb: '', group: '', namespace: '', resource: '', subresource: '', name: '' };
  return { isResourceRequest: true, ...empty, user, fieldSelector: [], ...fields };
}

/** Parses a field selector for the authorizers. An invalid selector counts as no selector. */
export function fieldRequirements(selector: string): readonly FieldRequirement[] {
  if (selector === '') return [];
  try {
    return parseFieldSelector(selector);
  } catch (error) {
    if (error instanceof SelectorError) return [];
    throw error;
  }
}
