/**
 * Reads and validates DeleteOptions.
 * Source: apimachinery meta/v1/validation `ValidateDeleteOptions`, endpoints/handlers/delete.go.
 */

import type { ApiRequest } from '../../api/client/client.ts';
import { invalid } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import type { DeleteOptions, RawDeleteOptions } from '../decoding/options.ts';
import { dryRunOf, parseBooleanParam, parseIntegerParam } from '../decoding/options.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';

/** Reads the options from the body, or from the query if there's no body. Throws a StatusError. */
export function readDeleteOptions({ request, codec }: RequestContext): DeleteOptions {
  codec.checkSize(request);
  return validateDeleteOptions(request, codec.deleteOptions(request) ?? parseQueryOptions(request));
}

/** Validates DeleteOptions, and converts `dryRun` to a boolean. Throws a 422 if they're invalid. */
export function validateDeleteOptions(request: ApiRequest, options: RawDeleteOptions): DeleteOptions {
  const { propagationPolicy: policy, orphanDependents, dryRun = [] } = options;
  const errors = new ErrorList();
  const bothSet = 'orphanDependents and deletionPropagation cannot be both set';
  if (policy !== undefined && orphanDependents !== undefined)
    errors.invalid('propagationPolicy', policy, bothSet);
  if (policy !== undefined && !['Foreground', 'Background', 'Orphan'].includes(policy))
    errors.notSupported('propagationPolicy', policy, ['Foreground', 'Background', 'Orphan', 'nil']);
  const isDryRun = dryRunOf({ ...request, repeatedQuery: { dryRun } }, errors);
  if (errors.causes.length > 0)
    throw invalid({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', errors.causes);
  return { ...options, dryRun: isDryRun };
}

/** Fills in the default propagationPolicy. Source: registry/store.go `shouldOrphanDependents`. */
export function withDefaultPropagation(
  { warnings }: RequestContext,
  { orphansByDefault, ttlSeconds }: Resource,
  options: DeleteOptions,
): DeleteOptions {
  const { propagationPolicy, orphanDependents } = options;
  // Objects with a TTL (Events) get no policy, because the garbage collector ignores them.
  if (ttlSeconds !== undefined) return { ...options, propagationPolicy: '' };
  if (propagationPolicy !== undefined) return options;
  if (orphanDependents !== undefined)
    return { ...options, propagationPolicy: orphanDependents ? 'Orphan' : 'Background' };
  if (!orphansByDefault) return options;
  if (orphansByDefault !== true) warnings.push(orphansByDefault);
  return { ...options, propagationPolicy: 'Orphan' };
}

function parseQueryOptions({ query = {}, repeatedQuery = {} }: ApiRequest): RawDeleteOptions {
  const grace = parseIntegerParam(query.gracePeriodSeconds);
  return {
    dryRun: repeatedQuery.dryRun ?? (query.dryRun === undefined ? [] : [query.dryRun]),
    ...(grace !== undefined && { gracePeriodSeconds: grace }),
    ...(query.propagationPolicy && { propagationPolicy: query.propagationPolicy }),
    ...(query.orphanDependents && { orphanDependents: parseBooleanParam(query.orphanDependents) }),
  };
}
