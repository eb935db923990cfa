import { type Duration, type Micros, parseDuration, seconds } from '../../sim/time.ts';
import type { EtcdFaults } from './controls.ts';
import type { EtcdCluster } from './etcd-cluster.ts';
import { linkName, reliable } from './network.ts';

/** Creates the methods that break and repair etcd, such as `crash`. Each checks its arguments first. */
export function createEtcdFaults(cluster: EtcdCluster): EtcdFaults<void> {
  const { network } = cluster;
  const link = (from: string, to: string): string => {
    if (cluster.member(from) === cluster.member(to)) throw new Error('A link needs two different members.');
    return linkName(from, to);
  };
  return {
    crash: (name, options) => cluster.crash(cluster.member(name), options?.tornWrite),
    restart(name) {
      const member = cluster.member(name);
      if (member.removed)
        throw new Error(`${name} has been removed from the cluster, so it can't start again.`);
      if (member.server) cluster.crash(member);
      cluster.start(member);
    },
    partition(...groups) {
      const named = groups.flat().map((name) => cluster.member(name));
      if (named.length === 0 || !groups.every(Array.isArray) || new Set(named).size < named.length)
        throw new Error(
          "Name each member at most once, like this: partition(['etcd-1'], ['etcd-2', 'etcd-3']).",
        );
      const groupOf = (name: string): number => groups.findIndex((group) => group.includes(name));
      for (const from of cluster.members.keys())
        for (const to of cluster.members.keys())
          if (groupOf(from) !== groupOf(to)) network.cuts.add(link(from, to));
    },
    cut(from, to, options) {
      network.cuts.add(link(from, to));
      if (!options?.oneWay) network.cuts.add(link(to, from));
    },
    heal(one, other) {
      if (one === undefined) {
        network.cuts.clear();
        network.quality = reliable;
      } else for (const name of [link(one, other ?? one), link(other ?? one, one)]) network.cuts.delete(name);
    },
    slowDisk: (name, latency = '500ms') => cluster.member(name).disk.setLatency(parseDelay(latency)),
    flakyNetwork({ drop = 0, duplicate = 0, delay = '0', jitter = '0', ...others } = {}) {
      const [unknown] = Object.keys(others);
      if (unknown)
        throw new Error(`There's no network fault ${unknown}. Use drop, duplicate, delay or jitter.`);
      if (![drop, duplicate].every((share) => share >= 0 && share <= 1))
        throw new Error('drop and duplicate must be numbers from 0 to 1.');
      network.quality = { drop, duplicate, delay: parseDelay(delay), jitter: parseDelay(jitter) };
    },
  };
}

function parseDelay(duration: Duration): Micros {
  const span = parseDuration(duration);
  if (span >= 0 && span <= seconds(3_600)) return span;
  throw new Error(`A delay must be between 0 and 1h, but it's ${duration}.`);
}
