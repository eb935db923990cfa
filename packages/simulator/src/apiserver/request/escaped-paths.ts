/**
 * Validates request paths that have percent escapes or extra segments.
 * Source: k8s.io/apiserver/pkg/registry/generic/registry/store.go.
 */
import { goQuote } from '../../api/encoding/go-quote.ts';
import { badRequest } from '../../api/status.ts';
import { pathSegmentErrors } from '../../api/validation/names.ts';
import { noSuchPath } from '../responses.ts';
import type { RequestInfo } from './request-info.ts';

/** Throws a 404 for extra path segments, which only `proxy` allows, and a 400 for an invalid name. */
export function checkPath({ path, name, subresource, verb }: RequestInfo): void {
  if (subresource && subresource !== 'proxy' && path.split('/').findLast(Boolean) !== subresource)
    throw noSuchPath();
  if (verb === 'list' || verb === 'watch') return;
  if (name.includes('/')) throw noSuchPath();
  const errors = pathSegmentErrors(name);
  if (errors.length > 0) throw badRequest(`Name parameter invalid: ${goQuote(name)}: ${errors.join(';')}`);
}
