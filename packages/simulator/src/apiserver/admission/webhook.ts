/**
 * The interface shared by custom admission hooks and by the webhooks in stored configurations.
 * Source: k8s.io/apiserver/pkg/admission/plugin/webhook/accessors.go.
 */

import type { KubeObject } from '../../api/object.ts';
import type { AdmissionContext } from '../../plugin-api/admission/admission.ts';
import { host } from '../../sim/host.ts';
import { NeverSettledError, type Simulation } from '../../sim/simulation.ts';
import { millis, seconds } from '../../sim/time.ts';
import type { AdmissionRequest, HookRule, ReviewResponse } from './hooks.ts';
import type { Selectors } from './matching.ts';

/** The simulated time for an HTTPS request within the cluster, on an open connection. */
const ROUND_TRIP_MICROS = millis(2);

export const TIMEOUT_SECONDS_DEFAULT = 10;

export interface Webhook extends Selectors {
  readonly name: string;
  /** The name of the webhook's configuration. For a custom hook, it's the hook's own name. */
  readonly configuration: string;
  readonly rules?: readonly HookRule[];
  /** How `rules` match API versions: `Exact`, or `Equivalent` (the default). */
  readonly matchPolicy?: string;
  readonly failurePolicy?: 'Fail' | 'Ignore' | undefined;
  readonly sideEffects?: string | undefined;
  readonly reinvocationPolicy?: string | undefined;
  /** CEL expressions that must all be true for the webhook to be called. */
  readonly matchConditions?: readonly MatchCondition[];
  /** Sends a review to the webhook. Throws CallFailed if there's no readable response. */
  call(review: AdmissionRequest<KubeObject>, context: AdmissionContext): Promise<ReviewResponse>;
}

export interface MatchCondition {
  readonly name: string;
  readonly expression: string;
}

/** Thrown when a webhook can't be reached, or its response can't be read. */
export class CallFailed extends Error {
  override readonly name = 'CallFailed';
  /** A short form of the cause, such as the error that a hook threw. */
  readonly reason: string;

  constructor(message: string, reason = message) {
    super(message);
    this.reason = reason;
  }
}

/** The result of a call, or undefined if the webhook never answers. */
type HookResult<T> = { readonly value: T } | { readonly error: unknown } | undefined;

/** Runs a function from the user's program as if it were a webhook's server. */
export const callReaderCode = <T>(
  sim: Simulation,
  hook: string,
  timeoutSeconds: number,
  answer: () => T | Promise<T>,
): Promise<HookResult<T>> =>
  callWithTimeout<T>(sim, hook, timeoutSeconds, async () => {
    try {
      return { value: await sim.runReaderCode(hook, answer) };
    } catch (error) {
      host.readerError(hook, error);
      // If the function never settles, the call runs into its timeout.
      return error instanceof NeverSettledError ? undefined : { error };
    }
  });

/** Calls a webhook in its own process, after a network delay. Returns undefined if the call times out. */
export async function callWithTimeout<T>(
  sim: Simulation,
  hook: string,
  timeoutSeconds: number,
  call: () => Promise<HookResult<T>>,
): Promise<HookResult<T>> {
  const name = `webhook ${hook}`;
  let outcome: HookResult<T>;
  const process = sim.spawn(name, async () => {
    await sim.sleep(ROUND_TRIP_MICROS);
    if (!sim.outages.has(name)) outcome = await call();
  });
  await sim.block<void>(`${name} to answer`, (wake) => {
    const cancel = sim.after(seconds(timeoutSeconds), () => wake(undefined));
    process.whenOver(() => {
      if (!outcome) return;
      cancel();
      wake(undefined);
    });
  });
  return outcome;
}
