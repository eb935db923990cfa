/**
 * Answers SelfSubjectAccessReviews, SubjectAccessReviews and LocalSubjectAccessReviews.
 * Source: pkg/registry/authorization/{selfsubjectaccessreview,subjectaccessreview,localsubjectaccessreview,util}.
 */

import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import { parseLabelSelector } from '../../api/parse-label-selector.ts';
import { type FieldRequirement, parseFieldSelector, SelectorError } from '../../api/selectors.ts';
import { badRequest, type ReasonCause } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import type { AuthorizerAttributes } from '../../plugin-api/authorization/authorizer.ts';
import type { UserInfo } from '../../plugin-api/authorization/user-info.ts';
import type { RequestContext } from '../request/request-context.ts';

interface SelectorAttributes {
  readonly rawSelector?: string;
  readonly requirements?: readonly { key: string; operator: string; values?: readonly string[] }[];
}

interface ResourceAttributes {
  readonly namespace?: string;
  readonly verb?: string;
  readonly group?: string;
  readonly resource?: string;
  readonly subresource?: string;
  readonly name?: string;
  readonly fieldSelector?: SelectorAttributes;
  readonly labelSelector?: SelectorAttributes;
}

export interface AccessReview extends KubeObject {
  spec: {
    resourceAttributes?: ResourceAttributes;
    nonResourceAttributes?: { readonly path?: string; readonly verb?: string };
    user?: string;
    groups?: readonly string[];
    uid?: string;
    extra?: Readonly<Record<string, readonly string[]>>;
  };
}

type Review = DeepReadonly<AccessReview>;

export type AccessReviewKind = 'SelfSubjectAccessReview' | 'SubjectAccessReview' | 'LocalSubjectAccessReview';

export function accessReviewErrors(kind: AccessReviewKind, review: Review): readonly ReasonCause[] {
  const rest = kind === 'LocalSubjectAccessReview' ? localErrors(review) : metadataErrors(review);
  return [...specErrors(review, kind !== 'SelfSubjectAccessReview'), ...rest];
}

export function answerAccessReview(
  kind: AccessReviewKind,
  context: RequestContext,
  review: Review,
): KubeObject {
  if (kind === 'LocalSubjectAccessReview' && !context.info.namespace)
    throw badRequest('namespace is required on this type: ');
  return withDecision(context, review, kind === 'SelfSubjectAccessReview' ? context.user : subjectOf(review));
}

const subjectOf = ({ spec }: Review): UserInfo => ({
  name: spec.user ?? '',
  groups: spec.groups ?? [],
  ...(spec.uid && { uid: spec.uid }),
  ...(spec.extra && { extra: spec.extra }),
});

function withDecision({ server }: RequestContext, review: Review, user: UserInfo): KubeObject {
  const { attributes, errors } = attributesOf(review, user);
  const { decision, reason } = server.authorize(attributes);
  return {
    ...review,
    status: {
      allowed: decision === 'Allow',
      ...(decision === 'Deny' && { denied: true }),
      ...(reason && { reason }),
      ...(errors.length > 0 && { evaluationError: errors.join('; ') }),
    },
  } as unknown as KubeObject;
}

function attributesOf(
  { spec }: Review,
  user: UserInfo,
): { attributes: AuthorizerAttributes; errors: readonly string[] } {
  const { resourceAttributes: asked, nonResourceAttributes: path } = spec;
  const { fieldSelector, broken } = requirementsOf(asked?.fieldSelector);
  const attributes = {
    isResourceRequest: asked !== undefined,
    path: path?.path ?? '',
    verb: asked?.verb ?? path?.verb ?? '',
    group: asked?.group ?? '',
    namespace: asked?.namespace ?? '',
    resource: asked?.resource ?? '',
    subresource: asked?.subresource ?? '',
    name: asked?.name ?? '',
    user,
    fieldSelector,
  };
  const ignored = fieldSelector.length > 0 ? 'partially ignored' : 'ignored';
  const errors = broken ? [`spec.resourceAttributes.fieldSelector ${ignored} due to parse error`] : [];
  return { attributes, errors: [...errors, ...labelErrors(asked?.labelSelector?.rawSelector ?? '')] };
}

