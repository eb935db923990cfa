import type { TextRequest, TextResponse } from '../api/client/http-text.ts';
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';

/** Reaches Pods, for webhooks and the `proxy` subresources. Both methods fail if nothing is listening. */
interface PodNetwork {
  connect(target: {
    readonly address: string;
    readonly port: number;
  }): Promise<{ readonly http?: unknown; readonly tls?: unknown }>;
  request(
    target: { readonly address: string; readonly port: number },
    request: TextRequest & { readonly client: string },
  ): Promise<TextResponse>;
}

/** Access to a simulation's Pod network. The Cluster class sets `load`, which imports it on demand. */
export const podNetwork: PerSimulation<{ load?: () => Promise<PodNetwork> }> = perSimulation(() => ({}));
