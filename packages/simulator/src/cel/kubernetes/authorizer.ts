/**
 * CEL's `authorizer` library, which checks permissions, as in `authorizer.path('/healthz').check('get')`.
 * Source: k8s.io/apiserver/pkg/cel/library/authz.go, 1.36.4.
 */
import { dnsLabelErrors, dnsSubdomainErrors } from '../../api/validation/names.ts';
import { structType } from '../cel-type.ts';
import { type Overload, overload } from '../overload.ts';
import { CelError, Opaque } from '../values.ts';

/** A permission to check: a verb on either a non-resource path or a resource. */
export type AuthorizationCheck =
  | { readonly serviceAccount?: ServiceAccount; readonly verb: string; readonly path: string }
  | ({ readonly serviceAccount?: ServiceAccount; readonly verb: string } & ResourceCheck);

export interface ServiceAccount {
  readonly namespace: string;
  readonly name: string;
}

export interface ResourceCheck {
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  readonly fieldSelector?: string;
  readonly labelSelector?: string;
}

export interface AuthorizationDecision {
  readonly allowed: boolean;
  readonly reason: string;
  /** The error message, if the authorizer failed. */
  readonly error?: string;
}

/** Checks a permission for the request's user, or for `check.serviceAccount` if it's set. */
export type Authorize = (check: AuthorizationCheck) => AuthorizationDecision;

interface AuthorizerContext {
  readonly authorize: Authorize;
  readonly serviceAccount?: ServiceAccount;
}

const A = 'kubernetes.authorization.Authorizer';
const P = 'kubernetes.authorization.PathCheck';
const G = 'kubernetes.authorization.GroupCheck';
const R = 'kubernetes.authorization.ResourceCheck';
const D = 'kubernetes.authorization.Decision';

export const AUTHORIZER_TYPE = structType(A);
export const RESOURCE_CHECK_TYPE = structType(R);

export const authorizerValue = (context: AuthorizerContext): Opaque<AuthorizerContext> =>
  new Opaque(AUTHORIZER_TYPE, context);

type Path = Opaque<AuthorizerContext & { readonly path: string }>;
type Group = Opaque<AuthorizerContext & { readonly group: string }>;
type Resource = Opaque<AuthorizerContext & { readonly check: ResourceCheck }>;
type Decision = Opaque<AuthorizationDecision>;

export const resourceCheckValue = (context: AuthorizerContext, check: ResourceCheck): Resource =>
  new Opaque(RESOURCE_CHECK_TYPE, { ...context, check });

/** Declares a CEL method, such as `.namespace('a')`, that copies a resource check and sets one field. */
const setter = (id: string, field: keyof ResourceCheck): Overload =>
  overload(id, `(${R}).${field}(string): ${R}`, ({ value }: Resource, text: string) =>
    resourceCheckValue(value, { ...value.check, [field]: text }),
  );

const decide = ({ authorize, serviceAccount }: AuthorizerContext, check: AuthorizationCheck): Decision =>
  new Opaque(structType(D), authorize({ ...(serviceAccount && { serviceAccount }), ...check }));

export const authorizer: readonly Overload[] = [
  overload(
    'authorizer_path',
    `(${A}).path(string): ${P}`,
    ({ value }: Opaque<AuthorizerContext>, path: string) =>
      path.trim() === ''
        ? new CelError('path must not be empty')
        : new Opaque(structType(P), { ...value, path }),
  ),
  overload(
    'authorizer_group',
    `(${A}).group(string): ${G}`,
    ({ value }: Opaque<AuthorizerContext>, group: string) => new Opaque(structType(G), { ...value, group }),
  ),
  overload(
    'authorizer_serviceaccount',
    `(${A}).serviceAccount(string, string): ${A}`,
    ({ value }: Opaque<AuthorizerContext>, namespace: string, name: string) => {
      if (dnsSubdomainErrors(name).length > 0) return new CelError('Invalid service account name');
      if (dnsLabelErrors(namespace).length > 0) return new CelError('Invalid service account namespace');
      return authorizerValue({ ...value, serviceAccount: { namespace, name } });
    },
  ),
  overload('groupcheck_resource', `(${G}).resource(string): ${R}`, ({ value }: Group, resource: string) => {
    if (resource.trim() === '') return new CelError('resource must not be empty');
    const check = { group: value.group, resource, subresource: '', namespace: '', name: '' };
    return resourceCheckValue(value, check);
  }),
  setter('resourcecheck_subresource', 'subresource'),
  setter('resourcecheck_namespace', 'namespace'),
  setter('resourcecheck_name', 'name'),
  setter('authorizer_fieldselector', 'fieldSelector'),
  setter('authorizer_labelselector', 'labelSelector'),
  overload('pathcheck_check', `(${P}).check(string): ${D}`, ({ value }: Path, verb: string) =>
    decide(value, { verb, path: value.path }),
  ),
  overload('resourcecheck_check', `(${R}).check(string): ${D}`, ({ value }: Resource, verb: string) =>
    decide(value, { verb, ...value.check }),
  ),
  overload('decision_errored', `(${D}).errored(): bool`, ({ value }: Decision) => Boolean(value.error)),
  overload('decision_error', `(${D}).error(): string`, ({ value }: Decision) => value.error ?? ''),
  overload('decision_allowed', `(${D}).allowed(): bool`, ({ value }: Decision) => value.allowed),
  overload('decision_reason', `(${D}).reason(): string`, ({ value }: Decision) => value.reason),
];
