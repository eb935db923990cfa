/** The simulated computer that kubectl runs on. By default, it has already cached the server's resource types. */

import { CLUSTER_CA } from '../../api/ca-bundle.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Session } from '../session.ts';
import type { DiskCache, Machine, ServerCertificate } from '../terminal/machine.ts';
import { addressOf, parseServer } from './server-url.ts';

export const apiServerCertificate: ServerCertificate = {
  issuer: CLUSTER_CA,
  names:
    'kubernetes kubernetes.default kubernetes.default.svc localhost control-plane 10.96.0.1 172.18.0.2 127.0.0.1'.split(
      ' ',
    ),
};

/** Turns a server's URL into a cache key: `https://localhost:6443/` becomes `localhost:6443`. */
export const cacheKey = (server: string): string => server.replace(/^https?:\/\/|\/+$/g, '');

export function machineOf({ environment }: Session): Machine {
  const { sim, machine, kubeconfig, addresses = [addressOf(parseServer(kubeconfig.server))] } = environment;
  const listener = kubeconfig.server.startsWith('https:') ? apiServerCertificate : 'http';
  const discovered = new Set([...addresses, cacheKey(kubeconfig.server)]);
  return (
    machine ?? {
      servers: Object.fromEntries(addresses.map((address) => [address, listener])),
      cache: getOrCreateCache(sim, '~/.kube/cache', { discovered, hasOpenApi: true, responses: new Map() }),
    }
  );
}

/** Returns kubectl's cache of the server's resource types. The default cache is the only prefilled one. */
export function cacheOf(session: Session): DiskCache {
  const { flags, environment } = session;
  const folder = flags.get('cache-dir') || environment.env?.KUBECACHEDIR;
  return folder
    ? getOrCreateCache(environment.sim, folder, { discovered: new Set(), responses: new Map() })
    : machineOf(session).cache;
}

function getOrCreateCache(sim: Simulation, folder: string, initial: DiskCache): DiskCache {
  const cache = caches(sim).get(folder) ?? initial;
  caches(sim).set(folder, cache);
  return cache;
}

/** Maps each cache directory, such as `~/.kube/cache`, to its contents. */
const caches: PerSimulation<Map<string, DiskCache>> = perSimulation(() => new Map());
