/** Reports a plugin's failure to kube-scheduler, in a form that reaches the Pod's events. */
import { jsonIfValid } from '@one-pod/simulator/api/encoding/json-if-valid.ts';
import type { RouteResponse } from '../service/service.ts';
import { SteadyReasons } from './steady-reasons.ts';
import type { VerbCall } from './thread.ts';

const preemptionErrors = new SteadyReasons();

export function respondWithFailure({ verb, body }: VerbCall, error: string): RouteResponse {
  return {
    // The scheduler only reads the response if the status is 200. It ignores a failure of `prioritize`.
    status: verb === 'prioritize' ? 500 : 200,
    json: JSON.stringify(verb === 'preempt' ? preemptionFailure(body, error) : { Error: error }),
    result: 'failed',
    details: { error },
  };
}

/**
 * Builds a response that names the error in place of a node, because `preempt` has no error field. The
 * scheduler evicts nothing, and writes `nodeinfo not found for node name "…"` on the Pod.
 */
function preemptionFailure(body: string, error: string): object {
  const request = jsonIfValid(body) as { Pod?: { metadata?: { uid?: string } } } | undefined;
  const steady = preemptionErrors.hold(request?.Pod?.metadata?.uid, new Map([['', error]])).get('') ?? error;
  // The scheduler would put a backslash before each double quote.
  const name = `(none) the extender failed: ${steady.replaceAll('"', "'")}`;
  return { NodeNameToMetaVictims: { [name]: { Pods: [] } } };
}
