import type { Client } from './client.ts';
import type { Runtime } from './runtime.ts';

/** What `start` and `report` get, once for each node. */
export interface Kubelet {
  api: Client;
  /** The name of this kubelet's node. */
  node: string;
  runtime: Runtime;
}
