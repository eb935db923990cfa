/** What systemd knows about a node's kubelet. A kubelet only fills this in with the cluster's option `kubeSystem`. */
import { perSimulation } from '../sim/per-simulation.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Micros } from '../sim/time.ts';
import type { Log } from './klog.ts';

export type ServiceLine = { readonly at: Micros } & (
  | { readonly by: 'systemd'; readonly text: string }
  | { readonly by: 'kubelet'; readonly logged: Parameters<Log> }
);

export interface KubeletService {
  /** The service's lines in the systemd journal, oldest first. */
  readonly lines: ServiceLine[];
  /** Set while the kubelet exits right after each start, and systemd waits to try again. */
  failure?: { readonly at: Micros; readonly status: '1/FAILURE' | '203/EXEC' } | undefined;
  /** The command line that the kubelet was last started with. */
  commandLine?: string;
  /** `systemctl daemon-reload`: reads the unit's files again. */
  reload?(): void;
  /** Whether the unit's files have changed since systemd read them. */
  needsReload?(): boolean;
}

const services = perSimulation(() => new Map<string, KubeletService>());

export function kubeletService(sim: Simulation, nodeName: string): KubeletService {
  let service = services(sim).get(nodeName);
  if (!service) services(sim).set(nodeName, (service = { lines: [] }));
  return service;
}
