/**
 * Provides the variables of CEL expressions in admission, such as `object` and `request`.
 * Source: k8s.io/apiserver/pkg/admission/plugin/cel/{activation,condition}.go, 1.36.4.
 */

import type { Namespace } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../../../api/object.ts';
import {
  type AuthorizationCheck,
  type Authorize,
  authorizerValue,
  resourceCheckValue,
} from '../../../cel/kubernetes/authorizer.ts';
import { type CelValue, fromJson } from '../../../cel/values.ts';
import type { AdmissionAttributes, AdmissionContext } from '../../../plugin-api/admission/admission.ts';
import type { AuthorizerAttributes } from '../../../plugin-api/authorization/authorizer.ts';
import type { UserInfo } from '../../../plugin-api/authorization/user-info.ts';
import { groupsOfServiceAccounts } from '../../authenticators/authenticator.ts';
import { buildPermissionCheck, fieldRequirements } from '../../authorization.ts';
import { goCodec } from '../../decoding/go-codec.ts';
import { optionsOf, targetOf, userInfoOf } from '../request-parts.ts';
import type { Params } from './policy.ts';

/**
 * Builds the variables for one request. `namespaceObject` is null in match conditions and for cluster-scoped
 * objects.
 */
export function activation(
  attributes: AdmissionAttributes,
  context: AdmissionContext,
  params: Params,
  { withNamespace = true } = {},
): ReadonlyMap<string, CelValue> {
  const { object, oldObject, subresource, namespace, name } = attributes;
  const { group, resource } = attributes.requested ?? attributes.resource;
  const authorize = authorizeFor(attributes, context);
  const check = { group, resource, subresource, namespace, name };
  return new Map<string, CelValue>([
    ['object', toCelObject(object, attributes)],
    ['oldObject', toCelObject(oldObject, attributes)],
    ['params', params ? fromJson(params) : null],
    ['request', fromJson(request(attributes))],
    ['namespaceObject', withNamespace ? namespaceObject(attributes, context) : null],
    ['authorizer', authorizerValue({ authorize })],
    ['authorizer.requestResource', resourceCheckValue({ authorize }, check)],
  ]);
}

/** Converts an object to a CEL value, including the empty fields that Go always prints. */
function toCelObject(
  object: DeepReadonly<KubeObject> | undefined,
  { resource }: AdmissionAttributes,
): CelValue {
  if (!object) return null;
  const { group, version } = resource;
  return fromJson(goCodec.finished(object as KubeObject, { group, version, kind: object.kind }));
}

function request(attributes: AdmissionAttributes): unknown {
  const { resource, name, namespace, operation, user, object, oldObject, dryRun } = attributes;
  return {
    uid: '',
    ...targetOf(attributes, object?.kind ?? oldObject?.kind ?? resource.kind),
    ...(name && { name }),
    ...(namespace && { namespace }),
    operation,
    userInfo: userInfoOf(user),
    object: null,
    oldObject: null,
    dryRun,
    options: optionsOf(attributes),
  };
}

/** The request's Namespace, without its ownerReferences and managedFields. */
function namespaceObject(
  { resource, namespace }: AdmissionAttributes,
  { server }: AdmissionContext,
): CelValue {
  if (namespace === '' || (resource.group === '' && resource.resource === 'namespaces')) return null;
  const stored = server.lookup<Namespace>('', 'namespaces', '', namespace);
  if (!stored) return null;
  const { ownerReferences: _owners, managedFields: _managers, ...metadata } = stored.metadata;
  return fromJson({ metadata, spec: stored.spec, status: stored.status });
}

function authorizeFor({ user }: AdmissionAttributes, { server }: AdmissionContext): Authorize {
  return (check) => {
    const subject = check.serviceAccount ? userOf(check.serviceAccount) : user;
    const verdict = server.authorize(buildPermissionCheck(subject, attributesOf(check)));
    return { allowed: verdict.decision === 'Allow', reason: verdict.reason };
  };
}

function userOf({ namespace, name }: { namespace: string; name: string }): UserInfo {
  return { name: `system:serviceaccount:${namespace}:${name}`, groups: groupsOfServiceAccounts(namespace) };
}

function attributesOf(check: AuthorizationCheck): Partial<AuthorizerAttributes> {
  if ('path' in check) return { isResourceRequest: false, path: check.path, verb: check.verb };
  const { verb, group, resource, subresource, namespace, name } = check;
  const fieldSelector = fieldRequirements(check.fieldSelector ?? '');
  return { verb, group, resource, subresource, namespace, name, fieldSelector };
}
