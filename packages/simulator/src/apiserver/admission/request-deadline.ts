/**
 * Enforces the 34-second deadline for a write request, including all of its webhooks. A request that misses
 * the deadline fails, whatever their failurePolicy says.
 * Source: k8s.io/apiserver/pkg/endpoints/handlers, `requestTimeoutUpperBound` and finisher, 1.36.4.
 */
import { StatusError } from '../../api/status.ts';
import type { AdmissionContext } from '../../plugin-api/admission/admission.ts';
import { micros } from '../../sim/time.ts';
import { withTimeout } from '../../sim/with-timeout.ts';

/** Returns the result of `work`, or throws a 504 when the request's time is up. */
export async function runWithDeadline<T>(
  { server: { sim }, deadline }: AdmissionContext,
  work: () => Promise<T>,
): Promise<T> {
  if (deadline === undefined) return work();
  const left = micros(deadline - sim.now);
  const done = left > 0 && (await withTimeout(sim, left, async () => ({ value: await work() })));
  if (!done) throw timedOut();
  return done.value;
}

export function timedOut(): StatusError {
  const message = 'Timeout: request did not complete within requested timeout - context deadline exceeded';
  return new StatusError(504, 'Timeout', message, {});
}
