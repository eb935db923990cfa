import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';

interface HttpAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Reaches Pods, for webhooks and the `proxy` subresources. Both methods fail if nothing is listening. */
interface PodNetwork {
  connect(target: {
    readonly address: string;
    readonly port: number;
  }): Promise<{ readonly http?: unknown; readonly tls?: unknown }>;
  request(
    target: { readonly address: string; readonly port: number },
    request: {
      readonly method: string;
      readonly path: string;
      readonly headers: Readonly<Record<string, string>>;
      readonly body: string;
      readonly client: string;
    },
  ): Promise<HttpAnswer>;
}

/** Access to a simulation's Pod network. The Cluster class sets `load`, which imports it on demand. */
export const podNetwork: PerSimulation<{ load?: () => Promise<PodNetwork> }> = perSimulation(() => ({}));
