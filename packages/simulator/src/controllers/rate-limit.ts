/**
 * Limits a controller's API requests with a token bucket. Source: client-go util/flowcontrol,
 * `NewTokenBucketRateLimiter`.
 */
import { ApiClient } from '../api/client/client.ts';
import type { Simulation } from '../sim/simulation.ts';
import { micros, seconds } from '../sim/time.ts';
import { UNTRACED } from '../trace/trace.ts';

export interface RateLimit {
  /** Requests per second. */
  readonly qps: number;
  /** How many requests can be sent at once after a pause. */
  readonly burst: number;
}

/** The defaults of kube-controller-manager's --kube-api-qps and --kube-api-burst. */
export const DEFAULT_RATE_LIMIT: RateLimit = { qps: 20, burst: 30 };

/** Wraps a client so that its requests wait for the rate limit. Watches are exempt. */
export function withRateLimit(sim: Simulation, client: ApiClient, { qps, burst }: RateLimit): ApiClient {
  const { transport, userAgent } = client;
  const interval = seconds(1) / qps;
  /**
   * When the latest request's token became, or becomes, available. Any time since then refills the bucket.
   */
  let tokenAt = Number.NEGATIVE_INFINITY;
  return new ApiClient(
    {
      async roundTrip(request) {
        // Don't limit the untraced requests of a controller's startup: a real one would have started long
        // ago.
        if (sim.cause !== UNTRACED) {
          tokenAt = Math.max(tokenAt, sim.now - burst * interval) + interval;
          if (tokenAt > sim.now) await sim.sleep(micros(tokenAt - sim.now));
        }
        return transport.roundTrip(request);
      },
      watch: (request) => transport.watch(request),
    },
    userAgent,
  );
}
