/** Reads the `timeout` query parameter. */

import { goDuration } from '../../api/encoding/go-duration.ts';
import { badRequest } from '../../api/status.ts';
import type { RequestContext } from '../request/request-context.ts';

/**
 * Shortens the request's deadline to its `timeout` parameter. Throws a 400 if that isn't a valid duration.
 * Source: endpoints/filters/request_deadline.go, Go's time.ParseDuration.
 */
export function applyTimeout(context: RequestContext): void {
  const { timeout = '' } = context.request.query ?? {};
  if (timeout === '') return;
  const nanos = goDuration(timeout);
  if (typeof nanos === 'string') throw badRequest(`invalid timeout specified in the request URL - ${nanos}`);
  const requestedDeadline = context.server.sim.now + Number(nanos) / 1_000;
  if (nanos > 0n) context.deadline = Math.min(context.deadline ?? requestedDeadline, requestedDeadline);
}
