import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import type { ApiRequest } from './client.ts';

export interface AggregatedServer {
  readonly group: string;
  readonly version: string;
  readonly resources: readonly {
    readonly resource: string;
    readonly kind: string;
    readonly namespaced: boolean;
    readonly verbs: readonly string[];
  }[];
  /** Handles a request and returns the response's body. Rejects with a StatusError if it's refused. */
  answer(request: ApiRequest): Promise<unknown>;
}

/** The running aggregated API servers, by the name of their APIService, such as `v1beta1.metrics.k8s.io`. */
export const aggregatedServers: PerSimulation<Map<string, AggregatedServer>> = perSimulation(() => new Map());
