/** The interface of an authorizer. Source: k8s.io/apiserver/pkg/authorization/authorizer/interfaces.go. */
import type { ObjectLister } from '../../api/client/object-lister.ts';
import type { FieldRequirement } from '../../api/selectors.ts';
import type { PolicyRule } from '../../api/types/rbac-v1.ts';
import type { UserInfo } from './user-info.ts';

/** The request being checked: a real one, or a hypothetical one from `kubectl auth can-i`. */
export interface AuthorizerAttributes {
  readonly user: UserInfo;
  /** False for a path such as `/healthz`, which isn't an API resource. Then only `path` and `verb` matter. */
  readonly isResourceRequest: boolean;
  readonly path: string;
  /** A verb such as `get` or `list`. For a non-resource path, it's the HTTP method in lower case. */
  readonly verb: string;
  readonly group: string;
  /** Empty if the resource doesn't have a namespace, or if the request is about all namespaces. */
  readonly namespace: string;
  readonly resource: string;
  readonly subresource: string;
  readonly name: string;
  /** The field selector of a list, watch or deletecollection request. Empty if it can't be parsed. */
  readonly fieldSelector: readonly FieldRequirement[];
}

/** What an authorizer decides. `reason` appears in the audit log as `authorization.k8s.io/reason`. */
export interface AuthorizerVerdict {
  readonly decision: 'Allow' | 'Deny' | 'NoOpinion';
  readonly reason: string;
}

export interface UserRules {
  readonly rules: readonly PolicyRule[];
  /** True if the user might have permissions that `rules` doesn't list. */
  readonly incomplete: boolean;
  readonly errors: readonly string[];
}

/** Decides whether a request is allowed. The methods get an `objects` parameter for looking up roles. */
export interface Authorizer {
  readonly name: string;
  authorize(attributes: AuthorizerAttributes, objects: ObjectLister): AuthorizerVerdict;
  /** What a user is allowed to do in a namespace. `kubectl auth can-i --list` shows this. */
  rulesFor?(user: UserInfo, namespace: string, objects: ObjectLister): UserRules;
}

/** Leaves the decision to the next authorizer. If no authorizer allows the request, it's rejected. */
export const noOpinion = (reason = ''): AuthorizerVerdict => ({ decision: 'NoOpinion', reason });
/** Allows the request. No other authorizer is asked. */
export const allow = (reason = ''): AuthorizerVerdict => ({ decision: 'Allow', reason });
/** Rejects the request. No other authorizer is asked, so no role can allow it. */
export const deny = (reason = ''): AuthorizerVerdict => ({ decision: 'Deny', reason });