function labelErrors(selector: string): readonly string[] {
  try {
    parseLabelSelector(selector);
    return [];
  } catch (error) {
    if (!(error instanceof SelectorError)) throw error;
    return ['spec.resourceAttributes.labelSelector ignored due to parse error'];
  }
}

/** Parses a field selector. `broken` says whether any part of it had to be ignored. */
function requirementsOf(selector: SelectorAttributes | undefined): {
  fieldSelector: readonly FieldRequirement[];
  broken: boolean;
} {
  if (selector?.rawSelector) {
    try {
      return { fieldSelector: parseFieldSelector(selector.rawSelector), broken: false };
    } catch (error) {
      if (error instanceof SelectorError) return { fieldSelector: [], broken: true };
      throw error;
    }
  }
  const all = selector?.requirements ?? [];
  const fieldSelector = all.flatMap(({ key, operator, values = [] }): FieldRequirement[] => {
    const isSupported = values.length === 1 && (operator === 'In' || operator === 'NotIn');
    const value = values[0] as string;
    return isSupported ? [{ field: key, operator: operator === 'In' ? '=' : '!=', value }] : [];
  });
  return { fieldSelector, broken: fieldSelector.length < all.length };
}

/** Converts nonResourceAttributes to Go's field names, which error messages show. */
const withGoFieldNames = ({ path = '', verb = '' }) => ({ Path: path, Verb: verb });

function specErrors({ spec }: Review, namesUser: boolean): readonly ReasonCause[] {
  const errors = new ErrorList();
  const { resourceAttributes: asked, nonResourceAttributes: path, user = '', groups = [] } = spec;
  if (asked && path) {
    const why = 'cannot be specified in combination with resourceAttributes';
    errors.invalid('spec.nonResourceAttributes', withGoFieldNames(path), why);
  }
  if (!asked && !path) {
    const why = 'exactly one of nonResourceAttributes or resourceAttributes must be specified';
    errors.invalid('spec.resourceAttributes', null, why);
  }
  if (namesUser && user === '' && groups.length === 0)
    errors.invalid('spec.user', user, 'at least one of user or group must be specified');
  for (const part of ['fieldSelector', 'labelSelector'] as const)
    selectorErrors(`spec.resourceAttributes.${part}`, asked?.[part], errors);
  return errors.causes;
}

function selectorErrors(field: string, selector: SelectorAttributes | undefined, errors: ErrorList): void {
  if (!selector) return;
  const { rawSelector = '', requirements = [] } = selector;
  if (rawSelector && requirements.length > 0)
    errors.invalid(`${field}.rawSelector`, rawSelector, 'may not specified at the same time as requirements');
  if (!rawSelector && requirements.length === 0)
    errors.required(
      `${field}.requirements`,
      `when ${field} is specified, requirements or rawSelector is required`,
    );
}

function metadataErrors({ metadata }: Review, exception = ''): readonly ReasonCause[] {
  const { managedFields: _, namespace, ...rest } = metadata;
  const errors = new ErrorList();
  if (Object.values(exception ? rest : { ...rest, namespace }).some((value) => value !== undefined))
    errors.invalid('metadata', metadata, `must be empty${exception}`);
  return errors.causes;
}

function localErrors(review: Review): readonly ReasonCause[] {
  const { metadata, spec } = review;
  const { resourceAttributes: asked, nonResourceAttributes: path } = spec;
  const errors = new ErrorList();
  const namespace = asked?.namespace ?? '';
  if (asked && namespace !== (metadata.namespace ?? ''))
    errors.invalid('spec.resourceAttributes.namespace', namespace, 'must match metadata.namespace');
  if (path)
    errors.invalid(
      'spec.nonResourceAttributes',
      withGoFieldNames(path),
      'disallowed on this kind of request',
    );
  return [...metadataErrors(review, ' except for namespace'), ...errors.causes];
}
